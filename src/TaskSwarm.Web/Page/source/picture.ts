import { Scene, type Texture } from 'three';
import { Sprites, Strokes, type Names, type Rgb, type Surface } from './batches';
import { agentGlyph, badgeGlyph, countGlyph, Glyph } from './glyphs';
import { Ground } from './ground';
import { Labels } from './labels';
import { lastUpTo, NEVER, Status, type Playback } from './playback';
import { Pulses } from './pulses';
import { Snapshot, type Stage, type TaskState } from './snapshot';
import { project, readPalette, type Item, type View } from './view';

const TASK_GLYPHS: Record<TaskState, number> = {
  future: Glyph.dot, open: Glyph.taskOpen, awarded: Glyph.taskAwarded, started: Glyph.taskStarted,
  done: Glyph.taskDone, lost: Glyph.taskLost, cancelled: Glyph.taskCancelled,
};

/** How many seconds of real time a trail shows. */
const TRAIL_SECONDS = 2.5;

/** With more agents than this, each is a plain triangle without a trail. */
const CROWD = 2000;

/** With more agents than this, no stems show their heights. */
const STEMS_MOST = 400;

/** The rim of a light. */
const RIM: Rgb = [0, 0, 0];

/** Reach of the pointer in pixels. */
const REACH = 16;

/** What pictures are drawn with. */
interface Tools {
  surface: Surface;
  glyphs: { value: Texture };
  /** Distance at which signs have their size; 0 in a flat world. */
  depth: { value: number };
  names: Names;
}

/** The world of one run as sprites, strokes and names. */
export class Picture {
  readonly scene = new Scene();
  readonly world: Snapshot;
  private readonly ground: Ground;
  private readonly lines: Strokes;
  private readonly sprites: Sprites;
  private readonly flashes: Strokes;
  private readonly labels: Labels;
  private readonly pulses: Pulses;
  /** Which shape each agent has: that of its squad, or of its role if there is one squad. */
  private readonly shapes: Uint8Array;
  /** Agents in the order in which they are drawn. */
  private readonly order: Uint32Array;
  private readonly depths: Float32Array;
  private palette = readPalette();

  /** @param before the picture of the same run when it was shorter */
  constructor(readonly run: Playback, stage: Stage, { surface, glyphs, depth, names }: Tools, before: Picture | null) {
    this.world = new Snapshot(run, stage);
    const count = this.world.status.length;
    this.shapes = shapesOf(run, count);
    this.order = Uint32Array.from({ length: count }, (_, agent) => agent);
    this.depths = new Float32Array(count);
    this.ground = new Ground(this.world, surface, this.scene);
    this.lines = new Strokes(surface);
    this.sprites = new Sprites(surface, glyphs, depth);
    this.flashes = new Strokes(surface);
    this.labels = new Labels(this.world, names, before?.labels ?? null);
    this.pulses = new Pulses(run, before?.pulses ?? null);
    [this.ground.strokes, this.lines, this.flashes, this.sprites, names].forEach(({ object }, order) => {
      object.renderOrder = order;
      this.scene.add(object);
    });
  }

  /** Whether something still moves although simulated time stands. */
  get isAnimating(): boolean {
    return this.pulses.isAnimating;
  }

  /** Frees what the graphics card holds. */
  dispose(): void {
    this.ground.dispose();
    [this.lines, this.flashes, this.sprites].forEach(({ object }) => object.geometry.dispose());
  }

  readTheme(): void {
    this.palette = readPalette();
    this.ground.reset();
  }

  /** Prepares everything after `world` has moved to the moment; the renderer then draws `scene`. */
  update(view: View): void {
    const { lines, sprites, flashes, palette } = this;
    const time = Math.min(view.time, this.run.header.end);
    this.ground.update(view, palette);
    lines.clear();
    sprites.clear();
    flashes.clear();
    const size = this.sizeFor(view, this.isGraph ? 40 : 22);
    if (this.isGraph && this.world.placedTasks.length > 0) {
      // Agents sit on top of the task that they work on, so that both are to be seen.
      this.world.lift(0.7 * size / view.scale);
    }

    this.drawLinks();
    this.drawTrails(view, time);
    this.drawHoldings(view);
    this.drawMarks();
    this.drawTasks(view, time);
    this.drawAgents(view, size);
    this.pulses.update(view, time);
    this.pulses.draw(flashes, sprites, this.world.positions, view.now, palette);
    lines.send();
    sprites.send();
    flashes.send();
    this.labels.update(view, palette, size);
  }

