/** Failures that have come before supervisors, as `SupervisorDecisions` (TaskSwarm.Reports) lists them. */

import { formatSpan } from '../common/format';
import { type Directive, SAME_INSTANT } from './mechanics';
import type { Playback } from './playback';
import { agentName } from './subjects';

/** What the supervisor of a squad has decided. */
export interface Decision {
  squad: number;
  directive: Directive;
  /** Whether it concerns the whole squad; otherwise only the member that has failed. */
  isForSquad: boolean;
  /** The limit of restarts that was reached; or empty. */
  limit: string;
}

export interface Failure {
  agent: number;
  /** In seconds; an end of null is never. */
  at: number;
  until: number | null;
  cause: string;
  /** From the agent's own supervisor upwards. */
  decisions: Decision[];
  /** The other agents that the last decision has taken down. */
  struck: number[];
}

/** One supervisor's part in a failure, in words. */
export interface Step {
  squad: number;
  directive: Directive;
  /** Continues the supervisor's name: `escalates to north`. */
  text: string;
  /** Why; empty if that is just its policy. */
  reason: string;
}

export function failuresOf(run: Playback): Failure[] {
  return run.header.failures ?? [];
}

export function isEscalated({ decisions }: Failure): boolean {
  return decisions[0].directive === 'escalate';
}

/** The last failure up to an instant; of those that concern an agent, if there are any. */
export function failureAt(run: Playback, time: number, agent = -1): Failure | undefined {
  const past = failuresOf(run).filter(({ at }) => at <= time + run.header.tick + SAME_INSTANT);
  return past.filter((one) => one.agent === agent || one.struck.includes(agent)).at(-1) ?? past.at(-1);
}

/**
 * Each supervisor's decision, upwards. The first one escalates from its member to its whole squad, and so decides
 * twice: its second decision is the one that tells.
 */
export function stepsOf(run: Playback, failure: Failure): Step[] {
  const { decisions } = failure;
  return decisions.flatMap(({ squad, directive }, index) => {
    const next = decisions.at(index + 1);
    const limits = decisions.filter((one) => one.squad === squad && one.limit !== '').map(({ limit }) => limit);
    const reason = limits.length === 0 ? '' : `its limit of ${limits.join(', and of ')} is reached`;
    const text = tell(run, failure, decisions[index], next);
    return next?.squad === squad ? [] : [{ squad, directive, text, reason }];
  });
}

function tell(run: Playback, { agent, at, until }: Failure, decision: Decision, next?: Decision): string {
  const { squads } = run.header;
  const whom = decision.isForSquad ? `all of ${squads[decision.squad]}` : `only ${agentName(run, agent)}`;
  switch (decision.directive) {
    case 'restart':
      return `restarts ${whom}${until === null ? '' : ` after ${formatSpan(Number((until - at).toPrecision(3)))}`}`;
    case 'stop':
      return `stops ${whom} for good`;
    default:
      return next === undefined ? 'escalates, with nobody above it' : `escalates to ${squads[next.squad]}`;
  }
}
