import { create } from '../common/dom';
import { formatCount, formatInstant } from '../common/format';
import { linkedText, subjectLink, timeLink } from '../panels/links';
import { type Failure, failureAt, failuresOf, stepsOf } from '../run/failures';
import { type Crash, type Directive, machineOf, mechanicsOf, type Policy } from '../run/mechanics';
import { marksOf } from '../run/moments';
import { nodeOf } from '../run/nodes';
import { isOccupiedIn, type Playback } from '../run/playback';
import type { Panel, Session } from '../run/session';
import { AGENT_WORDS } from '../run/states';
import { agentName, listedAgents, selectedSubject } from '../run/subjects';
import { branch, focusOf, inRun, type Inspector, listNames, remark, renew } from './parts';

/** Members of a squad that are drawn, those with failures first, and crashes of the selected one. */
const MOST_MEMBERS = 30;
const MOST_CRASHES = 6;

const POLICIES: Record<Policy, string> = {
  restart: 'restarts a member that fails', stop: 'stops a member that fails', escalate: 'escalates a failure',
  restartThenEscalate: 'restarts a member up to a limit, then escalates',
  decider: 'asks the program about each failure',
};
const ESCALATIONS: Record<Policy, string> = {
  restart: 'restarts the whole squad', stop: 'stops the whole squad', escalate: 'goes to its parent',
  restartThenEscalate: 'restarts the whole squad up to a limit, then goes to its parent',
  decider: 'is decided by the program',
};
const ESCALATING: Policy[] = ['escalate', 'restartThenEscalate', 'decider'];
const OUTCOMES: Record<Directive, string> = { restart: '', stop: '; stopped', escalate: '; escalated' };

/**
 * The tree of supervisors at the cursor, with the way of the last failure. Beside it: the decisions so far, or the
 * selected member's failures and where its tasks went.
 */
export class SupervisorsPanel implements Panel {
  readonly element = create('section', { class: 'supervisors tall', 'aria-label': 'Supervisors' });

  /** The failure whose way up the tree is drawn. */
  private failure: Failure | undefined;

  constructor(private readonly session: Session, inspector: Inspector) {
    inspector.views.supervisors = this.element;
  }

  update(): void {
    const focus = focusOf(this.session);
    if (focus === null) {
      return;
    }

    const { run, number } = focus;
    const selection = selectedSubject(this.session)?.selection;
    this.failure = failureAt(run, this.session.time, selection?.kind === 'agent' ? selection.index : -1);
    renew(this.element, run.header.agents.length === 0 ? [remark('This run has too many agents to list.')] : [
      branch('ul', 'tree', ...this.squadsBelow(run, number, null)),
      selection?.kind === 'agent' ? this.details(run, number, selection.index) : this.decisions(run, number),
    ]);
  }

  /** The failures up to the cursor that supervisors have decided about, the latest first. */
  private decisions(run: Playback, number: number): HTMLElement {
    const { session, failure } = this;
    const all = failuresOf(run);
    const hint = remark('Select an agent to see its failures, and where its tasks went.');
    const past = all.slice(0, failure === undefined ? 0 : all.indexOf(failure) + 1).slice(-MOST_CRASHES).reverse();
    const tell = (one: Failure): HTMLElement => create(
      'li', { 'aria-current': String(one === failure) }, timeLink(session, one.at), ' ',
      subjectLink(session, number, agentName(run, one.agent)), ` fails${one.cause && ` (${one.cause})`}.`,
      ...stepsOf(run, one).flatMap(({ squad, text, reason }) => [
        ` The supervisor of ${run.header.squads[squad]} `, create('b', {}, text), `${reason && `: ${reason}`}.`,
      ]));
    if (all.length === 0) {
      const none = 'No supervisor has had to decide: the scenario says how each failure ends.';
      return branch('div', 'details', ...(mechanicsOf(run).crashes.length > 0 ? [remark(none)] : []), hint);
    }

    const next = all.find(({ at }) => at > (failure?.at ?? -1));
    const coming = next === undefined ? [] : [create('p', {}, 'Next failure: ', timeLink(session, next.at))];
    return branch(
      'div', 'details', create('h3', {}, 'Decisions so far'), branch('ul', 'decisions', ...past.map(tell)), ...coming,
      hint);
  }

  private squadsBelow(run: Playback, number: number, above: string | null): HTMLElement[] {
    const { squads, crashes } = mechanicsOf(run);
    const { failure } = this;
    const steps = failure === undefined ? [] : stepsOf(run, failure);
    const troubled = new Set([...crashes, ...returnsOf(run)].map(({ agent }) => agent));
    return squads.flatMap(({ parent, directive, onEscalation }, squad) => {
      if (parent !== above) {
        return [];
      }

      const name = run.header.squads[squad];
      const members = listedAgents(run).filter((agent) => run.column('squad')[agent] === squad)
        .sort((a, b) => Number(troubled.has(b)) - Number(troubled.has(a)));
      const step = steps.findIndex((one) => one.squad === squad);
      if (step === 0 && members.indexOf(failure!.agent) >= MOST_MEMBERS) {
        members.unshift(...members.splice(members.indexOf(failure!.agent), 1));
      }

      const below = this.squadsBelow(run, number, name);
      const policy = directive === null || onEscalation === null ? [] : [
        ...(members.length > 0 ? [POLICIES[directive]] : []),
        ...(ESCALATING.includes(directive) || below.length > 0 ? [`an escalation ${ESCALATIONS[onEscalation]}`] : []),
      ];
      const rest = members.length - MOST_MEMBERS;
      const leaves = branch(
        'li', step === 0 ? 'members climbed' : 'members',
        ...members.slice(0, MOST_MEMBERS).map((agent) => this.member(run, number, agent)),
        ...(rest > 0 ? [create('span', {}, formatCount(rest, 'further member'))] : []));
      const supervisor = create(
        'div', { class: 'supervisor' }, create('b', {}, `Supervisor of ${name}${inRun(this.session)}`),
        ...(step < 0 ? policy.map((rule) => create('span', {}, rule)) : [
          decision(step + 2, steps[step].text), create('span', {}, steps[step].reason),
        ]));
      const children = [...(members.length > 0 ? [leaves] : []), ...below];
      const kind = steps[step]?.directive === 'escalate' ? 'squad climbed' : 'squad';
      return children.length === 0 ? [] : [branch('li', kind, supervisor, branch('ul', 'children', ...children))];
    });
  }

