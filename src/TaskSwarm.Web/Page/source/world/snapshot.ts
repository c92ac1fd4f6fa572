import type { Vector3 } from 'three';
import { finalCrashesOf } from '../run/moments';
import { lastUpTo, Status, type Playback } from '../run/playback';
import { stateAfter } from '../run/states';

/** What a task is about to the eye; several kinds of changes look the same. */
export type TaskState = 'future' | 'open' | 'awarded' | 'started' | 'done' | 'lost' | 'cancelled' | 'dropped';

export type Place = [x: number, y: number, z: number];

/** A task begins in a depot if nearer to it than this part of the world's size: stored places are rounded. */
const IN_DEPOT = 1e-4;

/** The world of all runs that are shown: the middle of its floor, and its size. */
export interface Stage {
  middle: Vector3;
  size: Vector3;
}

/** Whether agents work on anything; those of a flock only move. A run may have just begun. */
export function hasWork(run: Playback): boolean {
  return run.taskCount > 0 || run.column('status.value').includes(Status.Busy);
}

/** Everything in the world of one run at one instant. Coordinates are relative to the middle of the world's floor. */
export class Snapshot {
  /** The instant that it shows, in seconds. */
  time = 0;
  /** x, y, z of each agent; NaN for one without a place. */
  readonly positions: Float32Array;
  /** Where each agent is heading. */
  readonly directions: Float32Array;
  readonly status: Uint8Array;
  /** How many tasks each agent holds. */
  readonly held: Uint16Array;
  /** The colour of each agent's light as 0xRRGGBB; empty in a run without lights. */
  readonly lights: Uint32Array;
  /** x, y, z of each task: where it begins, and from its start on where it ends. */
  readonly taskPositions: Float32Array;
  /** Tasks that have a place. */
  readonly placedTasks: readonly number[];
  readonly taskStates: TaskState[];
  /** Who has each task; -1 for nobody. */
  readonly taskAgents: Int32Array;
  readonly isWork: boolean;
  readonly moves: boolean[];
  readonly middle: readonly [number, number, number];
  /** Size of the world along each axis. */
  readonly size: readonly [number, number, number];
  /** From when on an agent is down for good; Infinity if it is not. */
  private readonly wrecked: Float64Array;
  private readonly changeStates: TaskState[];
  /** Tasks that end elsewhere than they begin. */
  private readonly journeys: { task: number; from: Place; to: Place }[];

  constructor(readonly run: Playback, stage: Stage) {
    const { header } = run;
    const count = Math.max(run.column('path.first').length - 1, 0);
    this.middle = stage.middle.toArray();
    this.size = stage.size.toArray();
    this.positions = new Float32Array(3 * run.agentCount);
    this.directions = new Float32Array(3 * run.agentCount);
    this.status = new Uint8Array(count);
    this.held = new Uint16Array(count);
    this.lights = new Uint32Array(run.hasLights ? count : 0);
    this.isWork = hasWork(run);
    this.moves = Array.from({ length: count }, (_, agent) => {
      const [from, to] = run.rows('path', agent);
      return run.space !== 'graph' && to - from > 1;
    });
    this.taskPositions = this.placeTasks();
    this.placedTasks = header.tasks.map((_, task) => task)
      .filter((task) => !Number.isNaN(this.taskPositions[3 * task]));
    this.journeys = this.placedTasks.filter((task) => run.column('task.placed')[task] === 2)
      .map((task) => ({ task, from: this.firstStopOf(task), to: this.placeOf('task', task, 'to') }));
    this.taskStates = header.tasks.map(() => 'future');
    this.taskAgents = new Int32Array(run.taskCount);
    this.changeStates = header.changeKinds.map(stateAfter);
    this.wrecked = finalCrashesOf(run);
  }

