import { create } from '../common/dom';
import { colour, SERIES } from '../common/theme';

/**
 * A few seconds of a real run, as `thumbnails/make.mjs` writes them. Texts are bytes in base64.
 * Times and coordinates go from 0 to 255, with y downwards; a tone is an index of SERIES, or DOWN.
 */
export interface Thumbnail {
  /** Width by height of a world; absent for a chart, which fills its place. */
  aspect?: number;
  /** The time at which it stands still, and begins to play; the end if absent. */
  still?: number;
  /** For each agent its tone, the number of its points, and time, x and y of each. It is seen from first to last. */
  paths?: string;
  /** Whether all ways are drawn below the agents: they show roads and tours. */
  hasWays?: boolean;
  /** For each task, or node of a network, x, y, and the times at which it appears and is done. */
  tasks?: string;
  /** For each bar its tone, the times from and to, its top and its bottom. */
  bars?: string;
  /** Time, x and y of each point of a figure. */
  curve?: string;
}

export const DOWN = 255;

const LOOP_MS = 12_000;

/** Time between two frames: enough for things this small, and little work for a laptop. */
const FRAME_MS = 45;

/** The time after which a thumbnail begins again. A chart is complete at 255, and then rests a little. */
const LOOP = { world: 255, chart: 290 };

/** Length of the trail behind an agent, in the time of thumbnails. */
const TRAIL = 7;

type Context = CanvasRenderingContext2D;
type Point = [x: number, y: number];
type Place = (x: number, y: number) => Point;

/** A thumbnail, decoded. */
class Sketch {
  private readonly paths: { tone: number; points: Uint8Array }[] = [];
  private readonly tasks: Uint8Array;
  private readonly bars: Uint8Array;
  private readonly curve: Uint8Array;

  constructor(private readonly thumbnail: Thumbnail) {
    const bytesOf = (text = '') => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
    [this.tasks, this.bars, this.curve] = [bytesOf(thumbnail.tasks), bytesOf(thumbnail.bars), bytesOf(thumbnail.curve)];
    const paths = bytesOf(thumbnail.paths);
    for (let at = 0; at < paths.length; at += 2 + 3 * paths[at + 1]!) {
      this.paths.push({ tone: paths[at]!, points: paths.subarray(at + 2, at + 2 + 3 * paths[at + 1]!) });
    }
  }

  /** Its own time after it has played for some milliseconds. */
  timeAfter(played: number): number {
    const loop = this.thumbnail.aspect === undefined ? LOOP.chart : LOOP.world;
    return ((this.thumbnail.still ?? 255) + loop * played / LOOP_MS) % loop;
  }

  /** How coordinates are fitted into a canvas of some pixels. */
  placeIn(width: number, height: number): Place {
    const margin = 0.09 * height;
    const room = [width - 2 * margin, height - 2 * margin] as const;
    const aspect = this.thumbnail.aspect ?? room[0] / room[1];
    const wide = Math.min(room[0], room[1] * aspect);
    return (x, y) => [width / 2 + (x / 255 - 0.5) * wide, height / 2 + (y / 255 - 0.5) * wide / aspect];
  }

  /** Draws what does not move. `unit` is a 150th of the height, in pixels. */
  drawGround(context: Context, place: Place, unit: number): void {
    context.strokeStyle = colour('--line');
    context.lineWidth = 1.3 * unit;
    context.beginPath();
    for (const { points } of this.thumbnail.hasWays ? this.paths : []) {
      for (let at = 0; at < points.length; at += 3) {
        context[at === 0 ? 'moveTo' : 'lineTo'](...place(points[at + 1]!, points[at + 2]!));
      }
    }

    context.stroke();
    context.globalAlpha = 0.16;
    this.drawChart(context, place, unit, 255);
    context.globalAlpha = 1;
  }

  draw(context: Context, place: Place, unit: number, time: number): void {
    this.drawChart(context, place, unit, time);
    this.drawTasks(context, place, unit, time);
    const radius = unit * (this.paths.length > 240 ? 1.5 : this.paths.length > 30 ? 2 : 3.2);
    context.lineWidth = radius;
    for (const tone of new Set(this.paths.map((path) => path.tone))) {
      const [trails, heads] = [new Path2D(), new Path2D()];
      for (const { points } of this.paths.filter((path) => path.tone === tone)) {
        if (time >= points[0]! && time <= points.at(-3)!) {
          const [x, y] = place(...pointAt(points, time));
          heads.moveTo(x + radius, y);
          heads.arc(x, y, radius, 0, 2 * Math.PI);
          trails.moveTo(x, y);
          [0.33, 0.67, 1].forEach((part) => trails.lineTo(...place(...pointAt(points, time - part * TRAIL))));
        }
      }

      context.fillStyle = context.strokeStyle = colourOf(tone);
      context.globalAlpha = 0.3;
      context.stroke(trails);
      context.globalAlpha = 1;
      context.fill(heads);
    }
  }

