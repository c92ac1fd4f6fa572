/**
 * A run as the page plays it: one binary file with a JSON header and typed columns, written by `PlaybackWriter`
 * (TaskSwarm.Reports). Times in columns are ticks of `header.tick` seconds; NEVER stands for no time. Rows that belong
 * to an agent or a task are consecutive: those of number i are `first[i]` up to, but not including, `first[i + 1]`.
 */

import type { Clock } from '../common/clock';
import type { Failure } from './failures';
import type { Mechanics } from './mechanics';
import type { Placement } from './nodes';

/** The tick that means "never". */
export const NEVER = 0xffffffff;

const MAGIC = 0x42505354; // "TSPB", little endian
const VERSION = 1;

export type Column = Uint8Array | Uint16Array | Uint32Array | Int32Array | Float32Array | Float64Array;

const TYPES = {
  u8: Uint8Array, u16: Uint16Array, u32: Uint32Array, i32: Int32Array, f32: Float32Array, f64: Float64Array,
};

/** A figure that tells at a glance how a run is going: a step function of time. */
export interface Figure {
  /** What follows the number: `late orders`. */
  label: string;
  role: 'measure' | 'done' | 'late' | 'faults';
  unit: string;
  /** Its two columns. */
  times: string;
  values: string;
  better: 'lower' | 'higher' | null;
  /** All tasks, for the figure of those that are done. */
  total: number | null;
  /** A measure as the run's summary writes it; null while the run goes on. */
  final?: string | null;
}

export interface Metric {
  /** Its key. */
  name: string;
  label: string;
  unit: string;
  column: string;
  /** The key as it is declared, with a star in place of `part`. */
  template: string;
  /** What it measures, such as an agent; empty for the whole run. */
  part: string;
  /** The heading under which it is listed, such as `tasks`. */
  group: string;
}

export type MessageRole = 'call' | 'refusal' | 'award' | 'rejection';

export interface Header {
  run: {
    id: string;
    name: string;
    /** What the scenario is about; empty if it does not say. */
    description: string;
    kind: string;
    strategy: string;
    seed: string;
    state: 'running' | 'completed' | 'failed' | 'interrupted';
    /** Why it ended; empty while it runs. */
    endReason: string;
    /** What a task of this kind is called, such as `order`. */
    noun: string;
    /** What it did not achieve, such as `17 of 45 tasks not done`; empty if it did everything, or still runs. */
    shortfall: string;
    /** The first findings of the audit, a sentence each; `shortfall` counts them all. */
    findings: string[];
    /** Why tasks are not done, the most frequent reason first. */
    undone: { reason: string; count: number }[];
    /** The command that repeats the run. */
    reproduce: string;
    fork: { parent: string; at: number; changes: { path: string; before: string | null; after: string | null }[] } | null;
  };
  /** Seconds in one tick. */
  tick: number;
  /** Simulated seconds before which nothing moves, in a run that begins at night; otherwise 0. */
  begin: number;
  /** Simulated seconds so far. */
  end: number;
  /** Simulated seconds at which the scenario ends at the latest. */
  planned: number;
  /** The local time; absent if the scenario has no clock times. */
  clock?: Clock;
  space: 'map' | 'volume' | 'graph';
  /** Corners of the world: u16 coordinates go from 0 at `min` to 65535 at `max`. */
  box: { min: [number, number, number]; max: [number, number, number] };
  /** A mark that moves has a path: seconds, x, y and z of each point. */
  marks: {
    name: string; kind: string; at: [number, number, number]; radius: number; path?: [number, number, number, number][];
  }[];
  /** Obstacles, and areas with a name, such as a group of machines; `low` and `high` are corners of their box. */
  areas: {
    name: string;
    form: 'box' | 'cylinder' | 'sphere' | 'polygon';
    /** x and y of each corner of a polygon, whose walls stand upright. */
    corners?: [number, number][] | null;
    low: [number, number, number];
    high: [number, number, number];
    isObstacle: boolean;
    /** From and until when it is there, in seconds; null for always. */
    during?: [number, number] | null;
    /** Whether its outline is a wall. */
    isWalled?: boolean;
  }[];
  /** What makes the world look like its subject, beside the columns `road`, `speed`, `signal` and `outline`. */
  scenery?: {
    /** Sorts of agents, by the column `role`; the first is the ordinary one. */
    roles: { name: string; isProminent: boolean }[];
    /** Whether each agent has a colour of its own. */
    coloursAgents: boolean;
    /** Words for where a task begins and where it ends. */
    taskEnds: [string, string];
    /** Corners of the picture below a map, whose file is the column `picture`. */
    picture: Header['box'] | null;
    /** Whose map it is. */
    credit?: string | null;
  };
  /** Number of agents; `agents` has their names, or is empty if there are too many to show singly. */
  agentCount: number;
  agents: string[];
  /** The squad's number for each agent is the column `squad`. */
  squads: string[];
  /** Names of tasks by the numbers that columns use. */
  tasks: string[];
  /** Words for the numbers in the columns `change.kind`, `bar.kind`, `moment.kind` and `message.kind`. */
  changeKinds: string[];
  barKinds: string[];
  momentKinds: string[];
  messageKinds: string[];
  /** The role of each of `messageKinds` in the contract net, if it has one. */
  messageRoles: (MessageRole | null)[];
  /** Texts of moments, by `moment.text` and `moment.brief`. */
  texts: string[];
  /** Messages of the run; the columns hold at most a part of them. */
  messageTotal: number;
  metrics: Metric[];
  figures: Figure[];
  mechanics?: Mechanics | null;
  failures?: Failure[];
  /** In order of time; empty unless the run has ended on a cluster. */
  placements?: Placement[];
  /** Grids that show how many agents are where, if they are too many to show singly. */
  density: { width: number; height: number; most: number } | null;
  columns: Record<string, { type: keyof typeof TYPES; offset: number; length: number }>;
}

