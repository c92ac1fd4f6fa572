import type { Column, Playback } from './playback';
import { agentName } from './subjects';

/** An event that matters to whoever watches: a fault, its end, a setback of a task, or an award. */
export interface Moment {
  /** In simulated seconds. */
  time: number;
  /** Of a task: `return` is taken back from its agent, `wait` finds none, `loss` is given up, `late` is done late. */
  kind: string;
  /** -1: none. */
  agent: number;
  task: number;
  /** The reason, in plain words. */
  text: string;
  /** The same without the details that differ from task to task, such as how many agents refused. */
  brief: string;
}

/** What is marked on the bar of time and told in words. Awards are too many, the others follow from these. */
const MARKED = [
  'crash', 'recovery', 'stop', 'return', 'wait', 'loss', 'late', 'fault', 'cut', 'lead', 'suspicion', 'repetition',
];

const known = new WeakMap<Playback, Moment[]>();

/** All moments of a run by time. */
export function momentsOf(run: Playback): Moment[] {
  const { header } = run;
  const kinds = run.column('moment.kind');
  const agents = run.column<Int32Array>('moment.agent');
  const tasks = run.column<Int32Array>('moment.task');
  const [texts, briefs] = [run.column('moment.text'), run.column('moment.brief')];
  const textOf = (column: Column, row: number) =>
    (header.texts[column[row]!] ?? '').replace('{agent}', () => agentName(run, agents[row]!));
  const all = Array.from(run.column<Uint32Array>('moment.time'), (time, row) => ({
    time: run.seconds(time), kind: header.momentKinds[kinds[row]!]!, agent: agents[row]!, task: tasks[row]!,
    text: textOf(texts, row), brief: textOf(briefs, row),
  }));
  // An agent that crashes for good stops at the same instant: one moment is enough.
  return all.filter(({ time, kind, agent }, row) => kind !== 'stop' || !all.slice(Math.max(row - 8, 0), row)
    .some((other) => other.kind === 'crash' && other.agent === agent && other.time === time));
}

/** When each agent had the crash from which it does not recover, in seconds; Infinity if it had none. */
export function finalCrashesOf(run: Playback): Float64Array {
  const times = new Float64Array(run.agentCount).fill(Infinity);
  for (const { time, kind, agent } of marksOf(run)) {
    if (agent >= 0 && (kind === 'crash' || kind === 'recovery')) {
      times[agent] = kind === 'crash' ? time : Infinity;
    }
  }

  return times;
}

/** The crashes at an instant that another run does not have then. */
export function addedCrashes(run: Playback, other: Playback, time: number): Moment[] {
  const crashesOf = (one: Playback) => marksOf(one)
    .filter((mark) => mark.kind === 'crash' && Math.abs(mark.time - time) <= one.header.tick);
  const shared = new Set(crashesOf(other).map(({ agent }) => agentName(other, agent)));
  return crashesOf(run).filter(({ agent }) => !shared.has(agentName(run, agent)));
}

/** Faults, recoveries and setbacks of a run by time. */
export function marksOf(run: Playback): Moment[] {
  let marks = known.get(run);
  if (marks === undefined) {
    marks = momentsOf(run).filter(({ kind }) => MARKED.includes(kind));
    known.set(run, marks);
  }

  return marks;
}
