import type { RunEntry } from '../run/backend';
import type { Outcome } from './startbackend';
import { formatValue } from '../common/values';

/** A stored run, with how it ended once that is known. */
export interface RunRow extends RunEntry {
  outcome?: Outcome;
}

/** Something by which runs are sorted. */
export interface Order {
  title: string;
  /** Undefined for a run that has none; such runs come last. */
  key(run: RunRow): number | string | undefined;
  /** Whether the first click puts the largest first. */
  descends: boolean;
}

export interface FigureColumn extends Order {
  text(run: RunRow): string;
}

type Figure = Outcome['figures'][number];

export const BY_NAME: Order = { title: 'scenario', key: ({ name }) => name, descends: false };
export const BY_START: Order = { title: 'started', key: ({ started }) => Date.parse(started), descends: true };

/** Failed runs first, then those with the most tasks undone, then those with other troubles. */
export const BY_OUTCOME: Order = {
  title: 'outcome',
  key: ({ state, outcome }) => state === 'failed' ? Number.MAX_VALUE
    : state !== 'completed' ? 0.25
    : outcome && outcome.undone + (outcome.shortfall === '' ? 0 : 0.5),
  descends: true,
};

/** The figures of runs: all of them if the runs are of one kind, or else those that mean the same in every kind. */
export function figureColumns(runs: RunRow[]): FigureColumn[] {
  const isOneKind = runs.every(({ kind }) => kind === runs[0]!.kind);
  const titleOf = ({ label, role }: Figure) => isOneKind ? label : role;
  const figures = runs.flatMap(({ outcome }) => outcome?.figures ?? []);
  const shown = isOneKind ? figures
    : ['done', 'late', 'faults'].flatMap((role) => figures.filter((figure) => figure.role === role));
  return [...new Map(shown.map((figure) => [titleOf(figure), figure]))].map(([title, { better, unit }]) => {
    const key = ({ outcome }: RunRow) => outcome?.figures.find((figure) => titleOf(figure) === title)?.value;
    const text = (run: RunRow) => key(run) === undefined ? '' : formatValue(key(run), unit);
    return { title, key, text, descends: better !== 'lower' };
  });
}

/** Runs in an order; equal ones stay as they are. */
export function sortRuns(runs: RunRow[], { key }: Order, descends: boolean): RunRow[] {
  return [...runs].sort((first, second) => {
    const [a, b] = [key(first), key(second)];
    return a === b ? 0 : a === undefined ? 1 : b === undefined ? -1 : (a < b) === descends ? 1 : -1;
  });
}