/** Whether an agent works, waits, is down or is not there; the values of the column `status.value`. */
export enum Status {
  Idle = 0,
  Busy = 1,
  Down = 2,
  Gone = 3,
  Transferring = 4,
  Loading = 5,
  /** As for parts, or in a queue. */
  Waiting = 6,
}

/** What has become of a message; the values of the column `message.fate`. */
export enum Fate {
  Received = 0,
  Lost = 1,
  OnItsWay = 2,
}

/** Whether an agent with a status is neither down nor gone. */
export function isUpIn(status: Status): boolean {
  return status !== Status.Down && status !== Status.Gone;
}

/** Whether an agent with a status is up and not idle. */
export function isOccupiedIn(status: Status): boolean {
  return status !== Status.Idle && isUpIn(status);
}

/** The file is damaged or of another version. */
export class PlaybackError extends Error {}

/** A decoded run. Times are in simulated seconds. */
export class Playback {
  private readonly pathHints: Uint32Array;
  private readonly statusHints: Uint32Array;
  private readonly hasAbsences: boolean;

  private constructor(readonly header: Header, private readonly columns: Map<string, Column>) {
    this.pathHints = new Uint32Array(header.agentCount);
    this.statusHints = new Uint32Array(header.agentCount);
    this.hasAbsences = columns.has('absent.first');
  }

  /** @throws PlaybackError */
  static decode(buffer: ArrayBuffer): Playback {
    const view = new DataView(buffer);
    if (buffer.byteLength < 12 || view.getUint32(0, true) !== MAGIC) {
      throw new PlaybackError('This is not a recorded run.');
    }

    const version = view.getUint32(4, true);
    if (version !== VERSION) {
      throw new PlaybackError(`The run is in format ${version}; this page reads format ${VERSION}. Reload the page.`);
    }

    const length = view.getUint32(8, true);
    if (12 + length > buffer.byteLength) {
      throw new PlaybackError('The run is cut off in its header.');
    }

    let header: Header;
    try {
      header = JSON.parse(new TextDecoder().decode(new Uint8Array(buffer, 12, length))) as Header;
    } catch {
      throw new PlaybackError('The run has a damaged header.');
    }

    const columns = new Map<string, Column>();
    for (const [name, { type, offset, length: count }] of Object.entries(header.columns)) {
      const Type = TYPES[type];
      if (Type === undefined || offset % Type.BYTES_PER_ELEMENT !== 0
        || offset + count * Type.BYTES_PER_ELEMENT > buffer.byteLength) {
        throw new PlaybackError(`The run is cut off: its column ${name} is not complete.`);
      }

      columns.set(name, new Type(buffer, offset, count));
    }

    return new Playback(header, columns);
  }

  /** Decodes gzip in base64, as reports and thumbnails hold it. */
  static async unpack(text: string): Promise<Playback> {
    const packed = Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
    const unpacked = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
    return Playback.decode(await new Response(unpacked).arrayBuffer());
  }

