import type { Rgb, Strokes } from '../batches';
import { lastUpTo } from '../../run/playback';
import type { Snapshot } from '../snapshot';

/** How a way is drawn: its width in pixels, its opacity at each end, and the length of its dashes. */
interface Pen {
  tint: Rgb;
  width: number;
  first: number;
  last: number;
  dash?: number;
}

/** Draws the way of an agent between two times in seconds. Jumps are left out. */
export function drawWay(lines: Strokes, world: Snapshot, agent: number, since: number, until: number, pen: Pen): void {
  const { run } = world;
  const [from, to] = run.rows('path', agent);
  const times = run.column<Uint32Array>('path.time');
  const start = Math.max(since / run.header.tick, times[from]!);
  const end = Math.min(until / run.header.tick, times[to - 1]!);
  const span = Math.max(Math.min(until, run.header.end) / run.header.tick - start, 1);
  const fade = (tick: number) => pen.first + (pen.last - pen.first) * (tick - start) / span;
  let row = lastUpTo(times, from, to, start);
  for (let a = world.placeOf('path', row); row + 1 < to && times[row]! < end; row++) {
    const b = world.placeOf('path', row + 1);
    const [begins, lasts] = [times[row]!, times[row + 1]! - times[row]!];
    if (lasts > 0) {
      const [first, last] = [Math.max(begins, start), Math.min(begins + lasts, end)];
      const [p, q] = [(first - begins) / lasts, (last - begins) / lasts];
      const [x, y, z] = [b[0] - a[0], b[1] - a[1], b[2] - a[2]];
      lines.add(a[0] + p * x, a[1] + p * y, a[2] + p * z, a[0] + q * x, a[1] + q * y, a[2] + q * z,
        pen.tint, pen.width, fade(first), fade(last), pen.dash);
    }

    a = b;
  }
}

/** Draws the part of an agent's way between two times: solid up to now, and dashed from then on. */
export function drawRoute(
  lines: Strokes, world: Snapshot, agent: number, [since, until]: [number, number], now: number, tint: Rgb): void {
  if (world.moves[agent] && since < now) {
    drawWay(lines, world, agent, since, Math.min(now, until), { tint, width: 2.4, first: 0.9, last: 0.9 });
  }

  if (world.moves[agent] && now < until) {
    drawWay(lines, world, agent, Math.max(now, since), until, { tint, width: 1.6, first: 0.7, last: 0.7, dash: 8 });
  }
}

/**
 * When the agent that has a task, or has done it, is on its way for it: from the start of the work, or from now if that
 * is yet to come, until the task ends or is taken back.
 */
export function carriageOf({ run }: Snapshot, task: number, now: number): [number, number] {
  const [from, to] = run.rows('change', task);
  const times = run.column<Uint32Array>('change.time');
  const isStart = (row: number) => run.header.changeKinds[run.column('change.kind')[row]!] === 'started';
  const row = lastUpTo(times, from, to, now / run.header.tick);
  if (run.taskAt(task, now)?.kind === 'completed') {
    return [run.seconds(times[Math.max(row - 1, from)]!), run.seconds(times[row]!)];
  }

  let last = row + 1;
  while (last < to && isStart(last)) {
    last++;
  }

  return [isStart(row) ? run.seconds(times[row]!) : now, last < to ? run.seconds(times[last]!) : Infinity];
}
