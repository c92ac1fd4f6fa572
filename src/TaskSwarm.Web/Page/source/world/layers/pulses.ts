import type { Sprites, Strokes } from '../batches';
import { Glyph } from '../glyphs';
import { Fate, lastUpTo, type Playback } from '../../run/playback';
import type { Palette, View } from '../view';

/** How long a message is on its way on the screen, and how long a crash spreads, in milliseconds of real time. */
const MESSAGE_MS = 320;
const AWARD_MS = 550;
const FAULT_MS = 1200;

/** With more faults at once, their rings would hide the world; the marks of agents that are down stay. */
const FAULTS_MOST = 12;

/** The least time between two messages from one agent to another. */
const PAIR_MS = 220;

/** As many messages as the eye can follow at once; awards come first. */
const MESSAGES_MOST = 36;
const AWARDS_MOST = 40;

interface Pulse {
  kind: 'message' | 'award' | 'lost' | 'crash' | 'recovery';
  from: number;
  to: number;
  start: number;
}

const LENGTHS = { message: MESSAGE_MS, lost: MESSAGE_MS, award: AWARD_MS, crash: FAULT_MS, recovery: FAULT_MS / 2 };

/** Messages, crashes and recoveries that have just happened: they show for a moment of real time at any speed. */
export class Pulses {
  private readonly still = matchMedia('(prefers-reduced-motion: reduce)');
  private pulses: Pulse[];
  private last: number;

  /** @param before the pulses of the same run when it was shorter: they go on */
  constructor(private readonly run: Playback, before: Pulses | null) {
    this.pulses = before?.pulses ?? [];
    this.last = before?.last ?? NaN;
  }

  get isAnimating(): boolean {
    return this.pulses.length > 0;
  }

  /** Adds what happened since the last call, if time went on as when playing or stepping. */
  update(view: View, time: number): void {
    this.pulses = this.pulses.filter(({ kind, start }) => view.now - start < LENGTHS[kind]);
    const step = time - this.last;
    const isNext = view.isPlaying ? step > 0 && step < 0.5 * view.speed : step !== 0;
    // A step leads to the exact time of an event: what happened at this instant is shown.
    const since = view.isPlaying ? this.last : time - 1.5 * this.run.header.tick;
    this.last = time;
    if (isNext) {
      this.addFaults(since, time, view.now);
      this.addMessages(since, time, view.now);
    }
  }

  draw(
    strokes: Strokes, sprites: Sprites, places: Float32Array, now: number, palette: Palette): void {
    for (const { kind, from, to, start } of this.pulses) {
      const part = Math.min((now - start) / LENGTHS[kind], 1);
      const [x, y, z] = [places[3 * to]!, places[3 * to + 1]!, places[3 * to + 2]!];
      if (kind === 'crash' || kind === 'recovery') {
        const size = this.still.matches ? 60 : 24 + 130 * (1 - (1 - part) ** 2);
        sprites.add(x, y, z, Glyph.halo, size, kind === 'crash' ? palette.bad : palette.good, 1 - part);
        continue;
      }

      const [ax, ay, az] = [places[3 * from]!, places[3 * from + 1]!, places[3 * from + 2]!];
      const at = (p: number) => [ax + p * (x - ax), ay + p * (y - ay), az + p * (z - az)] as const;
      const reach = kind === 'lost' ? 0.5 : 1;
      const head = this.still.matches ? reach : Math.min(part * 1.3, 1) * reach;
      const tail = this.still.matches ? 0 : Math.max(head - 0.4, 0);
      const tint = kind === 'award' ? palette.warn : kind === 'lost' ? palette.bad : palette.busy;
      const fade = part > 0.7 ? (1 - part) / 0.3 : 1;
      if (kind === 'award') {
        strokes.add(ax, ay, az, x, y, z, tint, 1.5, 0.4 * fade);
        sprites.add(x, y, z, Glyph.halo, 18 + 22 * part, tint, fade * part);
      }

      strokes.add(...at(tail), ...at(head), tint, kind === 'award' ? 4 : 1.6, 0, (kind === 'award' ? 1 : 0.7) * fade);
    }
  }

  private addFaults(since: number, time: number, now: number): void {
    const { header } = this.run;
    const times = this.run.column<Uint32Array>('moment.time');
    const kinds = this.run.column('moment.kind');
    const agents = this.run.column<Int32Array>('moment.agent');
    let faults = this.pulses.filter(({ kind }) => kind === 'crash' || kind === 'recovery').length;
    const last = lastUpTo(times, 0, times.length, time / header.tick);
    for (let row = last; row >= 0 && times[row]! > since / header.tick; row--) {
      const kind = header.momentKinds[kinds[row]!];
      if ((kind === 'crash' || kind === 'recovery') && agents[row]! >= 0 && faults++ < FAULTS_MOST) {
        this.pulses.push({ kind, from: agents[row]!, to: agents[row]!, start: now });
      }
    }
  }

  private addMessages(since: number, time: number, now: number): void {
    const { header } = this.run;
    const times = this.run.column<Uint32Array>('message.sent');
    const from = this.run.column<Int32Array>('message.from');
    const to = this.run.column<Int32Array>('message.to');
    const kinds = this.run.column('message.kind');
    let awards = this.pulses.filter(({ kind }) => kind === 'award').length;
    let others = this.pulses.filter(({ kind }) => kind === 'message' || kind === 'lost').length;
    const last = lastUpTo(times, 0, times.length, time / header.tick);
    for (let row = last; row >= 0 && times[row]! > since / header.tick; row--) {
      if (from[row]! < 0 || to[row]! < 0 || from[row] === to[row]) {
        continue;
      }

      // A busy pair would be a solid line otherwise.
      const isSame = (other: Pulse) => other.from === from[row] && other.to === to[row];
      if (this.pulses.some((other) => isSame(other) && now - other.start < PAIR_MS)) {
        continue;
      }

      const sort = header.messageRoles[kinds[row]] === 'award' ? 'award' : 'message';
      const kind = this.run.fateOf(row) === Fate.Lost ? 'lost' : sort;
      if (kind === 'award' ? awards++ < AWARDS_MOST : others++ < MESSAGES_MOST) {
        this.pulses.push({ kind, from: from[row]!, to: to[row]!, start: now });
      }

      if (awards > AWARDS_MOST && others > MESSAGES_MOST) {
        return;
      }
    }
  }
}
