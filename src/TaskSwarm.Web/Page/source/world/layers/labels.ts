import { isThere } from './areas';
import { placeOf } from '../../run/marks';
import { NAME_HEIGHT, type Names, type Rgb } from '../batches';
import { BADGE_OFFSET } from '../glyphs';
import type { Looks } from '../looks';
import type { Piles } from './piles';
import { Status } from '../../run/playback';
import type { Place, Snapshot } from '../snapshot';
import { project, type Item, type Palette, type View } from '../view';

/** As many names as people still read. */
const MOST = 70;

/** Among more signs than this, a name no longer tells which one it belongs to. */
const CROWD = 50;

/** As many agents look for a place for their names in a frame: where thousands crowd, hardly any finds one. */
const TRIES_MOST = 400;

/** Side of the squares, in pixels, by which names find out what is covered. */
const CELL = 6;

/** Where a name may stand, in the order of trying: beside a sign, below it if a queue is beside it, at a corner. */
const BESIDE = [0, 1, 2, 3, 6, 7, 8, 9];
const BELOW = [2, 0, 3];
const INSIDE = [4, 5];
const OUTSIDE = [5, 4];

/** On roads, ordinary vehicles have names only if so few signs are on the pane. */
const FEW = 25;

/** In a group that is narrower, in pixels, the names of its agents would reach into the next group. */
const NARROW_GROUP = 160;

/** What it costs to cover a square: a name rather covers tasks than an agent, and never another name. */
const TASK = 1;
const SIGN = 100;
const NAME = 10_000;

/** The side of a task's sign on a map, and of the number at an agent, in pixels. */
const SMALL_SIGN = 8;

/** Pixels that the ring around a selected agent takes. */
const RING_GAP = 8;

type Named = Item | { kind: 'mark' | 'note'; index: number };

/** A text at a place of the world. */
export interface Note {
  text: string;
  at: Place;
}

/** What decides, beside the world itself, which names there are. */
interface Setting {
  looks: Looks;
  piles: Piles;
  /** What is shown of the selected task. */
  tasks: { notes: Note[]; carrier: number };
  hasRoads: boolean;
  hasQueues: boolean;
}

/**
 * The index of the cheapest place for a name; -1 if it is better left out.
 * @param keepsFirst whether it stays in the first place while a sign passes below it, so that it does not flicker
 */
export function chooseSide(costs: number[], isForced: boolean, keepsFirst: boolean): number {
  if (keepsFirst && costs[0]! <= 3 * SIGN) {
    return 0;
  }

  const least = Math.min(...costs);
  return least < (isForced ? NAME : SIGN) ? costs.indexOf(least) : -1;
}

/** Whether an agent of a graph is in a group with too little room for names: the group's name then stands for it. */
export function isInNarrowGroup({ run, positions, middle }: Snapshot, agent: number, view: View): boolean {
  const x = positions[3 * agent]! + middle[0];
  const y = positions[3 * agent + 1]! + middle[1];
  return run.space === 'graph' && run.header.areas.some(({ low, high }) =>
    low[0] < x && x < high[0] && low[1] < y && y < high[1]
    && (high[0] - low[0]) * view.scale * view.stretch < NARROW_GROUP);
}

/**
 * Names beside what they name, where there is room for them: first of what is selected or down, then those that were
 * there in the frame before, so that names do not flicker.
 */
export class Labels {
  private readonly marks: string[];
  private readonly markPositions: Float32Array;
  /** On which side of its sign each name stands. */
  private shown = new Map<string, number>();
  private covered = new Uint16Array(0);
  private columns = 0;
  /** How many names have looked for a place in this frame. */
  private tries = 0;
  private rows = 0;

