import { barsOf, partingOf, type Bars } from './bars';
import type { Playback } from '../run/playback';
import { agentName, indexIn } from '../run/subjects';

/** Beyond so many agents only those that work or fail have a row. */
const MOST_ROWS = 20_000;

export type Order = 'number' | 'name' | 'load' | 'failure' | 'parting';

export const ORDERS: Record<Order, string> = {
  number: 'scenario', name: 'name', load: 'load', failure: 'first failure', parting: 'first difference',
};

/** An agent in the runs that are shown; -1 where a run has no such agent. */
export interface Row {
  name: string;
  agents: number[];
  /** When its work begins to differ between the runs, in seconds; Infinity if it does not. */
  parting: number;
}

/** A row for each agent of any run: agents of two runs are the same if they have one name. */
export function listRows(runs: Playback[]): Row[] {
  const [first, second] = runs as [Playback, Playback | undefined];
  const isShown = (run: Playback, agent: number) => {
    const { first: bars } = barsOf(run);
    return !run.isEnvironment(agent) && (run.agentCount <= MOST_ROWS || bars[agent + 1]! > bars[agent]!);
  };
  const rows: Row[] = [];
  const taken = new Set<number>();
  for (let agent = 0; agent < first.agentCount; agent++) {
    const other = second === undefined ? -1 : indexIn(second, first, { kind: 'agent', index: agent });
    if (isShown(first, agent) || (other >= 0 && isShown(second!, other))) {
      taken.add(other);
      rows.push({
        name: agentName(first, agent), agents: second === undefined ? [agent] : [agent, other], parting: Infinity,
      });
    }
  }

  for (let agent = 0; agent < (second?.agentCount ?? 0); agent++) {
    if (!taken.has(agent) && isShown(second!, agent)) {
      rows.push({ name: agentName(second!, agent), agents: [-1, agent], parting: Infinity });
    }
  }

  findPartings(rows, runs);
  return rows;
}

/** Finds again where the agents' work differs: a fork that is still simulated goes on to do so. */
export function findPartings(rows: Row[], [first, second]: Playback[]): void {
  if (first !== undefined && second !== undefined) {
    for (const row of rows) {
      const [one, other] = row.agents as [number, number];
      row.parting = one < 0 || other < 0 ? Infinity : partingOf(first, one, second, other);
    }
  }
}

export function sortRows(rows: Row[], order: Order, runs: Playback[]): void {
  const bars = runs.map(barsOf);
  const least = ({ agents }: Row, of: (bars: Bars, agent: number) => number) => Math.min(
    ...agents.map((agent, run) => (agent < 0 ? Infinity : of(bars[run]!, agent))));
  const value: Record<Exclude<Order, 'number' | 'name'>, (row: Row) => number> = {
    load: (row) => least(row, ({ load }, agent) => -load[agent]!),
    failure: (row) => least(row, ({ failure }, agent) => failure[agent]!),
    parting: ({ parting }) => parting,
  };
  if (order === 'name') {
    const collator = new Intl.Collator('en', { numeric: true });
    rows.sort((a, b) => collator.compare(a.name, b.name));
  } else if (order !== 'number') {
    const keys = new Map(rows.map((row) => [row, value[order](row)]));
    // Infinity - Infinity is no number: equal keys keep the scenario's order.
    rows.sort((a, b) => (keys.get(a) === keys.get(b) ? 0 : keys.get(a)! - keys.get(b)!));
  }
}