  moveTo(time: number): void {
    this.time = time;
    const { run, positions, middle, status } = this;
    run.positionsAt(time, positions, this.directions);
    run.statusesAt(time, status, this.held);
    this.lights.forEach((_, agent) => { this.lights[agent] = run.lightAt(agent, time); });
    for (let agent = 0; agent < status.length; agent++) {
      for (let axis = 0; axis < 3; axis++) {
        positions[3 * agent + axis]! -= middle[axis]!;
      }

      if (status[agent] === Status.Gone && run.isAbsent(agent, time)) {
        positions.fill(NaN, 3 * agent, 3 * agent + 3);
      } else if (status[agent] === Status.Gone && time >= this.wrecked[agent]!) {
        // Whoever crashed for good has left the run, but stays in the picture as a wreck.
        status[agent] = Status.Down;
      }
    }

    const times = run.column<Uint32Array>('change.time');
    const kinds = run.column('change.kind');
    const agents = run.column<Int32Array>('change.agent');
    for (let task = 0; task < this.taskStates.length; task++) {
      const [from, to] = run.rows('change', task);
      const row = lastUpTo(times, from, to, time / run.header.tick);
      this.taskStates[task] = row < from ? 'future' : this.changeStates[kinds[row]!]!;
      this.taskAgents[task] = row < from ? -1 : agents[row]!;
    }

    for (const { task, from, to } of this.journeys) {
      const state = this.taskStates[task];
      this.taskPositions.set(state === 'started' || state === 'done' ? to : from, 3 * task);
    }

    // The excerpt of a thumbnail says nothing about its run.
    if (time >= run.header.end && run.header.run?.state === 'completed') {
      run.column('task.undone').forEach((task) => { this.taskStates[task] = 'lost'; });
    }
  }

  /** Whether a task is done by now, and was late. */
  isLate(task: number): boolean {
    return this.taskStates[task] === 'done' && (this.run.column('task.late')[task] ?? 0) > 0;
  }

  /** Moves all agents up by some units. */
  lift(height: number): void {
    for (let at = 1; at < this.positions.length; at += 3) {
      this.positions[at]! += height;
    }
  }

  /** A stored position; of a task, where it begins or where it leads to. */
  placeOf(columns: 'path' | 'task', row: number, end: 'from' | 'to' = 'from'): Place {
    return (end === 'to' ? ['toX', 'toY', 'toZ'] : ['x', 'y', 'z']).map((name, axis) => {
      const values = this.run.column(`${columns}.${name}`);
      return values.length === 0 ? 0 : this.run.place(values[row]!, axis as 0 | 1 | 2) - this.middle[axis]!;
    }) as Place;
  }

  /** Stored lines as x and y of their points. */
  linesOf(columns: 'road' | 'outline'): [number, number][][] {
    const { run, middle } = this;
    const { min } = run.header.box;
    const [x, y] = [run.column(`${columns}.x`), run.column(`${columns}.y`)];
    return Array.from({ length: run.column(`${columns}.first`).length - 1 }, (_, line) => {
      const [from, to] = run.rows(columns, line);
      return Array.from({ length: to - from },
        (_, point) => [min[0] + x[from + point]! - middle[0], min[1] + y[from + point]! - middle[1]]);
    });
  }

  /** Orders that are loaded in a depot would cover it and each other, so they are shown at their customers. */
  private firstStopOf(task: number): Place {
    const { run, middle, size } = this;
    const from = this.placeOf('task', task);
    const reach = IN_DEPOT * Math.max(...size);
    const isInDepot = run.header.marks.some(({ kind, at }) => kind === 'depot'
      && Math.hypot(at[0] - middle[0] - from[0], at[1] - middle[1] - from[1]) <= reach);
    return isInDepot ? this.placeOf('task', task, 'to') : from;
  }

  private placeTasks(): Float32Array {
    const places = new Float32Array(3 * this.run.taskCount).fill(NaN);
    this.run.column('task.placed').forEach((isPlaced, task) => {
      if (isPlaced > 0) {
        places.set(this.placeOf('task', task), 3 * task);
      }
    });
    return places;
  }
}