  /** @param before the labels of the same run when it was shorter */
  constructor(
    private readonly world: Snapshot, private readonly setting: Setting, readonly names: Names, before: Labels | null) {
    const { marks, areas = [] } = world.run.header;
    this.shown = before?.shown ?? this.shown;
    this.marks = [...marks, ...areas].map(({ name }) => name);
    const places = [
      ...marks.map(({ at }) => at),
      ...areas.map(({ form, low, high, corners }) => [
        ...corners?.find(([, y]) => y === high[1]) ?? [form === 'box' ? low[0] : (low[0] + high[0]) / 2, high[1]],
        world.run.space === 'volume' ? high[2] : 0,
      ]),
    ];
    this.markPositions = Float32Array.from(
      places.flatMap((at) => at.map((value, axis) => value - world.middle[axis]!)));
  }

  /**
   * @param size of agents' signs in pixels
   * @param tagged agents that have their names already
   */
  update(view: View, palette: Palette, size: number, tagged: ReadonlySet<number>): void {
    const { world } = this;
    const { space, header: { agents, marks, areas } } = world.run;
    const before = this.shown;
    this.shown = new Map();
    this.names.clear();
    marks.forEach((mark, index) => mark.path && this.markPositions.set(
      placeOf(mark, world.time).map((value, axis) => value - world.middle[axis]!), 3 * index));
    const visible = this.coverSigns(view, size);
    // Names of a whole flock would be noise: the fewer agents are to be seen, the more have one.
    const most = Math.min(MOST, Math.max(MOST * MOST / Math.max(visible, 1), 12));
    const place = (item: Named, tint: Rgb, isForced = false) => {
      const isTagged = item.kind === 'agent' && tagged.has(item.index);
      if (!isTagged && (isForced || this.shown.size < most)) {
        this.place(item, view, size, tint, isForced, before.get(`${item.kind} ${item.index}`));
      }
    };
    const { looks, piles, tasks: { notes, carrier }, hasRoads } = this.setting;
    notes.forEach((_, index) => place({ kind: 'note', index }, palette.ink, true));
    if (view.selected !== null && notes.length === 0) {
      place(view.selected, palette.ink, true);
    }

    if (carrier >= 0) {
      place({ kind: 'agent', index: carrier }, palette.ink, true);
    }

    looks.prominent.forEach((index) => place({ kind: 'agent', index }, palette.prominent, this.shown.size < FEW));
    // In a large graph, only tasks at work have names.
    const isNamed = (task: number) => visible <= CROWD || world.taskStates[task] === 'started';
    const down = world.status.reduce((count, status) => count + (status === Status.Down ? 1 : 0), 0);
    this.tries = 0;
    for (let index = 0; index < agents.length && down > 0 && this.tries < TRIES_MOST; index++) {
      if (world.status[index] === Status.Down) {
        place({ kind: 'agent', index }, palette.bad, down <= most);
      }
    }

    this.marks.forEach((_, index) => {
      const area = areas[index - marks.length];
      const isPile = (piles.counts[index] ?? 0) > 0;
      if (area === undefined || isThere(area, view.time)) {
        place({ kind: 'mark', index }, isPile ? palette.ink : palette.faint, isPile && marks.length < most);
      }
    });
    // Names would hide the figure that a crowd or many lights draw, and the queues on roads.
    const piled = piles.counts.reduce((sum, count) => sum + count, 0);
    const isCrowd = space !== 'graph' && visible - piled > CROWD;
    if (isCrowd || (world.run.hasLights && agents.length > MOST) || (hasRoads && visible > FEW)) {
      this.names.send();
      return;
    }

    const isGrouped = (agent: number) => piles.has(agent)
      || (visible > FEW && areas.length <= MOST && isInNarrowGroup(world, agent, view));
    for (const key of before.keys()) {
      const [kind, index] = key.split(' ') as [Named['kind'], string];
      if ((kind === 'agent' && !isGrouped(Number(index))) || (kind === 'task' && isNamed(Number(index)))) {
        place({ kind, index: Number(index) }, kind === 'agent' ? palette.ink : palette.faint);
      }
    }

    this.tries = 0;
    for (let index = 0; index < agents.length && this.shown.size < most && this.tries < TRIES_MOST; index++) {
      // The name of a crossing would cover its signals.
      const isCrossing = hasRoads && !world.moves[index] && !world.run.isFleet;
      if (world.status[index] !== Status.Gone && !isGrouped(index) && !isCrossing) {
        place({ kind: 'agent', index }, palette.ink);
        if (agents.length <= FEW && space !== 'volume') {
          // A few agents have their names even if those cover a sign, but a formation must keep its shape.
          place({ kind: 'agent', index }, palette.ink, true);
        }
      }
    }

    for (const index of space === 'graph' ? world.placedTasks : []) {
      if (this.shown.size < most && isNamed(index)) {
        place({ kind: 'task', index }, palette.faint);
      }
    }

    this.names.send();
  }

