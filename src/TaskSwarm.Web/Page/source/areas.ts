import {
  BoxGeometry, CircleGeometry, CylinderGeometry, DoubleSide, EdgesGeometry, ExtrudeGeometry, Mesh, MeshBasicMaterial,
  PlaneGeometry, Shape, ShapeGeometry, SphereGeometry, Vector2, type BufferGeometry, type Scene,
} from 'three';
import { mergeGeometries } from 'three/examples/jsm/utils/BufferGeometryUtils.js';
import type { Rgb, Strokes } from './batches';
import type { Header } from './playback';

type Area = Header['areas'][number];
type Place = readonly [number, number, number];

/** Obstacles and named areas: faintly filled, with outlines; solids where the world has heights. */
export class Areas {
  private readonly fills: { mesh: Mesh<BufferGeometry, MeshBasicMaterial>; isObstacle: boolean }[] = [];
  private readonly edges: { places: ArrayLike<number>; isObstacle: boolean }[] = [];

  constructor(areas: Area[], isFlat: boolean, middle: Place, scene: Scene) {
    for (const isObstacle of [false, true]) {
      const shapes = areas.filter((area) => area.isObstacle === isObstacle)
        .map((area) => shapeOf(area, isFlat, middle));
      if (shapes.length === 0) {
        continue;
      }

      const material = new MeshBasicMaterial({
        transparent: true, opacity: isObstacle ? 0.16 : 0.05, depthTest: false, depthWrite: false, side: DoubleSide,
      });
      // Only geometries of one kind can be merged, and an extruded one has no index.
      const mesh = new Mesh(
        mergeGeometries(shapes.map((shape) => shape.index ? shape.toNonIndexed() : shape)), material);
      mesh.renderOrder = -1;
      scene.add(mesh);
      this.fills.push({ mesh, isObstacle });
      for (const shape of shapes) {
        const outline = new EdgesGeometry(shape, 12);
        this.edges.push({ places: outline.getAttribute('position').array, isObstacle });
        outline.dispose();
        shape.dispose();
      }
    }
  }

  draw(strokes: Strokes, faint: Rgb): void {
    for (const { mesh } of this.fills) {
      mesh.material.color.setRGB(...faint);
    }

    for (const { places: p, isObstacle } of this.edges) {
      for (let at = 0; at < p.length; at += 6) {
        strokes.add(p[at]!, p[at + 1]!, p[at + 2]!, p[at + 3]!, p[at + 4]!, p[at + 5]!, faint, 1.2,
          isObstacle ? 0.8 : 0.4);
      }
    }
  }

  dispose(): void {
    this.fills.forEach(({ mesh }) => mesh.geometry.dispose());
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