  /** Where an item is on the pane, in pixels; null if it has no place or is behind the camera. */
  locate(item: Item, view: View): { x: number; y: number } | null {
    return project(item.kind === 'agent' ? this.world.positions : this.world.taskPositions, item.index, view);
  }

  /** The agent or task nearest to a pixel, within reach of a pointer. */
  pick(x: number, y: number, view: View): Item | null {
    let best: Item | null = null;
    let nearest = REACH;
    const look = (kind: Item['kind'], indices: Iterable<number>, handicap: number) => {
      for (const index of indices) {
        const at = this.locate({ kind, index }, view);
        const distance = at === null ? Infinity : Math.hypot(at.x - x, at.y - y) + handicap;
        if (distance < nearest) {
          nearest = distance;
          best = { kind, index };
        }
      }
    };
    look('agent', this.order, 0);
    look('task', this.world.placedTasks, 2);
    return best;
  }

  private get isGraph(): boolean {
    return this.run.space === 'graph';
  }

  /** Size of signs that leaves room between them when all are on the pane, and grows with the zoom. */
  private sizeFor(view: View, most: number): number {
    const { world } = this;
    const [w, h] = world.size;
    const count = world.status.length + (this.isGraph ? world.placedTasks.length : 0);
    const area = Math.max(w, 1e-9) * Math.max(h, 1e-9) * view.scale ** 2 * view.stretch;
    return Math.min(Math.max(0.4 * Math.sqrt(area / Math.max(count, 1)), count > CROWD ? 5.5 : 9), most);
  }

  private drawLinks(): void {
    const from = this.run.column<Int32Array>('link.from');
    const to = this.run.column<Int32Array>('link.to');
    const { positions: p, status } = this.world;
    const { bad, line } = this.palette;
    const opacity = from.length > 1000 ? 0.3 : 0.8;
    for (let link = 0; link < from.length; link++) {
      const [a, b] = [3 * from[link]!, 3 * to[link]!];
      const isCut = status[from[link]!]! >= Status.Down || status[to[link]!]! >= Status.Down;
      this.lines.add(p[a]!, p[a + 1]!, p[a + 2]!, p[b]!, p[b + 1]!, p[b + 2]!,
        isCut ? bad : line, 1.3, isCut ? 0.5 : opacity, isCut ? 0.5 : opacity, isCut ? 6 : 0);
    }
  }

  private drawTrails(view: View, time: number): void {
    const { world, palette } = this;
    const length = Math.min(TRAIL_SECONDS * view.speed, this.run.header.planned / 8);
    for (let agent = 0; agent < world.status.length && world.status.length <= CROWD; agent++) {
      if (world.moves[agent] && world.status[agent]! < Status.Gone) {
        this.drawPast(agent, time - length, time, this.tintOf(agent), 1.6, 0, this.run.hasLights ? 0.25 : 0.55);
      }
    }

    const { selected } = view;
    if (selected?.kind === 'agent' && world.moves[selected.index]) {
      this.drawPast(selected.index, 0, time, palette.busy, 2, 0.9, 0.9);
      this.drawFuture(selected.index, time, palette.busy);
    }
  }

  /** An agent's way from a time to where it is now, with an opacity at each end. */
  private drawPast(
    agent: number, since: number, time: number, tint: Rgb, width: number, first: number, last: number): void {
    const { run, world } = this;
    const [from, to] = run.rows('path', agent);
    const times = run.column<Uint32Array>('path.time');
    const start = Math.max(since / run.header.tick, times[from]!);
    const end = time / run.header.tick;
    const fade = (tick: number) => first + (last - first) * (tick - start) / Math.max(end - start, 1);
    let tick = end;
    let [x, y, z] = world.positions.subarray(3 * agent, 3 * agent + 3) as unknown as [number, number, number];
    for (let row = lastUpTo(times, from, to, end); row >= from && tick > start; row--) {
      const next = world.placeOf('path', row);
      // The first piece may begin before the trail.
      const part = times[row]! < start ? (tick - start) / (tick - times[row]!) : 1;
      const [nx, ny, nz] = [x + part * (next[0] - x), y + part * (next[1] - y), z + part * (next[2] - z)];
      const nextTick = Math.max(times[row]!, start);
      this.lines.add(x, y, z, nx, ny, nz, tint, width, fade(tick), fade(nextTick));
      [x, y, z, tick] = [nx, ny, nz, nextTick];
    }
  }

