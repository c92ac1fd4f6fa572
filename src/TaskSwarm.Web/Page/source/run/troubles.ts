import { formatNumber } from '../common/format';
import { marksOf, type Moment } from './moments';
import type { Playback } from './playback';
import { agentName } from './subjects';

/** What happened at about one instant for one reason, and to whom. */
export interface Trouble {
  at: number;
  /** That of its moments. */
  kind: string;
  /** The tasks or the agents, each once. */
  names: string[];
  /** Empty if there is none; the delay of one late task; for a kind's own fault what the agents do. */
  reason: string;
  /** The tasks that a kind's own fault concerns. */
  tasks: string[];
  /** What the run calls a task, if the names are those of tasks. */
  noun?: string;
}

/** What is said of one and of several; a kind's own faults bring their words. */
const VERBS: Record<string, [one: string, several?: string]> = {
  crash: ['crashed'], recovery: ['is back', 'are back'], stop: ['left'], return: ['taken back'],
  wait: ['still waiting'], loss: ['not done'], late: ['late'],
  suspicion: ['is wrongly suspected of having failed', 'are wrongly suspected of having failed'],
  repetition: ['done twice'],
};

const OF_TASKS = new Set(['return', 'wait', 'loss', 'late', 'repetition']);

/** Moments within this part of the run are told together; deadlines are missed one after another. */
const TOGETHER: Record<string, number> = { crash: 1e-6, recovery: 1e-6, stop: 1e-6, late: 2e-2, wait: 2e-2 };
const TOGETHER_OTHERWISE = 1e-3;

const MOST_NAMES = 3;

const known = new WeakMap<Playback, Map<Moment, Moment[]>>();

/** What went wrong in a run, by time. */
export function troublesOf(run: Playback): Trouble[] {
  return [...new Set(groupsOf(run).values())].map((group) => troubleOf(run, group))
    .filter(({ kind }) => kind !== 'recovery' && kind !== 'stop');
}

/** For each mark those that are told with it, by time. A task that still waits for the same reason is no news. */
export function groupsOf(run: Playback): Map<Moment, Moment[]> {
  let groups = known.get(run);
  if (groups !== undefined) {
    return groups;
  }

  groups = new Map();
  const open = new Map<string, Moment[]>();
  const lastOfTask = new Map<number, string>();
  for (const mark of marksOf(run)) {
    const { time, kind, task, brief } = mark;
    const key = kind === 'late' ? kind : `${kind} ${brief}`;
    if (kind === 'wait' && lastOfTask.get(task) === key) {
      continue;
    }

    const before = open.get(key);
    const isNear = before !== undefined
      && time - before[0]!.time <= (TOGETHER[kind] ?? TOGETHER_OTHERWISE) * run.header.end;
    const group = isNear ? before : [];
    group.push(mark);
    open.set(key, group);
    groups.set(mark, group);
    lastOfTask.set(task, key);
  }

  known.set(run, groups);
  return groups;
}

/** Moments of one group as one trouble. */
export function troubleOf(run: Playback, group: Moment[]): Trouble {
  const { time: at, kind, text, brief } = group[0]!;
  const tasks = [...new Set(group.flatMap(({ task }) => run.header.tasks[task] ?? []))];
  const agents = [...new Set(group.map(({ agent }) => agentName(run, agent)))];
  const isAlike = group.every((mark) => mark.text === text);
  const reason = kind === 'late' ? (group.length > 1 ? '' : text) : isAlike ? text : brief;
  return OF_TASKS.has(kind) ? { at, kind, reason, names: tasks, tasks: [], noun: run.header.run.noun }
    : { at, kind, reason, names: agents, tasks };
}

/**
 * The sentence of a trouble in three parts: `9 tasks`, ` taken back`, `: van-1 stopped answering (order-05, …)`.
 * @param isBrief leaves out the names of more than two
 */
export function partsOf(
  { kind, names, reason, tasks, noun = 'task' }: Trouble, isBrief = false,
): [string, string, string] {
  if (kind === 'cut') {
    return ['', '', reason];
  }

  const isCounted = names.length > 2;
  const who = isCounted ? `${formatNumber(names.length)} ${OF_TASKS.has(kind) ? `${noun}s` : 'agents'}`
    : names.join(' and ') || 'A task';
  const named = isCounted ? (isBrief ? [] : names) : tasks;
  const more = named.length > MOST_NAMES + 1 ? ` and ${formatNumber(named.length - MOST_NAMES)} more` : '';
  const aside = named.length === 0 ? '' : ` (${(more === '' ? named : named.slice(0, MOST_NAMES)).join(', ')}${more})`;
  const verbs = VERBS[kind];
  if (verbs === undefined) {
    return [names.length > 1 ? `each of ${who}` : who, '', ` ${reason}${aside}`];
  }

  const why = reason === '' ? '' : kind === 'late' ? ` by ${reason}` : `: ${reason}`;
  return [who, ` ${(names.length > 1 && verbs[1]) || verbs[0]}`, why + aside];
}

/** A trouble as a sentence without links. */
export function tellTrouble(trouble: Trouble, isBrief = false): string {
  return partsOf(trouble, isBrief).join('');
}

/** Any moment as a sentence. */
export function tellMoment(run: Playback, moment: Moment): string {
  const [who, what] = [agentName(run, moment.agent), run.header.tasks[moment.task]];
  switch (moment.kind) {
    case 'award':
      return `${what ?? 'A task'} is assigned to ${who}`;
    case 'detection':
      return `${who} is found to have failed`;
    case 'message-lost':
      return `a message of ${who}${what === undefined ? '' : ` about ${what}`} is lost (${moment.text})`;
    default:
      return tellTrouble(troubleOf(run, [moment]));
  }
}
