import { create } from '../common/dom';
import { Playback } from '../run/playback';
import { Miniatures } from './miniature';

/** An excerpt of a real run, as `thumbnails/make.mjs` writes it. */
export interface Thumbnail {
  /** The share of the excerpt at which it stands still, and begins to play. */
  still: number;
  /** For `Playback.unpack`. */
  playback: string;
}

const LOOP_SECONDS = 12;

/** Time between two frames: enough for things this small, and little work for a laptop. */
const FRAME_MS = 45;

/** Plays thumbnails: only those on the screen, and none for users who ask for less motion. */
export class Thumbnails {
  private readonly stillness = matchMedia('(prefers-reduced-motion: reduce)');
  private readonly miniatures = new Miniatures();
  private readonly excerpts = new Map<string, { still: number; run: Playback }>();
  private readonly shown = new Set<HTMLCanvasElement>();
  private readonly watcher = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) {
      this.shown[isIntersecting ? 'add' : 'delete'](target as HTMLCanvasElement);
    }

    this.play(null);
  });
  private front: Element | null = null;
  private timer = 0;
  private frame = 0;

  constructor() {
    this.stillness.addEventListener('change', () => this.play(null));
    addEventListener('resize', () => this.play(null));
  }

  async use(thumbnails: Record<string, Thumbnail>): Promise<void> {
    await Promise.all(Object.entries(thumbnails).map(async ([scenario, { still, playback }]) => {
      this.excerpts.set(scenario, { still, run: await Playback.unpack(playback) });
    }));
  }

  /** A canvas that plays a scenario; it stays empty for one without a thumbnail. */
  create(scenario: string): HTMLCanvasElement {
    const canvas = create('canvas', { class: 'thumbnail', 'aria-hidden': 'true', 'data-scenario': scenario });
    if (this.excerpts.has(scenario)) {
      this.watcher.observe(canvas);
    }

    return canvas;
  }

  /** Lets only the thumbnails in an element move, since it covers the others; null for all. */
  showOnly(front: Element | null): void {
    this.front = front;
  }

  /** Call it when the theme has changed. */
  redraw(): void {
    this.miniatures.readTheme();
    this.play(null);
  }

  private play(within: Element | null): void {
    clearTimeout(this.timer);
    cancelAnimationFrame(this.frame);
    for (const canvas of this.shown) {
      if (within?.contains(canvas) ?? true) {
        this.draw(canvas);
      }
    }

    if (!this.stillness.matches && this.shown.size > 0) {
      // Frames are not requested of a page that nobody sees.
      this.timer = setTimeout(() => (this.frame = requestAnimationFrame(() => this.play(this.front))), FRAME_MS);
    }
  }

  private draw(canvas: HTMLCanvasElement): void {
    const { still, run } = this.excerpts.get(canvas.dataset['scenario']!)!;
    const pixels = (length: number) => Math.max(Math.round(length * devicePixelRatio), 1);
    const [width, height] = [pixels(canvas.clientWidth), pixels(canvas.clientHeight)];
    if (canvas.width !== width || canvas.height !== height) {
      [canvas.width, canvas.height] = [width, height];
    }

    const loops = this.stillness.matches ? 0 : performance.now() / 1000 / LOOP_SECONDS;
    const { end } = run.header;
    this.miniatures.draw(canvas, run, ((still + loops) % 1) * end, end / LOOP_SECONDS);
  }
}