  private drawTasks(context: Context, place: Place, unit: number, time: number): void {
    const { tasks } = this;
    const size = unit * (tasks.length > 4 * 60 ? 2.2 : 3.6);
    for (let at = 0; at < tasks.length; at += 4) {
      if (time >= tasks[at + 2]!) {
        const [x, y] = place(tasks[at]!, tasks[at + 1]!);
        context.fillStyle = colour(time > tasks[at + 3]! ? '--line' : '--faint');
        context.fillRect(x - size / 2, y - size / 2, size, size);
      }
    }
  }

  private drawChart(context: Context, place: Place, unit: number, time: number): void {
    const { bars, curve } = this;
    for (let at = 0; at < bars.length; at += 5) {
      if (bars[at + 1]! < time) {
        const [left, top] = place(bars[at + 1]!, bars[at + 3]!);
        const [right, bottom] = place(Math.min(bars[at + 2]!, time), bars[at + 4]!);
        context.fillStyle = colourOf(bars[at]!);
        context.fillRect(left, top, Math.max(right - left - 0.5 * unit, 0.6 * unit), bottom - top);
      }
    }

    context.strokeStyle = colour('--accent');
    context.lineWidth = 1.6 * unit;
    context.beginPath();
    for (let at = 0; at < curve.length && curve[at]! <= time; at += 3) {
      context.lineTo(...place(curve[at + 1]!, curve[at + 2]!));
    }

    context.stroke();
  }
}

function colourOf(tone: number): string {
  return colour(tone === DOWN ? '--faint' : SERIES[tone % SERIES.length]!);
}

/** Where a path of times, x and y is at a time; at its first point before it begins. */
export function pointAt(points: ArrayLike<number>, time: number): Point {
  let at = 0;
  while (at + 3 < points.length && points[at + 3]! <= time) {
    at += 3;
  }

  const next = at + 3 < points.length ? at + 3 : at;
  const part = next === at ? 0 : Math.max(time - points[at]!, 0) / (points[next]! - points[at]!);
  const along = (axis: number) => points[at + axis]! + part * (points[next + axis]! - points[at + axis]!);
  return [along(1), along(2)];
}

/** A canvas on the screen; its ground is drawn once for a size and a theme. */
interface Shown {
  sketch: Sketch;
  ground: OffscreenCanvas | null;
}

/** Plays thumbnails: only those on the screen, and none for users who ask for less motion. */
export class Thumbnails {
  private readonly stillness = matchMedia('(prefers-reduced-motion: reduce)');
  private readonly sketches = new WeakMap<Element, Sketch>();
  private readonly shown = new Map<HTMLCanvasElement, Shown>();
  private readonly watcher = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) {
      const canvas = target as HTMLCanvasElement;
      isIntersecting ? this.shown.set(canvas, { sketch: this.sketches.get(canvas)!, ground: null })
        : this.shown.delete(canvas);
    }

    this.play();
  });
  private thumbnails: Record<string, Thumbnail> = {};
  private front: Element | null = null;
  private timer = 0;
  private frame = 0;

  constructor() {
    this.stillness.addEventListener('change', () => this.play());
    addEventListener('resize', () => this.redraw());
  }

  use(thumbnails: Record<string, Thumbnail>): void {
    this.thumbnails = thumbnails;
  }

  /** A canvas that plays a scenario; it stays empty for one without a thumbnail. */
  create(scenario: string): HTMLCanvasElement {
    const canvas = create('canvas', { class: 'thumbnail', 'aria-hidden': 'true' });
    this.sketches.set(canvas, new Sketch(this.thumbnails[scenario] ?? {}));
    this.watcher.observe(canvas);
    return canvas;
  }

  /** Lets only the thumbnails in an element move, since it covers the others; null for all. */
  showOnly(front: Element | null): void {
    this.front = front;
  }

  /** Call it when colours or sizes have changed. */
  redraw(): void {
    this.shown.forEach((shown) => (shown.ground = null));
    this.play();
  }

  private play(): void {
    clearTimeout(this.timer);
    cancelAnimationFrame(this.frame);
    for (const [canvas, shown] of this.shown) {
      if (shown.ground === null || (this.front?.contains(canvas) ?? true)) {
        this.draw(canvas, shown);
      }
    }

    if (!this.stillness.matches && this.shown.size > 0) {
      // Frames are not requested of a page that nobody sees.
      this.timer = setTimeout(() => (this.frame = requestAnimationFrame(() => this.play())), FRAME_MS);
    }
  }

  private draw(canvas: HTMLCanvasElement, shown: Shown): void {
    const { sketch } = shown;
    if (shown.ground === null) {
      canvas.width = Math.max(Math.round(canvas.clientWidth * devicePixelRatio), 1);
      canvas.height = Math.max(Math.round(canvas.clientHeight * devicePixelRatio), 1);
    }

    const { width, height } = canvas;
    const [context, place, unit] = [canvas.getContext('2d')!, sketch.placeIn(width, height), height / 150];
    context.clearRect(0, 0, width, height);
    context.lineCap = context.lineJoin = 'round';
    if (shown.ground === null) {
      sketch.drawGround(context, place, unit);
      shown.ground = new OffscreenCanvas(width, height);
      shown.ground.getContext('2d')!.drawImage(canvas, 0, 0);
    } else {
      context.drawImage(shown.ground, 0, 0);
    }

    sketch.draw(context, place, unit, sketch.timeAfter(this.stillness.matches ? 0 : performance.now()));
  }
}
