import { Fills, PLAIN_WORK, type Activity } from './activities';
import type { TimeScale } from './axis';
import { barsOf, STRIP, visibleBars, WHOLE_ROW, type Bars } from './bars';
import { formatNumber } from '../common/format';
import type { Playback } from '../run/playback';
import { colour } from '../common/theme';

/** Agents with more tasks at once are drawn as a curve of their number. */
const MOST_LANES = 16;

/** Pixels that all lanes of an agent share. */
const MOST_HEIGHT = 72;

const STRIP_HEIGHT = 5;
const LEAST_LABEL = 14;

/** Where the bars of one agent in one run lie within its row. */
export interface Lanes {
  count: number;
  /** Height of one lane, or of the curve if there are too many. */
  height: number;
  isCrowded: boolean;
  /** Height of all lanes and of the strip below them. */
  total: number;
}

/** The one scale of all rows that are curves: the most tasks that any agent has at once; 0 if there is no such row. */
export function crowdOf(runs: Playback[]): number {
  const most = Math.max(0, ...runs.map((run) => barsOf(run).highestPeak));
  return most > MOST_LANES ? most : 0;
}

/** The activities of a legend; of two with one role and name, that of the first run. */
export function namedActivities(runs: Playback[]): Activity[] {
  const isCurve = (bars: Bars, activity: Activity) =>
    activity === bars.activities[PLAIN_WORK] && bars.hasStrips && crowdOf(runs) > 0;
  const all = runs.map(barsOf).flatMap((bars) => [
    ...bars.used.filter((activity) => !isCurve(bars, activity)),
    ...new Set(bars.afterwards.filter((_, agent) => Number.isFinite(bars.gone[agent]))),
  ]);
  return all.filter(({ name, role }, index) =>
    name !== '' && all.findIndex((other) => other.name === name && other.role === role) === index);
}

/**
 * Where the bars of each run lie in the row of an agent.
 * @param least pixels that they take together at least
 */
export function lanesOf(runs: Playback[], agents: number[], least = 0): Lanes[] {
  const [isPair, hasCrowd] = [runs.length > 1, crowdOf(runs) > 0];
  return runs.map((run, index) => {
    const [bars, agent] = [barsOf(run), agents[index]!];
    const count = agent < 0 ? 1 : bars.lanes[agent]!;
    // Bars of tasks above a strip have no colours to lose, so all such rows are curves and can be compared.
    const isCrowded = count > MOST_LANES || (hasCrowd && bars.hasStrips && bars.peak[agent]! > 0);
    const strip = (bars.hasStrips ? STRIP_HEIGHT : 0) + (isPair ? 1 : 0);
    const usual = isCrowded ? (isPair ? 26 : 34) : count > 1 || isPair ? Math.min(12, MOST_HEIGHT / count) : 18;
    const parts = isCrowded ? 1 : count;
    const height = Math.floor(Math.max(usual, (least / runs.length - strip) / parts));
    return { count, height, isCrowded, total: parts * height + strip };
  });
}

/** Draws what an agent does in one run; places are those of the canvas. */
export class RowPainter {
  private readonly fills: Fills;
  private readonly crowd: number;

  constructor(
    private readonly context: CanvasRenderingContext2D, private readonly scale: TimeScale,
    private readonly runs: Playback[],
    /** For each run the number of the selected task; -1 if it has none; null if no task is selected. */
    private readonly selected: (number | null)[]) {
    this.fills = new Fills(context, runs.flatMap((run) => barsOf(run).used));
    this.crowd = crowdOf(runs);
  }

  draw(number: number, agent: number, top: number, lanes: Lanes): void {
    const run = this.runs[number]!;
    const bars = barsOf(run);
    const task = this.selected[number]!;
    const [from, to] = visibleBars(bars, agent, run.ticks(this.scale.from), run.ticks(this.scale.to));
    if (lanes.isCrowded) {
      this.drawCrowd(run, agent, from, to, top, lanes);
    }

    const drawn = new Float64Array(lanes.count);
    for (let bar = from; bar < to; bar++) {
      const lane = bars.lane[bar]!;
      const [left, right] = this.place(run, bars, bar);
      if (right < this.scale.left) {
        continue;
      }

      const activity = bars.activities[bars.activity[bar]!]!;
      const isSelected = task === null ? null : bars.task[bar] === task;
      if (activity.role === 'closed') {
        // Work that was begun in a shift goes on after its end, and must stay in front.
        this.context.globalCompositeOperation = 'destination-over';
        this.fill(activity, left, right, top - 2, lanes.total + 4);
        this.context.globalCompositeOperation = 'source-over';
      } else if (lane === WHOLE_ROW) {
        // A drive that a breakdown interrupts would show through the hatching.
        this.context.clearRect(left, top, lanes.isCrowded ? 0 : right - left, lanes.total - 1);
        this.fill(activity, left, Math.max(right, left + 3), top, lanes.total - 1);
      } else if (lane === STRIP) {
        this.fill(activity, left, right, top + lanes.total - STRIP_HEIGHT, STRIP_HEIGHT - 1);
      } else if (lanes.isCrowded && isSelected) {
        this.drawBar(run, bars, bar, left, right, top + lanes.height - 9, 8, true);
      } else if (!lanes.isCrowded && (right > drawn[lane]! || isSelected)) {
        // Bars that end within the pixel of the one before would only be painted over it.
        drawn[lane] = Math.ceil(right);
        this.drawBar(run, bars, bar, left, right, top + lane * lanes.height, lanes.height - 1, isSelected);
      }
    }

    const gone = this.scale.x(run.seconds(bars.gone[agent]!));
    if (gone < this.end) {
      this.fill(bars.afterwards[agent]!, Math.max(gone, this.scale.left), this.end, top, lanes.total - 1);
    }
  }

