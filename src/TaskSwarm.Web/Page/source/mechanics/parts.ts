/** What the views of the mechanics share. */

import { create } from '../common/dom';
import { formatNumber } from '../common/format';
import { type Instant, machineOf, type SequenceLine } from '../run/mechanics';
import type { Playback } from '../run/playback';
import { Question } from '../run/question';
import type { Session } from '../run/session';
import { agentName, LETTERS, selectedSubject } from '../run/subjects';

const MOST_NAMES = 6;

/** The run of the selection; without one the last, which is the fork. */
export function focusOf({ selection, runs }: Session): { run: Playback; number: number } | null {
  const number = Math.min(selection?.run ?? Infinity, runs.length - 1);
  const run = runs[number];
  return run === undefined ? null : { run, number };
}

/** Says which of two runs is meant; empty for one. */
export function inRun(session: Session): string {
  return session.runs.length > 1 ? ` in ${LETTERS[focusOf(session)!.number]}` : '';
}

export function listNames(names: string[]): string {
  const shown = names.length > MOST_NAMES + 1
    ? [...names.slice(0, MOST_NAMES), `${formatNumber(names.length - MOST_NAMES)} more`]
    : names;
  return new Intl.ListFormat('en-GB').format(shown) || 'nobody';
}

export function listAgents(run: Playback, agents: number[]): string {
  return listNames(agents.map((agent) => agentName(run, agent)));
}

/** The sender and the receiver of a message; a role that has been taken over, with its holder. */
export function tellEnds(run: Playback, { at, from, to }: SequenceLine): string {
  return [from, to].map((agent) => [...new Set([machineOf(run, agent, at), agent])])
    .map((agents) => agents.map((agent) => agentName(run, agent)).join(' as ')).join(' → ');
}

export function remark(text: string): HTMLElement {
  return create('p', { class: 'remark' }, text);
}

/** An element that `renew` keeps while its children change. */
export function branch(tag: 'div' | 'ul' | 'li', kind: string, ...children: HTMLElement[]): HTMLElement {
  return create(tag, { class: kind, 'data-branch': kind }, ...children);
}

/** Replaces only the children that differ: a click on a link would be lost while the run plays. */
export function renew(parent: HTMLElement, children: HTMLElement[]): void {
  const before = [...parent.children];
  before.slice(children.length).forEach((old) => old.remove());
  children.forEach((child, index) => {
    const old = before[index];
    if (old === undefined) {
      parent.append(child);
    } else if (old instanceof HTMLElement && old.dataset.branch && old.dataset.branch === child.dataset.branch) {
      renew(old, [...child.children] as HTMLElement[]);
    } else if (!old.isEqualNode(child)) {
      old.replaceWith(child);
    }
  });
}

/** The network and the beliefs at the cursor, for the views that are open and for the map. */
export class Inspector {
  /** The elements of the views, which are hidden while they are closed. */
  readonly views: Partial<Record<'messages' | 'network' | 'beliefs' | 'supervisors', HTMLElement>> = {};

  private readonly question = new Question<Instant>('instant', () => this.session.changed('time'));

  constructor(private readonly session: Session) {}

  /** Why there is no instant. */
  get lack(): string {
    return this.session.backend.isServer
      ? this.question.problem || 'Simulating the run again for its messages…'
      : 'A report lacks the messages for this. Open the run with “taskswarm view”.';
  }

  isOpen(view: keyof Inspector['views']): boolean {
    return this.views[view]?.hidden === false;
  }

  /** The last instant that has arrived, which lags a little while the run plays. */
  look(run: Playback): (Instant & { time: number }) | null {
    const { session, question } = this;
    const selected = selectedSubject(session);
    if (session.backend.isServer) {
      question.ask(run, selected?.selection.kind === 'agent' ? { agent: selected.name } : {}, session.time);
    }

    return question.answer && { ...question.answer, time: question.time };
  }
}