  /** A column by name; an empty one if the run has none. */
  column<T extends Column = Column>(name: string): T {
    return (this.columns.get(name) ?? new Uint32Array(0)) as T;
  }

  get agentCount(): number {
    return this.header.agentCount;
  }

  get taskCount(): number {
    return this.header.tasks.length;
  }

  /** The seconds of a tick; Infinity for NEVER. */
  seconds(tick: number): number {
    return tick === NEVER ? Infinity : tick * this.header.tick;
  }

  ticks(seconds: number): number {
    return Math.min(Math.max(Math.floor(seconds / this.header.tick), 0), NEVER - 1);
  }

  /** The rows of an agent or a task in columns that start with `name`. */
  rows(name: string, owner: number): [from: number, to: number] {
    const first = this.column<Uint32Array>(`${name}.first`);
    return first.length === 0 ? [0, 0] : [first[owner]!, first[owner + 1]!];
  }

  /** Size of the world along each axis. */
  get size(): [number, number, number] {
    const { min, max } = this.header.box;
    return [max[0] - min[0], max[1] - min[1], max[2] - min[2]];
  }

  /** How the run is drawn: a volume in which hardly anything rises or sinks is clearer as a map. */
  get space(): Header['space'] {
    const [width, depth, height] = this.size;
    const { space } = this.header;
    return space === 'volume' && height < 0.01 * Math.max(width, depth) ? 'map' : space;
  }

  /** World coordinate of a stored one. */
  place(stored: number, axis: 0 | 1 | 2): number {
    const { min, max } = this.header.box;
    return min[axis] + (stored / 65535) * (max[axis] - min[axis]);
  }

  /**
   * Writes the position of every agent at a time as x, y, z; NaN for an agent without one. Positions between two rows
   * are interpolated; times that move on a little at each call are found at once. `directions`, if given, gets where
   * each agent is heading, as a vector of any length; an agent that stands, the one in which it came.
   */
  positionsAt(time: number, target: Float32Array, directions?: Float32Array): void {
    const first = this.column<Uint32Array>('path.first');
    const times = this.column<Uint32Array>('path.time');
    const axes = [this.column('path.x'), this.column('path.y'), this.column('path.z')];
    const tick = time / this.header.tick;
    for (let agent = 0; agent < this.agentCount; agent++) {
      const from = first[agent] ?? 0;
      const to = first[agent + 1] ?? 0;
      if (from === to) {
        target.fill(NaN, 3 * agent, 3 * agent + 3);
        continue;
      }

      const row = this.rowAt(times, from, to, tick, this.pathHints, agent);
      const next = Math.min(row + 1, to - 1);
      const span = times[next]! - times[row]!;
      const part = span > 0 ? Math.min(Math.max((tick - times[row]!) / span, 0), 1) : 0;
      for (let axis = 0; axis < 3; axis++) {
        const values = axes[axis]!;
        const here = values.length === 0 ? 0 : values[row]! + part * (values[next]! - values[row]!);
        target[3 * agent + axis] = values.length === 0 ? 0 : this.place(here, axis as 0 | 1 | 2);
      }

      if (directions !== undefined) {
        const isSet = this.headingAt(row, next, axes, directions, 3 * agent)
          || (row > from && this.headingAt(row - 1, row, axes, directions, 3 * agent));
        if (!isSet && next + 1 < to) {
          this.headingAt(next, next + 1, axes, directions, 3 * agent);
        }
      }
    }
  }

  /** Returns whether the two rows are at different places; only then is there a direction. */
  private headingAt(row: number, next: number, axes: Column[], directions: Float32Array, at: number): boolean {
    const moves = axes.some((values) => values.length > 0 && values[row] !== values[next]);
    for (let axis = 0; axis < 3 && moves; axis++) {
      const values = axes[axis]!;
      directions[at + axis] = values.length === 0 ? 0
        : this.place(values[next]!, axis as 0 | 1 | 2) - this.place(values[row]!, axis as 0 | 1 | 2);
    }

    return moves;
  }

