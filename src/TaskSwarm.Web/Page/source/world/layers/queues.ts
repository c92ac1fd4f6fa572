import type { Sprites } from '../batches';
import { countGlyph } from '../glyphs';
import type { Snapshot } from '../snapshot';
import type { Palette, View } from '../view';

/** The room for a queue, by the distance between two agents of a group. */
const ROOM = 0.86;

/** Pixels from one waiting task to the next: the most, and the least. */
const STEP_MOST = 16;
const STEP_LEAST = 9;

/** In a plant, where tasks have no places of their own, they wait in a row before the agent that has them. */
export class Queues {
  /** The tasks that have a place now. */
  readonly tasks: number[] = [];
  /** How many tasks wait at each agent, and how many it works on. */
  readonly waiting: Uint32Array;
  readonly working: Uint32Array;
  /** Size of a task's sign in pixels. */
  size = STEP_MOST;
  private slots = 0;
  private gap = 0;

  constructor(private readonly world: Snapshot) {
    this.waiting = new Uint32Array(world.status.length);
    this.working = new Uint32Array(world.status.length);
  }

  /** Whether a world is one of agents in groups, with tasks that have no places. */
  static suit({ run, placedTasks }: Snapshot): boolean {
    return run.space === 'graph' && run.header.areas.length > 0 && placedTasks.length === 0 && run.taskCount > 0;
  }

  /** Gives places to the tasks that wait, as far as there is room. @param sign size of agents' signs in pixels */
  update(view: View, sign: number): void {
    const { taskStates, taskAgents, taskPositions: places, positions } = this.world;
    const across = view.scale * view.stretch;
    const room = ROOM * across - 0.9 * sign;
    this.size = Math.min(Math.max(room / 5, STEP_LEAST), STEP_MOST);
    this.slots = Math.max(Math.floor(room / this.size), 1);
    this.gap = 0.45 * sign + 0.5 * this.size;
    this.tasks.splice(0).forEach((task) => places.fill(NaN, 3 * task, 3 * task + 3));
    this.waiting.fill(0);
    this.working.fill(0);
    for (let task = 0; task < taskStates.length; task++) {
      const agent = taskAgents[task]!;
      if (agent >= 0 && taskStates[task] === 'started') {
        this.working[agent]!++;
      } else if (agent >= 0 && taskStates[task] === 'awarded') {
        const slot = this.waiting[agent]!++;
        if (slot < this.slots) {
          const x = positions[3 * agent]! - (this.gap + slot * this.size) / across;
          places.set([x, positions[3 * agent + 1]!, 0], 3 * task);
          this.tasks.push(task);
        }
      }
    }
  }

  /** Writes the length above each queue that is longer than its room. */
  drawLengths(sprites: Sprites, palette: Palette): void {
    const p = this.world.positions;
    this.waiting.forEach((length, agent) => {
      if (length > this.slots) {
        sprites.add(p[3 * agent]!, p[3 * agent + 1]!, 0, countGlyph(length), 18, palette.ink, 1,
          -this.gap - (this.slots - 1) * this.size / 2, 0.5 * this.size + 7);
      }
    });
  }
}
