import {
  BoxGeometry, CircleGeometry, CylinderGeometry, DoubleSide, EdgesGeometry, ExtrudeGeometry, Mesh, MeshBasicMaterial,
  PlaneGeometry, Shape, ShapeGeometry, SphereGeometry, Vector2, type BufferGeometry, type Scene,
} from 'three';
import { mergeGeometries } from 'three/examples/jsm/utils/BufferGeometryUtils.js';
import type { Strokes } from '../batches';
import type { Header } from '../../run/playback';
import type { Palette } from '../view';

type Area = Header['areas'][number];
type Place = readonly [number, number, number];

/** Whether an area is there at a time in seconds. */
export function isThere({ during }: Area, time: number): boolean {
  return !during || (during[0] <= time && time < during[1]);
}

/** Areas that are drawn alike and at the same times. */
interface Batch {
  like: Area;
  mesh: Mesh<BufferGeometry, MeshBasicMaterial>;
  edges: ArrayLike<number>[];
}

/** Obstacles and named areas: faintly filled, with outlines; solids where the world has heights. */
export class Areas {
  private readonly batches: Batch[];

  constructor(areas: Area[], isFlat: boolean, middle: Place, scene: Scene) {
    const alike = new Map<string, Area[]>();
    for (const area of areas) {
      const key = [area.isObstacle, area.isWalled, area.during].join();
      alike.get(key)?.push(area) ?? alike.set(key, [area]);
    }

    this.batches = [...alike.values()].map((members) => {
      const like = members[0]!;
      const shapes = members.map((area) => shapeOf(area, isFlat, middle));
      const material = new MeshBasicMaterial({
        transparent: true, opacity: like.isObstacle ? 0.16 : like.during ? 0.08 : 0.05, depthTest: false,
        depthWrite: false, side: DoubleSide,
      });
      // Only geometries of one kind can be merged, and an extruded one has no index.
      const mesh = new Mesh(
        mergeGeometries(shapes.map((shape) => shape.index ? shape.toNonIndexed() : shape)), material);
      mesh.renderOrder = -1;
      scene.add(mesh);
      return { like, mesh, edges: shapes.map((shape) => new EdgesGeometry(shape, 12).getAttribute('position').array) };
    });
  }

  /** Differs between two times if other areas are there. */
  stateAt(time: number): string {
    return this.batches.map(({ like }) => Number(isThere(like, time))).join('');
  }

  draw(strokes: Strokes, time: number, palette: Palette): void {
    for (const { like, mesh, edges } of this.batches) {
      const tint = like.during ? palette.warn : palette.faint;
      // Filling a whole arena would only cost frames.
      mesh.visible = isThere(like, time) && !like.isWalled;
      mesh.material.color.setRGB(...tint);
      for (const p of isThere(like, time) ? edges : []) {
        for (let at = 0; at < p.length; at += 6) {
          strokes.add(p[at]!, p[at + 1]!, p[at + 2]!, p[at + 3]!, p[at + 4]!, p[at + 5]!, tint,
            like.isWalled ? 3 : 1.2, like.isObstacle || like.isWalled ? 0.8 : 0.4);
        }
      }
    }
  }

  dispose(): void {
    this.batches.forEach(({ mesh }) => mesh.geometry.dispose());
  }
}

function shapeOf({ form, low, high, corners }: Area, isFlat: boolean, middle: Place): BufferGeometry {
  const [w, h, d] = [high[0] - low[0], high[1] - low[1], high[2] - low[2]];
  if (corners) {
    const outline = new Shape(corners.map(([x, y]) => new Vector2(x - middle[0], y - middle[1])));
    const prism = isFlat || d <= 0 ? new ShapeGeometry(outline)
      : new ExtrudeGeometry(outline, { depth: d, bevelEnabled: false });
    return prism.translate(0, 0, isFlat ? 0 : low[2] - middle[2]);
  }

  const shape = isFlat ? form === 'box' ? new PlaneGeometry(1, 1) : new CircleGeometry(0.5, 48)
    : form === 'box' ? new BoxGeometry(1, 1, 1)
    : form === 'sphere' ? new SphereGeometry(0.5, 18, 12)
    : new CylinderGeometry(0.5, 0.5, 1, 32).rotateX(Math.PI / 2);
  return shape.scale(w, h, isFlat ? 1 : d).translate(
    (low[0] + high[0]) / 2 - middle[0], (low[1] + high[1]) / 2 - middle[1],
    isFlat ? 0 : (low[2] + high[2]) / 2 - middle[2]);
}