  /** Writes the status of every agent at a time, and how many tasks each holds. */
  statusesAt(time: number, status: Uint8Array, held: Uint16Array): void {
    const first = this.column<Uint32Array>('status.first');
    const times = this.column<Uint32Array>('status.time');
    const values = this.column('status.value');
    const loads = this.column('status.held');
    const tick = time / this.header.tick;
    for (let agent = 0; agent < status.length; agent++) {
      const from = first[agent] ?? 0;
      const to = first[agent + 1] ?? 0;
      const isKnown = from < to && times[from]! <= tick;
      const row = isKnown ? this.rowAt(times, from, to, tick, this.statusHints, agent) : 0;
      status[agent] = this.isAbsent(agent, time) ? Status.Gone : isKnown ? values[row]! : Status.Idle;
      held[agent] = isKnown ? loads[row] ?? 0 : 0;
    }
  }

  /** An agent's status and the number of tasks that it holds. */
  statusAt(agent: number, time: number): { status: Status; held: number } {
    const [from, to] = this.rows('status', agent);
    const times = this.column<Uint32Array>('status.time');
    const isAbsent = this.isAbsent(agent, time);
    if (isAbsent || from === to || times[from]! > time / this.header.tick) {
      return { status: isAbsent ? Status.Gone : Status.Idle, held: 0 };
    }

    const row = this.rowAt(times, from, to, time / this.header.tick, this.statusHints, agent);
    return { status: this.column('status.value')[row]! as Status, held: this.column('status.held')[row] ?? 0 };
  }

  /** Whether an agent is not yet or no longer there, as a vehicle before and after its trip. */
  isAbsent(agent: number, time: number): boolean {
    return this.hasAbsences && this.valueAt('absent', agent, time) === 1;
  }

  /** Whether an agent only directs others, as a dispatcher does. It is never idle, and not one of those that work. */
  coordinates(agent: number): boolean {
    return this.columns.get('coordinates')?.[agent] === 1;
  }

  /** Whether an agent is a part of the simulated world, such as the queues at docks. No view shows it. */
  isEnvironment(agent: number): boolean {
    return this.columns.get('environment')?.[agent] === 1;
  }

  /** What has become of the message in a row. */
  fateOf(row: number): Fate {
    const fate = this.columns.get('message.fate')?.[row];
    return fate ?? (this.column('message.received')[row] === NEVER ? Fate.Lost : Fate.Received);
  }

  /** The last value of an agent, a road or a lane up to a time; 0 before the first. */
  valueAt(name: string, owner: number, time: number, values = 'value'): number {
    const [from, to] = this.rows(name, owner);
    const row = lastUpTo(this.column(`${name}.time`), from, to, time / this.header.tick);
    return row < from ? 0 : this.column(`${name}.${values}`)[row]!;
  }

  /** Whether its agents are vehicles that share a colour with their orders and routes. */
  get isFleet(): boolean {
    return this.header.scenery?.coloursAgents === true;
  }

  /** Whether any agent has a light. */
  get hasLights(): boolean {
    return this.columns.has('light.first');
  }

  /** The colour of an agent's light as 0xRRGGBB; 0 while it is dark. */
  lightAt(agent: number, time: number): number {
    return this.valueAt('light', agent, time, 'rgb');
  }

  /** The last change of a task up to a time: its kind's word and the agent concerned, or null before the first. */
  taskAt(task: number, time: number): { kind: string; agent: number; since: number } | null {
    const [from, to] = this.rows('change', task);
    const times = this.column<Uint32Array>('change.time');
    const row = lastUpTo(times, from, to, time / this.header.tick);
    return row < from ? null : {
      kind: this.header.changeKinds[this.column('change.kind')[row]!]!,
      agent: this.column('change.agent')[row]!,
      since: this.seconds(times[row]!),
    };
  }

  /** The last row at or before a tick, or the first one; starts from the row found before. */
  private rowAt(
    times: Uint32Array, from: number, to: number, tick: number, hints: Uint32Array, owner: number): number {
    let row = Math.min(Math.max(hints[owner]!, from), to - 1);
    if (times[row]! > tick || (row + 8 < to && times[row + 8]! <= tick)) {
      row = Math.max(lastUpTo(times, from, to, tick), from);
    } else {
      while (row + 1 < to && times[row + 1]! <= tick) {
        row++;
      }
    }

    hints[owner] = row;
    return row;
  }
}

/** The last index from `from` up to `to` (exclusive) whose value is at most `value`; `from - 1` if there is none. */
export function lastUpTo(values: ArrayLike<number>, from: number, to: number, value: number): number {
  let low = from;
  let high = to;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (values[middle]! <= value) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }

  return low - 1;
}