  /** Marks where signs are that names should not cover; returns how many are on the pane. */
  private coverSigns(view: View, size: number): number {
    this.columns = Math.ceil(view.width / CELL);
    this.rows = Math.ceil(view.height / CELL);
    if (this.covered.length !== this.columns * this.rows) {
      this.covered = new Uint16Array(this.columns * this.rows);
    }

    this.covered.fill(0);
    view.texts.forEach((rectangle) => this.cover(...rectangle, NAME));
    let visible = 0;
    const cover = (places: Float32Array, index: number) => {
      const at = project(places, index, view);
      if (at !== null && at.x >= 0 && at.y >= 0 && at.x <= view.width && at.y <= view.height) {
        visible++;
        this.cover(at.x - 0.35 * size, at.y - 0.35 * size, 0.7 * size, 0.7 * size, SIGN);
      }
    };
    const { status, positions, placedTasks, taskPositions, run } = this.world;
    status.forEach((_, agent) => cover(positions, agent));
    if (run.space === 'graph') {
      placedTasks.forEach((task) => cover(taskPositions, task));
    } else if (visible <= MOST) {
      this.coverDetails(view, size);
    }

    return visible;
  }

  /** Marks the depots and tasks of a map, and the numbers at agents. */
  private coverDetails(view: View, size: number): void {
    const { world } = this;
    const cover = (places: Float32Array, index: number, cost: number, offset = 0) => {
      const at = project(places, index, view);
      if (at !== null) {
        this.cover(at.x + offset - SMALL_SIGN / 2, at.y - offset - SMALL_SIGN / 2, SMALL_SIGN, SMALL_SIGN, cost);
      }
    };
    world.run.header.marks.forEach(({ kind }, mark) => kind === 'depot' && cover(this.markPositions, mark, SIGN));
    world.held.forEach((held, agent) => held > 1 && cover(world.positions, agent, SIGN, BADGE_OFFSET * size));
    for (const task of world.placedTasks) {
      const state = world.taskStates[task];
      if (world.isLate(task) || (state !== 'future' && state !== 'done')) {
        cover(world.taskPositions, task, TASK);
      }
    }
  }

