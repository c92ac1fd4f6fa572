import { Scene, type Texture } from 'three';
import { Sprites, Strokes, type Names, type Rgb, type Surface } from './batches';
import { agentGlyph, BADGE_OFFSET, badgeGlyph, countGlyph, Glyph } from './glyphs';
import { Ground } from './layers/ground';
import { Labels } from './layers/labels';
import { Looks } from './looks';
import { Piles } from './layers/piles';
import { isOccupiedIn, isUpIn, Status, type Playback } from '../run/playback';
import { Pulses } from './layers/pulses';
import { placeOf } from '../run/marks';
import { Queues } from './layers/queues';
import { Roads } from './layers/roads';
import { drawNextLegs, drawWholeRoute, showsLegs } from './layers/routes';
import { Snapshot, type Stage } from './snapshot';
import { TaskSigns } from './layers/tasks';
import { project, readPalette, type Item, type View } from './view';
import { drawRoute, drawWay } from './layers/ways';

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
  /** Null for a picture that is too small for names. */
  names: Names | null;
}

/** The world of one run as sprites, strokes and names. */
export class Picture {
  readonly scene = new Scene();
  readonly world: Snapshot;
  readonly looks: Looks;
  private readonly ground: Ground;
  private readonly lines: Strokes;
  private readonly sprites: Sprites;
  private readonly flashes: Strokes;
  private readonly labels: Labels | null;
  private readonly pulses: Pulses;
  private readonly piles: Piles;
  private readonly tasks: TaskSigns;
  private readonly roads: Roads | null;
  private readonly queues: Queues | null;
  /** Agents in the order in which they are drawn. */
  private readonly order: Uint32Array;
  private readonly depths: Float32Array;
  private signSize = 0;
  palette = readPalette();

  /** @param before the picture of the same run when it was shorter */
  constructor(readonly run: Playback, stage: Stage, { surface, glyphs, depth, names }: Tools, before: Picture | null) {
    this.world = new Snapshot(run, stage);
    const count = this.world.status.length;
    this.looks = new Looks(this.world);
    this.piles = new Piles(this.world);
    this.roads = run.column('road.x').length > 0 ? new Roads(this.world) : null;
    this.queues = Queues.suit(this.world) ? new Queues(this.world) : null;
    this.order = Uint32Array.from({ length: count }, (_, agent) => agent);
    this.depths = new Float32Array(count);
    this.ground = new Ground(this.world, surface, this.scene, before?.ground ?? null);
    this.lines = new Strokes(surface);
    this.sprites = new Sprites(surface, glyphs, depth);
    this.flashes = new Strokes(surface);
    this.tasks = new TaskSigns(this.world, this.looks, this.sprites, this.lines);
    const { looks, piles, tasks } = this;
    const setting = { looks, piles, tasks, hasRoads: this.roads !== null, hasQueues: this.queues !== null };
    this.labels = names && new Labels(this.world, setting, names, before?.labels ?? null);
    this.pulses = new Pulses(run, before?.pulses ?? null);
    const batches = [this.ground.strokes, this.lines, this.flashes, this.sprites, names];
    batches.filter((batch) => batch !== null).forEach(({ object }, order) => {
      object.renderOrder = order;
      this.scene.add(object);
    });
  }

  /** Whether something still moves although simulated time stands. */
  get isAnimating(): boolean {
    return this.pulses.isAnimating || this.ground.backdrop.isComing;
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
    const size = this.roads?.vehicleSize(view) ?? this.sizeFor(view, this.isGraph ? 40 : 22);
    if (this.isGraph && this.world.placedTasks.length > 0) {
      // Agents sit on top of the task that they work on, so that both are to be seen.
      this.world.lift(0.7 * size / view.scale);
    }

    this.piles.update();
    this.queues?.update(view, size);
    this.roads === null ? this.drawLinks() : this.roads.drawRoads(lines, view, time, palette);
    this.drawTrails(view, time);
    this.drawRoutes(view);
    this.tasks.drawHoldings(view, palette);
    this.drawMarks(time);
    this.tasks.draw(this.queues?.tasks ?? this.world.placedTasks,
      this.queues?.size ?? (this.isGraph ? this.sizeFor(view, 22) : Math.min(13, size + 2)), view, time, palette);
    this.queues?.drawLengths(sprites, palette);
    this.drawAgents(view, size);
    this.pulses.update(view, time);
    this.pulses.draw(flashes, sprites, this.world.positions, view.now, palette);
    lines.send();
    sprites.send();
    flashes.send();
    this.signSize = size;
  }

