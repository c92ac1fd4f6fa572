import { isUpIn } from '../../run/playback';
import type { Snapshot } from '../snapshot';

/** An agent is in a depot if nearer to it than this part of the world's size: paths are not more exact. */
const NEAR = 1 / 1000;

/** Agents that stand in a depot together: they are counted in its name instead of covering each other. */
export class Piles {
  /** How many agents each mark stands for; 0 if there is no pile. */
  readonly counts: Uint32Array;
  /** The mark at which each agent stands; -1 for none. */
  private readonly marks: Int32Array;
  /** Depots by the square of the map that they are in, or near. */
  private readonly depots = new Map<number, number>();
  private readonly reach: number;

  constructor(private readonly world: Snapshot) {
    const { run: { header: { marks } }, middle, size } = world;
    this.counts = new Uint32Array(marks.length);
    this.marks = new Int32Array(world.status.length).fill(-1);
    this.reach = NEAR * Math.max(size[0], size[1]);
    marks.forEach(({ kind, at, name }, mark) => {
      for (const x of kind === 'depot' && name !== '' ? [-0.5, 0.5] : []) {
        for (const y of [-0.5, 0.5]) {
          this.depots.set(this.squareOf(at[0] - middle[0] + x * this.reach, at[1] - middle[1] + y * this.reach), mark);
        }
      }
    });
  }

  update(): void {
    const { positions, status, run } = this.world;
    this.counts.fill(0);
    for (let agent = 0; agent < status.length && this.depots.size > 0; agent++) {
      const mark = isUpIn(status[agent])
        ? this.depots.get(this.squareOf(positions[3 * agent]!, positions[3 * agent + 1]!)) ?? -1 : -1;
      this.marks[agent] = mark;
      if (mark >= 0 && !run.coordinates(agent)) {
        this.counts[mark]!++;
      }
    }

    this.counts.forEach((count, mark) => { this.counts[mark] = count > 1 ? count : 0; });
  }

  /** Whether a depot's sign stands for an agent; a dispatcher would always cover it. */
  has(agent: number): boolean {
    const mark = this.marks[agent]!;
    return mark >= 0 && (this.counts[mark]! > 0 || this.world.run.coordinates(agent));
  }

  private squareOf(x: number, y: number): number {
    return Math.floor(x / this.reach) * 4 / NEAR + Math.floor(y / this.reach);
  }
}