  private drawFuture(agent: number, time: number, tint: Rgb): void {
    const [from, to] = this.run.rows('path', agent);
    const times = this.run.column<Uint32Array>('path.time');
    let [x, y, z] = this.world.positions.subarray(3 * agent, 3 * agent + 3) as unknown as [number, number, number];
    for (let row = lastUpTo(times, from, to, time / this.run.header.tick) + 1; row < to; row++) {
      const next = this.world.placeOf('path', row);
      this.lines.add(x, y, z, ...next, tint, 1.2, 0.5, 0.5, 8);
      [x, y, z] = next;
    }
  }

  /** Lines from the selected agent to the tasks that it has, or from the selected task to who has it. */
  private drawHoldings({ selected }: View): void {
    const { taskAgents, taskPositions: places, positions: p, taskStates, placedTasks } = this.world;
    if (selected === null) {
      return;
    }

    for (const task of placedTasks) {
      const agent = taskAgents[task]!;
      const isSelected = selected.kind === 'task' ? selected.index === task : selected.index === agent;
      if (isSelected && agent >= 0 && (taskStates[task] === 'awarded' || taskStates[task] === 'started')
        && !Number.isNaN(p[3 * agent])) {
        this.lines.add(p[3 * agent]!, p[3 * agent + 1]!, p[3 * agent + 2]!,
          places[3 * task]!, places[3 * task + 1]!, places[3 * task + 2]!, this.palette.warn, 1.5, 0.8, 0.8, 5);
      }
    }
  }

  private drawMarks(): void {
    const { middle } = this.world;
    for (const { at, kind, radius } of this.run.header.marks) {
      if (radius === 0) {
        this.sprites.add(at[0] - middle[0], at[1] - middle[1], at[2] - middle[2],
          kind === 'depot' ? Glyph.place : Glyph.point, kind === 'depot' ? 20 : 14, this.palette.faint);
      }
    }
  }

  private drawTasks(view: View, time: number): void {
    const { good, faint, warn, bad, busy } = this.palette;
    const { taskPositions: places, taskStates, placedTasks } = this.world;
    const due = this.run.column<Uint32Array>('task.due');
    const tick = time / this.run.header.tick;
    const size = this.isGraph ? this.sizeFor(view, 22) : 13;
    for (const task of placedTasks) {
      const state = taskStates[task]!;
      const at = 3 * task;
      // Among lights, the signs of tasks would blur the figure.
      if ((state === 'future' && !this.isGraph) || (this.run.hasLights && state !== 'lost')) {
        continue;
      }

      const isOver = state === 'done' || state === 'cancelled';
      const isLate = !isOver && state !== 'future' && due.length > 0 && due[task] !== NEVER && tick > due[task]!;
      const tint = state === 'lost' || isLate ? bad : state === 'open' ? warn : state === 'done' ? good
        : state === 'future' || state === 'cancelled' ? faint : busy;
      // On a map, what is over only shows where work was; in a graph every task counts.
      const isSmall = state === 'future' || (isOver && !this.isGraph);
      this.sprites.add(places[at]!, places[at + 1]!, places[at + 2]!, TASK_GLYPHS[state],
        isSmall ? 0.65 * size : size, tint, isSmall ? 0.5 : 1);
    }

    const at = view.selected?.kind === 'task' ? 3 * view.selected.index : NaN;
    if (!Number.isNaN(places[at] ?? NaN)) {
      this.sprites.add(places[at]!, places[at + 1]!, places[at + 2]!, Glyph.halo, 2 * size, this.palette.ink);
    }
  }

  private tintOf(agent: number): Rgb {
    const status = this.world.status[agent]!;
    const { bad, busy, faint, squads } = this.palette;
    const light = this.world.lights[agent];
    return status === Status.Down ? bad : status === Status.Gone || light === 0 ? faint
      : light !== undefined ? [(light >> 16) / 255, ((light >> 8) & 255) / 255, (light & 255) / 255]
      : !this.world.isWork ? squads[this.shapes[agent]! % squads.length]!
      : status === Status.Busy ? busy : faint;
  }

  private drawAgents(view: View, size: number): void {
    const { sprites, palette } = this;
    const p = this.world.positions;
    if (this.run.space === 'volume') {
      this.sortByDepth(view);
      this.drawHeights(size);
    }

    for (const agent of this.order) {
      if (!Number.isNaN(p[3 * agent])) {
        this.drawAgent(agent, size);
      }
    }

    const chosen: [Item | null, number][] = [[view.hovered, 0.5], [view.selected, 1]];
    for (const [item, opacity] of chosen) {
      if (item?.kind === 'agent') {
        const at = 3 * item.index;
        sprites.add(p[at]!, p[at + 1]!, p[at + 2]!, Glyph.halo, 1.4 * size + 22, palette.ink, opacity);
      }
    }
  }

