import { DoubleSide, Mesh, MeshBasicMaterial, PlaneGeometry, SRGBColorSpace, Texture, type Scene } from 'three';
import { Strokes, type Surface } from '../batches';
import type { Snapshot } from '../snapshot';
import type { Palette } from '../view';

/** Width and opacity of a line by the column `outline.kind`: a street, a main road, a path, water. */
const PENS = [[1, 0.35], [1.8, 0.45], [0.8, 0.18], [3, 0.3]] as const;
const WATER = 3;

/** A picture while it is decoded, and after. Pictures of a run that goes on share it. */
interface Decoded {
  texture: Texture;
  state: 'decoding' | 'ready' | 'broken';
}

/** The scenario's own picture and lines below a map, pale enough for signs to be read on them. */
export class Backdrop {
  /** Whether the picture is yet to be drawn. */
  isComing = false;
  private readonly lines: Strokes;
  private readonly picture: { mesh: Mesh<PlaneGeometry, MeshBasicMaterial>; decoded: Decoded } | null = null;
  private isHandedOn = false;
  private palette: Palette | null = null;

  /** @param before the backdrop of the same run when it was shorter */
  constructor(private readonly world: Snapshot, surface: Surface, scene: Scene, before: Backdrop | null) {
    this.lines = new Strokes(surface);
    this.lines.object.renderOrder = -2;
    scene.add(this.lines.object);
    const box = world.run.header.scenery?.picture;
    if (box) {
      const { min, max } = box;
      const decoded = before?.handOn() ?? decode(world.run.column<Uint8Array>('picture'));
      // The rows of a picture begin at the top.
      const plane = new PlaneGeometry(max[0] - min[0], min[1] - max[1])
        .translate((min[0] + max[0]) / 2 - world.middle[0], (min[1] + max[1]) / 2 - world.middle[1], 0);
      const mesh = new Mesh(plane, new MeshBasicMaterial({
        map: decoded.texture, transparent: true, depthTest: false, depthWrite: false, side: DoubleSide,
        forceSinglePass: true,
      }));
      mesh.renderOrder = -3;
      scene.add(mesh);
      this.picture = { mesh, decoded };
    }
  }

  get isEmpty(): boolean {
    return this.picture === null && this.world.run.column('outline.x').length === 0;
  }

  update(palette: Palette): void {
    if (this.picture !== null) {
      const { mesh, decoded } = this.picture;
      this.isComing = decoded.state === 'decoding';
      mesh.visible = decoded.state === 'ready';
      mesh.material.opacity = palette.paper[0] < 0.5 ? 0.25 : 0.55;
    }

    if (palette !== this.palette) {
      this.palette = palette;
      this.lines.clear();
      const kinds = this.world.run.column('outline.kind');
      // Whole towns are denser than a scenario's own lines.
      const pale = this.world.run.header.scenery?.credit ? 0.7 : 1;
      for (const [index, line] of this.world.linesOf('outline').entries()) {
        const [width, opacity] = PENS[kinds[index] ?? 0]!;
        const tint = kinds[index] === WATER ? palette.busy : palette.faint;
        line.slice(1).forEach((to, before) => this.lines.add(...line[before]!, 0, ...to, 0, tint, width, pale * opacity));
      }

      this.lines.send();
    }
  }

  dispose(): void {
    this.lines.object.geometry.dispose();
    this.picture?.mesh.geometry.dispose();
    if (!this.isHandedOn) {
      this.picture?.decoded.texture.dispose();
    }
  }

  private handOn(): Decoded | undefined {
    this.isHandedOn = true;
    return this.picture?.decoded;
  }
}

function decode(file: Uint8Array): Decoded {
  const decoded: Decoded = { texture: new Texture(), state: 'decoding' };
  createImageBitmap(new Blob([file.slice()])).then((image) => {
    Object.assign(decoded.texture, { image, flipY: false, colorSpace: SRGBColorSpace, needsUpdate: true });
    decoded.state = 'ready';
  }, () => { decoded.state = 'broken'; });
  return decoded;
}