  private member(run: Playback, number: number, agent: number): HTMLElement {
    const { session } = this;
    const machine = machineOf(run, agent, session.time);
    const { status } = run.statusAt(agent, session.time);
    const state = AGENT_WORDS[status];
    const look = isOccupiedIn(status) ? 'busy' : state;
    const crashes = crashesOf(run, agent, session.time).length;
    const node = nodeOf(run, agent, session.time);
    const words = [
      machine === agent ? state : `role held by ${agentName(run, machine)}`,
      ...(crashes > 0 ? [formatCount(crashes, 'failure')] : []),
      ...(node === undefined ? [] : [`on ${node}`]),
    ];
    const isSelected = session.selection?.kind === 'agent' && session.selection.index === agent;
    return create(
      'div', { class: `member ${machine === agent ? look : 'gone'}`, 'aria-current': String(isSelected) },
      subjectLink(session, number, agentName(run, agent)), create('span', {}, words.join(', ')),
      ...(this.failure?.agent === agent ? [decision(1, `fails at ${formatInstant(session, this.failure.at)}`)] : []));
  }

  private details(run: Playback, number: number, agent: number): HTMLElement {
    const { session } = this;
    const { time } = session;
    const crashes = crashesOf(run, agent, time);
    const isOver = ({ until }: Crash): boolean => until !== null && until <= time;
    const counts: [number, string][] = [
      [run.statusAt(agent, time).held, `open ${run.header.run.noun}`],
      [crashes.filter((crash) => isOver(crash) && crash.successor === null).length, 'restart'],
      [crashes.filter(({ directive }) => directive === 'escalate').length, 'escalation'],
    ];
    const endOf = ({ successor }: Crash): string =>
      successor === null ? 'restarted' : `succeeded by ${agentName(run, successor)}`;
    const tellCrash = (crash: Crash): HTMLElement => create(
      'li', {}, timeLink(session, crash.at), ` crashed${crash.cause && `: ${crash.cause}`}${OUTCOMES[crash.directive]}`,
      ...(isOver(crash) ? [`; ${endOf(crash)} at `, timeLink(session, crash.until!)] : []));
    const told = counts.filter(([count]) => count > 0).map((one) => formatCount(...one)).join(', ');
    return branch(
      'div', 'details', create('p', {}, create('b', {}, agentName(run, agent)), told && `: ${told}`),
      branch(
        'ul', 'failures', ...crashes.slice(-MOST_CRASHES).map(tellCrash),
        ...fatesOf(run, agent, time).map((fate) => create('li', {}, ...linkedText(session, number, fate)))));
  }
}

/** A numbered step of a failure's way up the tree. */
function decision(number: number, text: string): HTMLElement {
  return create('span', { class: 'decision' }, create('i', {}, String(number)), text);
}

function crashesOf(run: Playback, agent: number, time: number): Crash[] {
  return mechanicsOf(run).crashes.filter((crash) => crash.agent === agent && crash.at <= time);
}

function returnsOf(run: Playback): { time: number; agent: number; task: number }[] {
  return marksOf(run).filter(({ kind, task }) => task >= 0 && (kind === 'return' || kind === 'loss'));
}

/** Where the tasks went that were taken from an agent, as sentences. */
function fatesOf(run: Playback, agent: number, time: number): string[] {
  const fates = new Map<string, Set<string>>();
  for (const { task, time: taken } of returnsOf(run).filter((mark) => mark.agent === agent && mark.time <= time)) {
    const next = nextHolder(run, task, taken, time);
    const whither = next === agent ? 'came back to it' : `went to ${agentName(run, next)}`;
    const fate = next < 0 ? 'found no other holder' : whither;
    fates.set(fate, (fates.get(fate) ?? new Set<string>()).add(run.header.tasks[task]));
  }

  return [...fates].map(([fate, tasks]) => `${listNames([...tasks])} ${fate}`);
}

/** The winner of a task's first award between two instants; -1 for none. */
function nextHolder(run: Playback, task: number, from: number, until: number): number {
  const [first, end] = run.rows('change', task);
  for (let row = first; row < end; row++) {
    const at = run.seconds(run.column('change.time')[row]);
    if (from <= at && at <= until && run.header.changeKinds[run.column('change.kind')[row]] === 'awarded') {
      return run.column('change.agent')[row];
    }
  }

  return -1;
}
