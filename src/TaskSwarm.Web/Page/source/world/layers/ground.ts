import type { Scene } from 'three';
import { Areas } from './areas';
import { Backdrop } from './backdrop';
import { Strokes, type Surface } from '../batches';
import type { Header } from '../../run/playback';
import type { Snapshot } from '../snapshot';
import { gridStep, type Palette, type View } from '../view';

/** With more precedences than this, each is a straight line. */
const CURVES_MOST = 3000;

/** What does not move: a grid or background, areas, and precedences of tasks. Drawn anew only if it changes. */
export class Ground {
  readonly strokes: Strokes;
  readonly backdrop: Backdrop;
  private readonly areas: Areas;
  private drawn = '';

  /** @param before the ground of the same run when it was shorter */
  constructor(private readonly world: Snapshot, surface: Surface, scene: Scene, before: Ground | null) {
    const { header } = world.run;
    // Marks with an extent are areas in all but name.
    const areas = [...header.areas ?? [], ...header.marks.filter(({ radius }) => radius > 0).map(areaOf)];
    this.areas = new Areas(areas, world.run.space !== 'volume', world.middle, scene);
    this.backdrop = new Backdrop(world, surface, scene, before?.backdrop ?? null);
    this.strokes = new Strokes(surface);
  }

  /** Forgets what is drawn, because colours have changed. */
  reset(): void {
    this.drawn = '';
  }

  dispose(): void {
    this.areas.dispose();
    this.backdrop.dispose();
    this.strokes.object.geometry.dispose();
  }

  update(view: View, palette: Palette): void {
    const { space } = this.world.run;
    const m = view.matrix.elements;
    const selected = view.selected?.kind === 'task' ? view.selected.index : -1;
    const place = space === 'map' ? [view.scale, m[12], m[13], view.width, view.height] : [];
    const key = [selected, this.areas.stateAt(view.time), ...place].join();
    this.backdrop.update(palette);
    if (key !== this.drawn) {
      this.drawn = key;
      this.strokes.clear();
      // Streets give a map its bearings; a grid would be taken for more of them.
      if (space !== 'graph' && this.backdrop.isEmpty && this.world.run.column('road.x').length === 0) {
        this.drawGrid(view, palette);
      }

      this.areas.draw(this.strokes, view.time, palette);
      this.drawPrecedences(selected, palette);
      this.strokes.send();
    }
  }

  /** On a map the grid fills the pane, otherwise the floor of the world. Every fifth line is stronger. */
  private drawGrid(view: View, { line }: Palette): void {
    const { run, middle, size: [w, h] } = this.world;
    const m = view.matrix.elements;
    const isMap = run.space === 'map';
    const step = isMap ? gridStep(view.scale, 50) : gridStep(12 / Math.max(w, h, 1e-6), 1);
    const half = isMap ? [view.width / view.scale / 2, view.height / view.scale / 2] as const : [w / 2, h / 2] as const;
    const centre = isMap ? [-m[12]! * half[0], -m[13]! * half[1]] as const : [0, 0] as const;
    for (const [axis, other] of [[0, 1], [1, 0]] as const) {
      const [from, to] = [centre[other] - half[other], centre[other] + half[other]];
      const first = Math.ceil((centre[axis] - half[axis] + middle[axis]) / step - 1e-6);
      const last = Math.floor((centre[axis] + half[axis] + middle[axis]) / step + 1e-6);
      for (let count = first; count <= last; count++) {
        const at = count * step - middle[axis];
        const [ax, ay, bx, by] = axis === 0 ? [at, from, at, to] : [from, at, to, at];
        this.strokes.add(ax, ay, 0, bx, by, 0, line, 1, count % 5 === 0 ? 0.8 : 0.35);
      }
    }
  }

  /** Those of the selected task stand out. */
  private drawPrecedences(selected: number, palette: Palette): void {
    const from = this.world.run.column<Int32Array>('edge.from');
    const to = this.world.run.column<Int32Array>('edge.to');
    const places = this.world.taskPositions;
    const pieces = from.length > CURVES_MOST ? 1 : 12;
    const usual = from.length > 400 ? 0.2 : 0.45;
    // Tasks in queues have their places only for a while.
    for (let edge = 0; edge < from.length && this.world.placedTasks.length > 0; edge++) {
      const isOwn = from[edge] === selected || to[edge] === selected;
      const [a, b] = [3 * from[edge]!, 3 * to[edge]!];
      if (Number.isNaN(places[a]! + places[b]!)) {
        continue;
      }

      const at = (part: number) => {
        // Horizontal at both ends, as layers run from left to right.
        const ease = pieces === 1 ? part : part * part * (3 - 2 * part);
        return [places[a]! + part * (places[b]! - places[a]!),
          places[a + 1]! + ease * (places[b + 1]! - places[a + 1]!), places[a + 2]!] as const;
      };
      for (let piece = 0; piece < pieces; piece++) {
        this.strokes.add(...at(piece / pieces), ...at((piece + 1) / pieces),
          isOwn ? palette.busy : palette.faint, isOwn ? 2.2 : 1.2, isOwn ? 1 : usual);
      }
    }
  }
}

function areaOf({ name, at, radius }: Header['marks'][number]): Header['areas'][number] {
  const low = at.map((value) => value - radius) as [number, number, number];
  const high = at.map((value) => value + radius) as [number, number, number];
  return { name, form: 'sphere', low, high, isObstacle: true };
}