  private drawAgent(agent: number, size: number): void {
    const { sprites, palette } = this;
    const { positions: p, status: states, isWork, moves, directions } = this.world;
    const at = 3 * agent;
    const status = states[agent]!;
    if (status >= Status.Down) {
      const isWreck = status === Status.Down;
      sprites.add(p[at]!, p[at + 1]!, p[at + 2]!, isWreck ? Glyph.down : Glyph.dot,
        isWreck ? Math.max(1.15 * size, 16) : 0.5 * size, this.tintOf(agent), isWreck ? 1 : 0.4);
      return;
    }

    if (this.run.hasLights) {
      this.drawLight(agent, size);
      return;
    }

    const isFilled = status === Status.Busy || !isWork;
    const glyph = states.length > CROWD ? Glyph.plain : agentGlyph(this.shapes[agent]!, moves[agent]!, isFilled);
    sprites.add(p[at]!, p[at + 1]!, p[at + 2]!, glyph, size, this.tintOf(agent), 1, 0, 0,
      moves[agent] ? directions : undefined, at);
    const held = this.world.held[agent]!;
    if (held > 0 && size >= 26 && !moves[agent]) {
      const tint = isFilled ? palette.paper : palette.ink;
      // There is more room in the lower part of a triangle.
      const down = this.shapes[agent]! % 5 === 3 ? -0.11 * size : 0;
      sprites.add(p[at]!, p[at + 1]!, p[at + 2]!, countGlyph(held), 0.62 * size, tint, 1, 0, down);
    } else if (held > 1 && size > 17) {
      sprites.add(p[at]!, p[at + 1]!, p[at + 2]!, badgeGlyph(held), 16, palette.ink, 1, 0.45 * size, 0.45 * size);
    }
  }

  /** A light with its glow, and a rim that shows a white one on white paper; a dark one is small and grey. */
  private drawLight(agent: number, size: number): void {
    const { positions: p, lights } = this.world;
    const [x, y, z] = [p[3 * agent]!, p[3 * agent + 1]!, p[3 * agent + 2]!];
    const tint = this.tintOf(agent);
    if (lights[agent] !== 0) {
      this.sprites.add(x, y, z, Glyph.shadow, 2.2 * size, tint, 0.7);
      this.sprites.add(x, y, z, Glyph.dot, size + 2, RIM, 0.6);
    }

    this.sprites.add(x, y, z, Glyph.dot, lights[agent] === 0 ? 0.6 * size : size, tint);
  }

  /** Far agents first, so that near ones cover them. */
  private sortByDepth(view: View): void {
    const m = view.matrix.elements;
    const p = this.world.positions;
    const { depths } = this;
    for (let agent = 0; agent < depths.length; agent++) {
      depths[agent] = m[3]! * p[3 * agent]! + m[7]! * p[3 * agent + 1]! + m[11]! * p[3 * agent + 2]!;
    }

    this.order.sort((a, b) => depths[b]! - depths[a]!);
  }

  /** A shadow on the ground below each agent, and a stem between both if there are few. */
  private drawHeights(size: number): void {
    const { positions: p, status } = this.world;
    const { ink, faint } = this.palette;
    for (let agent = 0; agent < status.length; agent++) {
      const at = 3 * agent;
      if (status[agent]! < Status.Gone && !Number.isNaN(p[at])) {
        this.sprites.add(p[at]!, p[at + 1]!, 0, Glyph.shadow, 0.6 * size, ink, 0.3);
        if (status.length <= STEMS_MOST && !this.run.hasLights) {
          this.lines.add(p[at]!, p[at + 1]!, 0, p[at]!, p[at + 1]!, p[at + 2]!, faint, 1, 0.1, 0.35);
        }
      }
    }
  }
}

/** Numbers the shapes of agents by squad, or by the part of their names before the number: `van` of `van-2`. */
function shapesOf(run: Playback, count: number): Uint8Array {
  const squads = run.column('squad');
  if (run.header.squads.length > 1 || run.header.agents.length === 0) {
    return Uint8Array.from({ length: count }, (_, agent) => squads[agent] ?? 0);
  }

  const roles = new Map<string, number>();
  const shapes = run.header.agents.map((name) => {
    const role = name.replace(/[-_ ]?\d+$/, '');
    roles.set(role, roles.get(role) ?? roles.size);
    return roles.get(role)!;
  });
  // Names that nearly all differ say nothing about roles.
  return roles.size > Math.min(count / 2, 8) ? new Uint8Array(count) : Uint8Array.from(shapes);
}
