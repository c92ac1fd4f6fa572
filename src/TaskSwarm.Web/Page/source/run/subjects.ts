import type { Playback } from './playback';
import type { Selection, Session } from './session';

/** What the runs beside each other are called. */
export const LETTERS = ['A', 'B'];

export type Subject = Pick<Selection, 'kind' | 'index'>;

const subjects = new WeakMap<Playback, Map<string, Subject>>();

/** An agent's name; runs with very many agents have none. */
export function agentName(run: Playback, agent: number): string {
  return run.header.agents[agent] ?? `agent ${agent + 1}`;
}

/** The numbers of the agents that are listed: all that have names, but for the parts of the simulated world. */
export function listedAgents(run: Playback): number[] {
  return [...run.header.agents.keys()].filter((agent) => !run.isEnvironment(agent));
}

export function nameOf(run: Playback, { kind, index }: Subject): string {
  return kind === 'agent' ? agentName(run, index) : run.header.tasks[index] ?? `task ${index}`;
}

/** The agent or task of a name; null if the run has none. */
export function findSubject(run: Playback, name: string): Subject | null {
  let known = subjects.get(run);
  if (known === undefined) {
    known = new Map();
    run.header.tasks.forEach((task, index) => known!.set(task, { kind: 'task', index }));
    run.header.agents.forEach((agent, index) => known!.set(agent, { kind: 'agent', index }));
    subjects.set(run, known);
  }

  return known.get(name) ?? null;
}

/** The index that an agent or a task of one run has in another; -1 if that has none of this name. */
export function indexIn(other: Playback, run: Playback, subject: Subject): number {
  const names = subject.kind === 'agent' ? other.header.agents : other.header.tasks;
  const name = nameOf(run, subject);
  if (names[subject.index] === name || (names.length === 0 && subject.index < other.agentCount)) {
    return subject.index;
  }

  const found = findSubject(other, name);
  return found?.kind === subject.kind ? found.index : -1;
}

/** The name of what is selected, and its run; null if nothing is, or if its run is no longer shown. */
export function selectedSubject(session: Session): { run: Playback; selection: Selection; name: string } | null {
  const { selection } = session;
  const run = selection === null ? undefined : session.runs[selection.run];
  return selection === null || run === undefined ? null : { run, selection, name: nameOf(run, selection) };
}
