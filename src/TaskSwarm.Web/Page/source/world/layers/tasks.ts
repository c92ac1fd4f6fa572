import type { Rgb, Sprites, Strokes } from '../batches';
import { Glyph } from '../glyphs';
import type { Note } from './labels';
import type { Looks } from '../looks';
import { NEVER } from '../../run/playback';
import type { Snapshot, TaskState } from '../snapshot';
import type { Palette, View } from '../view';
import { carriageOf, drawRoute } from './ways';

const GLYPHS: Record<TaskState, number> = {
  future: Glyph.dot, open: Glyph.taskOpen, awarded: Glyph.taskAwarded, started: Glyph.taskStarted,
  done: Glyph.taskDone, lost: Glyph.taskLost, cancelled: Glyph.taskCancelled, dropped: Glyph.taskCancelled,
};

/** The opacity of tasks that the selection does not concern. */
const DIMMED = 0.3;

/** The relative sizes of tasks that need attention, and of those that need none. */
const LARGE = 1.3;
const SMALL = 0.65;

function isWithdrawn(state: TaskState): boolean {
  return state === 'cancelled' || state === 'dropped';
}

/** The signs of tasks, and what is shown of the selected one: its two ends, who has it, and its route. */
export class TaskSigns {
  /** The names of the selected task's two ends. */
  readonly notes: Note[] = [];
  /** Who has the selected task, or has done it; -1 for nobody. */
  carrier = -1;

  constructor(
    private readonly world: Snapshot, private readonly looks: Looks,
    private readonly sprites: Sprites, private readonly lines: Strokes) {}

  /** @param size of the signs in pixels */
  draw(tasks: readonly number[], size: number, { selected }: View, time: number, palette: Palette): void {
    const { run, taskPositions: places, taskStates, taskAgents, moves } = this.world;
    const isGraph = run.space === 'graph';
    const chosen = selected?.kind === 'task' ? selected.index : -1;
    const hasEnds = run.column('task.placed')[chosen] === 2;
    const vehicle = run.isFleet && selected?.kind === 'agent' && moves[selected.index] ? selected.index : -1;
    for (const task of tasks) {
      const state = taskStates[task]!;
      const at = 3 * task;
      // Among lights, the signs of tasks would blur the figure.
      if ((state === 'future' && !isGraph) || (run.hasLights && state !== 'lost')) {
        continue;
      }

      const isDimmed = (hasEnds && task !== chosen) || (vehicle >= 0 && taskAgents[task] !== vehicle);
      const scale = this.scaleOf(task, isGraph);
      const glyph = this.world.isLate(task) ? Glyph.taskLate : GLYPHS[state];
      this.sprites.add(places[at]!, places[at + 1]!, places[at + 2]!, glyph, scale * size,
        this.tintOf(task, time, palette), (scale < 1 ? 0.5 : 1) * (isDimmed ? DIMMED : 1));
    }

    this.notes.length = 0;
    this.carrier = chosen >= 0 && !isGraph && taskStates[chosen] !== 'lost' ? this.world.taskAgents[chosen]! : -1;
    if (this.carrier >= 0) {
      drawRoute(this.lines, this.world, this.carrier, carriageOf(this.world, chosen, time), time,
        this.looks.ownTint(this.carrier, palette));
    }

    if (hasEnds) {
      this.drawEnds(chosen, size, this.tintOf(chosen, time, palette), palette);
    }

    if (!Number.isNaN(places[3 * chosen] ?? NaN)) {
      const at = 3 * chosen;
      this.sprites.add(places[at]!, places[at + 1]!, places[at + 2]!, Glyph.halo, 2 * size, palette.ink);
    }
  }

  /** Lines from the selected agent to the tasks that it has, or from the selected task to who has it. */
  drawHoldings({ selected }: View, palette: Palette): void {
    const { taskAgents, taskPositions: places, positions: p, taskStates, placedTasks, moves } = this.world;
    for (const task of selected === null ? [] : placedTasks) {
      const agent = taskAgents[task]!;
      // From an agent that moves, its route leads to the task.
      const isSelected = selected!.kind === 'task' ? selected!.index === task && !moves[agent]
        : selected!.index === agent && !this.world.run.isFleet;
      if (isSelected && agent >= 0 && (taskStates[task] === 'awarded' || taskStates[task] === 'started')
        && !Number.isNaN(p[3 * agent])) {
        this.lines.add(p[3 * agent]!, p[3 * agent + 1]!, p[3 * agent + 2]!,
          places[3 * task]!, places[3 * task + 1]!, places[3 * task + 2]!, palette.warn, 1.5, 0.8, 0.8, 5);
      }
    }
  }

  /** On a map, what went well only shows where work was; in a graph every task counts. */
  private scaleOf(task: number, isGraph: boolean): number {
    const state = this.world.taskStates[task];
    if (isGraph) {
      return state === 'future' ? SMALL : 1;
    }

    if (state === 'lost' || this.world.isLate(task)) {
      return LARGE;
    }

    return state === 'done' || isWithdrawn(state) ? SMALL : 1;
  }

  private tintOf(task: number, time: number, palette: Palette): Rgb {
    if (this.world.isLate(task)) {
      return palette.warn;
    }

    const { run, taskStates, taskAgents } = this.world;
    const state = taskStates[task]!;
    const due = run.column<Uint32Array>('task.due')[task] ?? NEVER;
    return state === 'done' ? palette.good : state === 'future' || isWithdrawn(state) ? palette.faint
      : state === 'lost' || time > run.seconds(due) ? palette.bad : state === 'open' ? palette.warn
      : this.looks.ownTint(taskAgents[task]!, palette);
  }

  private drawEnds(task: number, size: number, tint: Rgb, palette: Palette): void {
    const [from, to] = [this.world.placeOf('task', task), this.world.placeOf('task', task, 'to')];
    const [first, last] = this.world.run.header.scenery?.taskEnds ?? ['start', 'end'];
    this.lines.add(...from, ...to, palette.ink, 1.2, 0.6, 0.6, 4);
    this.sprites.add(...from, Glyph.origin, 1.3 * size, tint);
    this.sprites.add(...to, Glyph.destination, 1.5 * size, tint);
    const name = this.world.run.header.tasks[task];
    this.notes.push({ text: `${name}: ${first}`, at: from }, { text: `${name}: ${last}`, at: to });
  }
}
