import type { Playback } from '../run/playback';

const FIRST_CHARTS = 4;

/** What people look at next, in any kind of scenario: for each pattern the first metric that moves in this run. */
const NEXT_CHOICE = [
  /^learning\.return\.mean/, /rmse.*mean|accuracy$|\.error|disagreement|order\.phi\.corr$/, /loss$/,
  /^tasks\.success\.rate$/, /tardiness\.total/, /first\.token.*p95/, /^objective|^best\.known\.gap/, /^energy/,
  /^cost\.(total|usd)|^worth|profit/, /deadline\.misses/, /distance/, /makespan/, /utilisation/, /rounds|exchanges/,
];

/** Metrics of every run, which say less about what it is for. */
const COMMON = /^(failures|kernel|negotiation|network|tasks)\./;

/** A metric or a key figure over time. */
export interface Series {
  /** The metric's name, or the label of a figure that is counted. */
  name: string;
  title: string;
  unit: string;
  /** Ticks, and the value at each. */
  times: Uint32Array;
  values: Float32Array | Uint32Array;
  isFigure: boolean;
  /** Whether it keeps each value until the next. */
  isCount: boolean;
}

const listed = new WeakMap<Playback, Map<string, Series>>();

/** All series of a run by name: first its key figures, in their order and words, then its other metrics. */
export function seriesOf(run: Playback): Map<string, Series> {
  let all = listed.get(run);
  if (all === undefined) {
    const { figures, metrics } = run.header;
    all = new Map();
    for (const { label, unit, times, values } of figures) {
      const metric = metrics.find(({ column }) => column === values);
      const name = metric?.name ?? label;
      all.set(name, {
        name, title: label, unit, times: run.column(times), values: run.column(values), isFigure: true,
        isCount: metric === undefined,
      });
    }

    for (const { name, label, unit, column } of metrics) {
      all.set(name, all.get(name) ?? {
        name, title: label, unit, times: run.column('curve.time'), values: run.column(column),
        isFigure: false, isCount: false,
      });
    }

    listed.set(run, all);
  }

  return all;
}

/** Series to begin with: the key figures, then metrics that say most, if they change in this run. */
export function chooseFirst(run: Playback): string[] {
  const moving = [...seriesOf(run).values()].filter(({ values }) => {
    const known = values.filter(Number.isFinite);
    return known.some((value) => value !== known[0]);
  });
  const names = moving.map(({ name }) => name);
  const figures = moving.filter(({ isFigure }) => isFigure).map(({ name }) => name);
  const next = NEXT_CHOICE.flatMap((pattern) => names.find((name) => pattern.test(name)) ?? []);
  const others = [...names].sort((a, b) => Number(COMMON.test(a)) - Number(COMMON.test(b)));
  return [...new Set([...figures, ...next, ...others])].slice(0, Math.max(FIRST_CHARTS, figures.length));
}