  /** Writes the names after `update`, but for those of some agents, and where the view has no texts. */
  name(view: View, tagged: ReadonlySet<number>): void {
    this.labels?.update(view, this.palette, this.signSize, tagged);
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
    // Tasks that are not announced yet have no sign on a map.
    const { placedTasks, taskStates } = this.world;
    look('task', this.queues?.tasks ?? placedTasks.filter((task) => this.isGraph || taskStates[task] !== 'future'), 2);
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
    // A world along one line has no area.
    const length = Math.max(w * view.stretch, h) * view.scale;
    const spacing = Math.max(Math.sqrt(area / Math.max(count, 1)), length / Math.max(count, 1));
    return Math.min(Math.max(0.4 * spacing, count > CROWD ? 5.5 : 9), most);
  }

  private drawLinks(): void {
    const from = this.run.column<Int32Array>('link.from');
    const to = this.run.column<Int32Array>('link.to');
    const { positions: p, status } = this.world;
    const { bad, line } = this.palette;
    const opacity = from.length > 1000 ? 0.3 : 0.8;
    for (let link = 0; link < from.length; link++) {
      const [a, b] = [3 * from[link]!, 3 * to[link]!];
      const isCut = !isUpIn(status[from[link]]) || !isUpIn(status[to[link]]);
      this.lines.add(p[a]!, p[a + 1]!, p[a + 2]!, p[b]!, p[b + 1]!, p[b + 2]!,
        isCut ? bad : line, 1.3, isCut ? 0.5 : opacity, isCut ? 0.5 : opacity, isCut ? 6 : 0);
    }
  }

  private drawTrails(view: View, time: number): void {
    const { world, palette, looks, lines } = this;
    const length = Math.min(TRAIL_SECONDS * view.speed, this.run.header.planned / 8);
    const last = this.run.hasLights || showsLegs(world) ? 0.25 : 0.55;
    // Trails would cover the colours of roads.
    for (let agent = 0; agent < world.status.length && world.status.length <= CROWD && !this.roads; agent++) {
      if (world.moves[agent] && world.status[agent] !== Status.Gone) {
        const tint = looks.tint(agent, palette);
        drawWay(lines, world, agent, time - length, time, { tint, width: 1.6, first: 0, last });
      }
    }
  }

  private drawRoutes({ selected }: View): void {
    const { world, palette, looks, lines } = this;
    if (selected === null && showsLegs(world)) {
      world.status.forEach((_, agent) => drawNextLegs(lines, world, agent, looks.ownTint(agent, palette)));
    }

    if (selected?.kind !== 'agent' || !world.moves[selected.index]) {
      return;
    }

    const tint = looks.ownTint(selected.index, palette);
    if (this.run.isFleet) {
      drawWholeRoute(lines, world, selected.index, tint);
    } else {
      drawRoute(lines, world, selected.index, [0, Infinity], world.time, tint);
    }
  }

  private drawMarks(time: number): void {
    const { middle } = this.world;
    for (const mark of this.run.header.marks) {
      const { kind, radius, path } = mark;
      const at = placeOf(mark, time);
      const isLarge = kind === 'depot' || path !== undefined;
      // A road shows where it ends.
      if (radius === 0 && !(kind === 'exit' && this.roads)) {
        this.sprites.add(at[0] - middle[0], at[1] - middle[1], at[2] - middle[2],
          isLarge ? Glyph.place : Glyph.point, isLarge ? 20 : 14, path ? this.palette.warn : this.palette.faint);
      }
    }
  }

  private drawAgents(view: View, size: number): void {
    const { sprites, palette, looks: { prominent }, tasks: { carrier } } = this;
    const p = this.world.positions;
    if (this.run.space === 'volume') {
      this.sortByDepth(view);
      this.drawHeights(size);
    }

    const [hovered, selected] = [view.hovered, view.selected].map((item) => item?.kind === 'agent' ? item.index : -1);
    const shift = this.roads?.shift(view) ?? 0;
    for (const agent of this.order) {
      const isHidden = this.piles.has(agent) && agent !== selected && agent !== hovered && agent !== carrier;
      if (!Number.isNaN(p[3 * agent]) && !isHidden && !prominent.has(agent)) {
        this.drawAgent(agent, size, shift);
      }
    }

    this.roads?.drawSignals(sprites, view, Math.min(view.time, this.run.header.end), palette);
    prominent.forEach((agent) => Number.isNaN(p[3 * agent]) || this.drawAgent(agent, size, shift));
    for (const [agent, opacity] of [[hovered!, 0.5], [selected!, 1], [carrier, 0.6]] as const) {
      if (!Number.isNaN(p[3 * agent] ?? NaN)) {
        const at = 3 * agent;
        sprites.add(p[at]!, p[at + 1]!, p[at + 2]!, Glyph.halo, 1.4 * size + 22, palette.ink, opacity);
      }
    }
  }