  private place(
    item: Named, view: View, size: number, tint: Rgb, isForced: boolean, previous: number | undefined): void {
    const { shown } = this;
    const key = `${item.kind} ${item.index}`;
    const text = this.textOf(item);
    const at = shown.has(key) || text === '' ? null : this.locate(item, view);
    if (at === null || at.x < 0 || at.y < 0 || at.x > view.width || at.y > view.height) {
      return;
    }

    this.tries++;

    const width = this.names.measure(text);
    const hasRing = item.kind === 'agent' && (item === view.selected || item.index === this.setting.tasks.carrier);
    const gap = 0.5 * (isForced ? Math.max(size, 22) : size) + (hasRing ? RING_GAP : 1);
    const corner = gap / Math.SQRT2;
    const below = at.y + corner - 4;
    const above = at.y - corner - NAME_HEIGHT + 4;
    const sides = [
      [at.x + gap, at.y - NAME_HEIGHT / 2], [at.x - gap - width, at.y - NAME_HEIGHT / 2],
      [at.x - width / 2, at.y + gap - 2], [at.x - width / 2, at.y - gap - NAME_HEIGHT + 2],
      [at.x + 3, at.y + 2], [at.x - 2, at.y - NAME_HEIGHT],
      [at.x + corner, below], [at.x - corner - width, below], [at.x - corner - width, above], [at.x + corner, above],
    ] as const;
    const tries = previous === undefined ? this.sidesOf(item) : [previous, ...this.sidesOf(item)];
    const costs = tries.map((side) => sides[side]!)
      .map(([left, top]) => this.coverAt(left + 2, top + 3, width - 4, NAME_HEIGHT - 6));
    const side = tries[chooseSide(costs, isForced, view.isPlaying && previous !== undefined)];
    if (side === undefined) {
      return;
    }

    const [left, top] = sides[side]!;
    this.cover(left, top + 2, width, NAME_HEIGHT - 4, NAME);
    this.names.add(text, left, top, tint, isForced ? 1 : 0.85);
    shown.set(key, side);
  }

  private textOf({ kind, index }: Named): string {
    const { header } = this.world.run;
    const pile = kind === 'mark' ? this.setting.piles.counts[index] ?? 0 : 0;
    return (kind === 'agent' ? header.agents[index] : kind === 'task' ? header.tasks[index]
      : kind === 'note' ? this.setting.tasks.notes[index]!.text
      : pile > 0 ? `${this.marks[index]}: ${pile}` : this.marks[index]) ?? '';
  }

  private locate({ kind, index }: Named, view: View): { x: number; y: number } | null {
    const { positions, taskPositions } = this.world;
    return kind === 'note' ? project(Float32Array.from(this.setting.tasks.notes[index]!.at), 0, view)
      : project(kind === 'agent' ? positions : kind === 'task' ? taskPositions : this.markPositions, index, view);
  }

  private sidesOf({ kind, index }: Named): number[] {
    const { header: { marks, areas }, space } = this.world.run;
    if (kind === 'mark' && marks[index]?.kind === 'exit') {
      // Away from the middle, where its road leads.
      const [x, y] = [0, 1].map((axis) => this.markPositions[3 * index + axis]! / this.world.size[axis]!);
      return [Math.abs(x!) > Math.abs(y!) ? x! > 0 ? 0 : 1 : y! > 0 ? 3 : 2, ...BESIDE];
    }

    const isBox = kind === 'mark' && space !== 'volume' && areas[index - marks.length]?.form === 'box';
    return isBox ? space === 'graph' ? INSIDE : OUTSIDE : this.setting.hasQueues ? BELOW : BESIDE;
  }

  private cover(left: number, top: number, width: number, height: number, value: number): void {
    const right = Math.min(Math.floor((left + width) / CELL), this.columns - 1);
    const bottom = Math.min(Math.floor((top + height) / CELL), this.rows - 1);
    for (let y = Math.max(Math.floor(top / CELL), 0); y <= bottom; y++) {
      for (let x = Math.max(Math.floor(left / CELL), 0); x <= right; x++) {
        this.covered[y * this.columns + x] = Math.max(this.covered[y * this.columns + x]!, value);
      }
    }
  }

  /** How much is covered already; places beyond the pane count as taken. */
  private coverAt(left: number, top: number, width: number, height: number): number {
    const [right, bottom] = [Math.floor((left + width) / CELL), Math.floor((top + height) / CELL)];
    if (left < 0 || top < 0 || right >= this.columns || bottom >= this.rows) {
      return NAME;
    }

    let sum = 0;
    for (let y = Math.floor(top / CELL); y <= bottom; y++) {
      for (let x = Math.floor(left / CELL); x <= right; x++) {
        sum += this.covered[y * this.columns + x]!;
      }
    }

    return sum;
  }
}
