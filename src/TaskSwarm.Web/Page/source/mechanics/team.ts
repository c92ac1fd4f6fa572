import { create } from '../common/dom';
import { formatCount, formatNumber } from '../common/format';
import { circle, draw, line, type Point } from '../common/svg';
import { formatValue } from '../common/values';
import { lastUpTo, type Metric, type Playback } from '../run/playback';
import type { Change, Panel, Session } from '../run/session';
import { gridStep } from '../world/view';
import { drawFlows, waysOf } from './flows';
import { focusOf, inRun } from './parts';

/** The declared keys of the accuracy and the price: of the team so far, of hindsight, and of each model alone. */
const RIVALS = [
  { kind: 'answered', share: 'outcomes.answered.correct.share', price: 'outcomes.answered.cost.per.task.usd' },
  { kind: 'hindsight', share: 'outcomes.hindsight.correct.share', price: 'outcomes.hindsight.cost.per.task.usd' },
  { kind: 'model', share: 'outcomes.alone.*.correct.share', price: 'outcomes.alone.*.cost.per.task.usd' },
];

/** In pixels. */
const HEIGHT = 230;
const AXIS = 40;
const LABEL = { width: 90, height: 12 };

/** Milliseconds between two drawings while the run plays. */
const PAUSE = 200;

interface Rival {
  name: string;
  kind: string;
  share: number;
  price: number;
}

export function isTeam(run: Playback): boolean {
  return run.header.metrics.some((metric) => RIVALS.some(({ share }) => hasKey(metric, share)));
}

function hasKey({ name, template }: Metric, key: string): boolean {
  return key === name || key === template;
}

/** How the tasks of a team of models have gone from model to model, and its quality over its price. */
export class TeamPanel implements Panel {
  readonly element: HTMLElement;

  private readonly flows = create('figure', { class: 'flows' });
  private readonly rivals = create('figure', { class: 'rivals' });
  private drawnAt = 0;

  constructor(private readonly session: Session) {
    this.element = create('section', { class: 'team tall', 'aria-label': 'Team' }, this.flows, this.rivals);
  }

  update(changes: ReadonlySet<Change>): void {
    const { session, flows, rivals } = this;
    const run = focusOf(session)?.run;
    if (run === undefined || (session.isPlaying && changes.size === 1 && performance.now() < this.drawnAt + PAUSE)) {
      return;
    }

    this.drawnAt = performance.now();
    const ways = waysOf(run, session.time);
    const tasks = formatCount(ways.length, 'task');
    const all = rivalsOf(run, session.time);
    const right = all[0]?.kind === 'answered' ? `, ${formatValue(all[0].share, '1')} of them right` : '';
    show(
      flows, `From model to model${inRun(session)}: ${tasks} so far${right}`,
      drawFlows(ways, flows.clientWidth, HEIGHT));
    show(
      rivals, 'Accuracy over cost per task (USD): the team so far, and each model alone on all tasks',
      drawRivals(all, rivals.clientWidth));
  }
}

function show(figure: HTMLElement, caption: string, parts: SVGElement[]): void {
  figure.replaceChildren(create('figcaption', {}, caption), draw('svg', {}, ...parts));
}

/** The team comes first. Without prices, all stand at 0. */
function rivalsOf(run: Playback, time: number): Rival[] {
  const { metrics, tick, end } = run.header;
  const times = run.column('curve.time');
  const valueOf = (key: string, part: string, at: number): number => {
    const values = run.column(metrics.find((metric) => hasKey(metric, key) && metric.part === part)?.column ?? '');
    return [...values.slice(0, lastUpTo(times, 0, times.length, at / tick) + 1)].filter(Number.isFinite).at(-1) ?? NaN;
  };
  return RIVALS.flatMap(({ kind, share, price }) => metrics.filter((one) => hasKey(one, share)).map(({ part }) => {
    const [name, at] = kind === 'answered' ? ['team', time] : [part, end];
    return { name, kind, share: valueOf(share, part, at), price: valueOf(price, part, at) || 0 };
  })).filter(({ share }) => share >= 0).sort((a, b) => a.kind.localeCompare(b.kind) || b.share - a.share);
}

function drawRivals(rivals: Rival[], width: number): SVGElement[] {
  const highest = 1.1 * Math.max(0, ...rivals.map(({ price }) => price)) || 1;
  const scale = Math.max(width - 2 * AXIS, 1) / highest;
  const place = (price: number, share: number): Point =>
    ({ x: AXIS + price * scale, y: LABEL.height + (1 - share) * (HEIGHT - AXIS) });
  const step = gridStep(scale, 70);
  const prices = Array.from({ length: Math.floor(highest / step) + 1 }, (_, index) => index * step);
  const labelled: Point[] = [];
  const drawRival = ({ name, kind, share, price }: Rival): SVGElement => {
    const at = place(price, share);
    const isRight = at.x > width / 2;
    const isFree = (spot: Point): boolean =>
      labelled.every(({ x, y }) => Math.abs(x - spot.x) > LABEL.width || Math.abs(y - spot.y) >= LABEL.height);
    const spots = [0, -1, 1].map((row) => ({ x: at.x, y: at.y + row * LABEL.height })).filter(isFree).slice(0, 1);
    const labels = spots.map(
      ({ x, y }) => draw('text', { x: x + (isRight ? -8 : 8), y: y + 4, class: isRight ? 'end' : '' }, name));
    labelled.push(...spots);
    const title = draw('title', {}, `${name}: ${formatValue(share, '1')} at ${formatNumber(price)} USD`);
    return draw('g', {}, title, circle(at, kind === 'answered' ? 6 : 4, kind), ...labels);
  };
  return [
    ...[0, 0.25, 0.5, 0.75, 1].flatMap((share) => [
      line(place(0, share), place(highest, share), 'grid'),
      draw('text', { x: AXIS - 4, y: place(0, share).y + 4, class: 'tick end' }, formatValue(share, '1')),
    ]),
    ...prices.map((price) => draw(
      'text', { x: place(price, 0).x, y: HEIGHT - 12, class: 'tick middle' }, String(Number(price.toPrecision(3))))),
    ...rivals.map(drawRival),
  ];
}