  private fill(activity: Activity, left: number, right: number, top: number, height: number): void {
    this.context.fillStyle = this.fills.of(activity).fill;
    this.context.fillRect(left, top, Math.max(right - left, 0.75), height);
  }

  private get end(): number {
    return this.scale.left + this.scale.width;
  }

  private place(run: Playback, bars: Bars, bar: number): [left: number, right: number] {
    // Names and what is left of them are clipped: bars from before begin there.
    const left = Math.max(this.scale.x(run.seconds(bars.from[bar]!)), this.scale.left - 4);
    return [left, Math.max(Math.min(this.scale.x(run.seconds(bars.to[bar]!)), this.end + 8), left)];
  }

  /** @param isSelected whether the bar belongs to the selected task; null if none is selected */
  private drawBar(
    run: Playback, bars: Bars, bar: number, left: number, right: number, top: number, height: number,
    isSelected: boolean | null): void {
    const { context } = this;
    const name = run.header.tasks[bars.task[bar]!];
    const activity = bars.activities[bars.activity[bar]!]!;
    // A gap tells one task from the next; what an agent does in between has no parts.
    const width = Math.max(right - left - (name !== undefined && right - left > 4 ? 1 : 0), 0.75);
    context.globalAlpha = isSelected === false ? 0.22 : 1;
    this.fill(activity, left, left + width, top, height);
    context.globalAlpha = 1;
    if (isSelected) {
      context.strokeStyle = colour('--ink');
      context.lineWidth = 1.5;
      context.strokeRect(left, top, Math.max(width, 2), height);
    }

    const start = Math.max(left, this.scale.left) + 3;
    const hasRoom = height >= 10 && right - start >= LEAST_LABEL;
    if (isSelected !== false && name !== undefined && hasRoom) {
      context.fillStyle = this.fills.of(activity).ink;
      context.fillText(shorten(name, right - start - 2), start, top + height / 2 + 0.5);
    }
  }

  /** The number of tasks at once. */
  private drawCrowd(run: Playback, agent: number, from: number, to: number, top: number, lanes: Lanes): void {
    const bars = barsOf(run);
    const { context, scale } = this;
    const changes = new Float64Array(Math.ceil(scale.width) + 2);
    const column = (x: number) => Math.min(Math.max(Math.round(x - scale.left), 0), changes.length - 1);
    for (let bar = from; bar < to; bar++) {
      if (bars.lane[bar]! < STRIP) {
        const [left, right] = this.place(run, bars, bar);
        changes[column(left)]! += 1;
        changes[column(right)]! -= 1;
      }
    }

    const base = top + lanes.height - 1;
    let count = 0;
    context.beginPath();
    context.moveTo(scale.left, base);
    changes.forEach((change, x) => {
      count += change;
      context.lineTo(scale.left + x, base - (count / this.crowd) * (lanes.height - 2));
    });
    context.lineTo(this.end, base);
    context.fillStyle = context.strokeStyle = colour('--accent');
    context.globalAlpha = 0.35;
    context.fill();
    context.globalAlpha = 1;
    context.lineWidth = 1;
    context.stroke();
    const text = `up to ${formatNumber(bars.peak[agent]!)}`;
    context.fillStyle = colour('--faint');
    context.fillText(text, this.end - context.measureText(text).width - 4, top + 6);
  }
}

/** Cuts a name to a width: the ends of names tell tasks of a series apart, `07` for `order-07`. */
export function shorten(text: string, width: number): string {
  const most = Math.floor(width / 6.3);
  if (text.length <= most) {
    return text;
  }

  const part = /[-_./ ]([^-_./ ].*)$/.exec(text.slice(-most - 1))?.[1];
  return part !== undefined && part.length > 1 ? part : most < 4 ? '' : `…${text.slice(1 - most)}`;
}
