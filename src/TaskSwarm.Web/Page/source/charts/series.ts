import type { Playback } from '../run/playback';

const FIRST_CHARTS = 4;

/** What people look at next, by declared keys: of each list the first metric that moves in this run. */
const NEXT_CHOICE = [
  ['learning.return.mean'],
  [
    'consensus.disagreement', 'consensus.factor.error.percent', 'formation.error.largest.m', 'formation.error.mean.m',
    'formation.rmse.formed.m.mean', 'formation.rmse.m.mean', 'formation.shape.rmse.m.mean', 'gossip.disagreement',
    'model.accuracy', 'order.phi.corr', 'serving.accuracy',
  ],
  ['learning.loss', 'model.loss'],
  ['tasks.success.rate'],
  ['tasks.tardiness.total.seconds'],
  ['best.known.gap.percent'],
  ['energy.kj', 'energy.kwh'],
  ['assignment.profit', 'cost.total', 'cost.usd'],
  ['jobs.deadline.misses', 'tasks.deadline.misses'],
  ['distance.km', 'distance.max.km', 'traffic.distance.km'],
  ['crew.makespan.seconds', 'tasks.makespan.seconds'],
  ['crew.utilisation.max', 'crew.utilisation.mean', 'instances.utilisation', 'load.utilisation', 'place.*.utilisation'],
  [
    'auction.rounds', 'cbba.rounds', 'fusion.rounds', 'gossip.exchanges', 'learning.rounds', 'negotiation.rounds',
    'reauction.rounds',
  ],
];

/** Groups of metrics that every run has, which say less about what it is for. */
const COMMON = ['failures', 'kernel', 'negotiation', 'network', 'tasks'];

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
  const metrics = names.flatMap((name) => run.header.metrics.find((metric) => metric.name === name) ?? []);
  const next = NEXT_CHOICE.flatMap((keys) => metrics.find(({ template }) => keys.includes(template))?.name ?? []);
  const others = [...metrics].sort((a, b) => Number(COMMON.includes(a.group)) - Number(COMMON.includes(b.group)))
    .map(({ name }) => name);
  return [...new Set([...figures, ...next, ...others])].slice(0, Math.max(FIRST_CHARTS, figures.length));
}
