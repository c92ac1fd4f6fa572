/** Calls for bids as `TaskCalls` (TaskSwarm.Reports) lists them, and changes of hands. Times are seconds. */

import { SAME_INSTANT } from './mechanics';
import type { Playback } from './playback';

/** What came of the call to one agent. A bid is `uncounted` if it was lost, late, or from an earlier round. */
export interface Answer {
  agent: string;
  outcome: 'won' | 'joined' | 'outbid' | 'uncounted' | 'refused' | 'silent';
  /** Empty without a bid. */
  bid: string;
  /** The terms of the bid, or why there is none, or why it did not count. */
  note: string;
}

/** A call with its outcome, or an award without a call. */
export interface Call {
  at: number;
  caller: string;
  highestWins: boolean;
  /** The best bid first. */
  answers: Answer[];
  /** Counts the answers that are not listed; empty if all are. */
  leftOut: string;
  award: { at: number; winner: string; why: string } | null;
  /** Who held the task before, until when, and why no longer; that is empty if it was passed on. */
  former: { agent: string; until: number; why: string } | null;
}

/** A task goes from one agent to another. */
export interface Handover {
  at: number;
  task: number;
  from: number;
  to: number;
}

const handovers = new WeakMap<Playback, Handover[]>();

/**
 * The number of the last call up to an instant. A task that has not been called yet, or not since it was taken back,
 * shows the call that it waits for.
 * @param tick by how much an instant of the playback may be too early
 */
export function callAt(calls: Call[], time: number, tick: number): number {
  const now = time + tick + SAME_INSTANT;
  const next = calls.filter(({ at }) => at <= now).length;
  const isTakenBack = (calls.at(next)?.former?.until ?? Infinity) <= now;
  return next === 0 || (isTakenBack && calls[next - 1].award !== null) ? next : next - 1;
}

/** All changes of hands of a run, by time. */
export function handoversOf(run: Playback): Handover[] {
  let found = handovers.get(run);
  if (found === undefined) {
    found = run.header.tasks.flatMap((_, task) => handoversOfTask(run, task)).sort((a, b) => a.at - b.at);
    handovers.set(run, found);
  }

  return found;
}

function handoversOfTask(run: Playback, task: number): Handover[] {
  const awarded = run.header.changeKinds.indexOf('awarded');
  const [first, end] = run.rows('change', task);
  const found: Handover[] = [];
  let from = -1;
  for (let row = first; row < end; row++) {
    if (run.column('change.kind')[row] === awarded) {
      const to = run.column('change.agent')[row];
      if (from >= 0 && from !== to) {
        found.push({ at: run.seconds(run.column('change.time')[row]), task, from, to });
      }

      from = to;
    }
  }

  return found;
}
