import { nextLegs } from '../../run/legs';
import { isUpIn, Status } from '../../run/playback';
import type { Rgb, Strokes } from '../batches';
import type { Snapshot } from '../snapshot';
import { drawWay } from './ways';

/** The legs of a larger fleet would hide its map. */
const MOST_VEHICLES = 100;

/** The pens of a vehicle's next leg and of the one after it. */
export const LEG_PENS = [{ width: 2.6, first: 1, last: 1 }, { width: 1.2, first: 0.8, last: 0.8 }];
const DRIVEN_PEN = { width: 1.2, first: 0.3, last: 0.3 };
const LATER_PEN = { width: 1.4, first: 0.85, last: 0.85, dash: 8 };

/** Whether the next legs of all vehicles are drawn while nothing is selected. */
export function showsLegs({ run, status }: Snapshot): boolean {
  return run.isFleet && status.length <= MOST_VEHICLES;
}

/** Draws the next legs of a vehicle, and returns the instant at which they end. */
export function drawNextLegs(lines: Strokes, world: Snapshot, agent: number, tint: Rgb): number {
  const { run, time } = world;
  const { status, held } = run.statusAt(agent, time);
  // The next legs of a vehicle without work lead to orders that it has yet to win.
  if (!isUpIn(status) || (status === Status.Idle && held === 0)) {
    return time;
  }

  const legs = nextLegs(run, agent, time, held === 0 ? 1 : LEG_PENS.length);
  legs.forEach(({ from, until }, leg) => drawWay(lines, world, agent, from, until, { tint, ...LEG_PENS[leg] }));
  return legs.at(-1)?.until ?? time;
}

/** Draws all that a vehicle drives: pale up to now, then its next legs, and the rest dashed. */
export function drawWholeRoute(lines: Strokes, world: Snapshot, agent: number, tint: Rgb): void {
  drawWay(lines, world, agent, 0, world.time, { tint, ...DRIVEN_PEN });
  const later = drawNextLegs(lines, world, agent, tint);
  drawWay(lines, world, agent, later, Infinity, { tint, ...LATER_PEN });
}