  /** @param shift pixels by which its sign stands to the right of its way */
  private drawAgent(agent: number, size: number, shift: number): void {
    const { sprites, looks } = this;
    const { positions: p, status: states, isWork, moves, directions } = this.world;
    const at = 3 * agent;
    const status = states[agent]!;
    const tint = looks.tint(agent, this.palette);
    if (!isUpIn(status)) {
      const isWreck = status === Status.Down;
      sprites.add(p[at]!, p[at + 1]!, p[at + 2]!, isWreck ? Glyph.down : Glyph.dot,
        isWreck ? Math.max(1.15 * size, 16) : 0.5 * size, tint, isWreck ? 1 : 0.4);
      return;
    }

    if (this.run.hasLights) {
      this.drawLight(agent, size, tint);
      return;
    }

    const part = shift > 0 ? shift / (Math.hypot(directions[at]!, directions[at + 1]!) || 1) : 0;
    const [right, up] = [part * directions[at + 1]!, -part * directions[at]!];
    if (looks.prominent.has(agent)) {
      sprites.add(p[at]!, p[at + 1]!, p[at + 2]!, Glyph.shadow, Math.max(2.4 * size, 48), tint, 0.55, right, up);
      sprites.add(p[at]!, p[at + 1]!, p[at + 2]!, Glyph.prominent, Math.max(1.2 * size, 20), tint, 1, right, up);
      return;
    }

    const isFilled = isOccupiedIn(status) || !isWork;
    const isSpecial = looks.isSpecial(agent);
    // Those that come and go are few at a time.
    const glyph = states.length > CROWD && !this.roads ? Glyph.plain
      : agentGlyph(looks.shapes[agent]!, looks.isMobile(agent), isFilled);
    sprites.add(p[at]!, p[at + 1]!, p[at + 2]!, glyph, isSpecial ? size + 4 : size, tint, 1, right, up,
      moves[agent] ? directions : undefined, at);
    this.drawCount(agent, size, isFilled);
  }

  /** How many tasks an agent holds; if they are seen waiting before it, on how many it works at once. */
  private drawCount(agent: number, size: number, isFilled: boolean): void {
    const { sprites, palette, queues, world: { positions: p, moves } } = this;
    const at = 3 * agent;
    const held = queues === null ? this.world.held[agent]! : queues.working[agent]!;
    if (held > (queues === null ? 0 : 1) && size >= 26 && !moves[agent]) {
      const tint = isFilled ? palette.paper : palette.ink;
      // There is more room in the lower part of a triangle.
      const down = this.looks.shapes[agent]! % 5 === 3 ? -0.11 * size : 0;
      sprites.add(p[at]!, p[at + 1]!, p[at + 2]!, countGlyph(held), 0.62 * size, tint, 1, 0, down);
    } else if (held > 1 && size > 17) {
      const offset = BADGE_OFFSET * size;
      sprites.add(p[at]!, p[at + 1]!, p[at + 2]!, badgeGlyph(held), 16, palette.ink, 1, offset, offset);
    }
  }

  /** A light with its glow, and a rim that shows a white one on white paper; a dark one is small and grey. */
  private drawLight(agent: number, size: number, tint: Rgb): void {
    const { positions: p, lights } = this.world;
    const [x, y, z] = [p[3 * agent]!, p[3 * agent + 1]!, p[3 * agent + 2]!];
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
      if (status[agent] !== Status.Gone && !Number.isNaN(p[at])) {
        this.sprites.add(p[at]!, p[at + 1]!, 0, Glyph.shadow, 0.6 * size, ink, 0.3);
        if (status.length <= STEMS_MOST && !this.run.hasLights) {
          this.lines.add(p[at]!, p[at + 1]!, 0, p[at]!, p[at + 1]!, p[at + 2]!, faint, 1, 0.1, 0.35);
        }
      }
    }
  }
}
