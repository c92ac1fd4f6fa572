import { Color, Vector3 } from 'three';
import { TimeScale } from '../charts/axis';
import { crowdOf, lanesOf, RowPainter } from '../charts/rows';
import { colour } from '../common/theme';
import type { Playback } from '../run/playback';
import { parseColour } from '../world/batches';
import { Camera, stageOf } from '../world/camera';
import { drawGlyphs } from '../world/glyphs';
import { Picture } from '../world/picture';
import { makeRenderer, makeSurface } from '../world/renderer';

/** The world is laid out for a pane of this size and then scaled, so that signs shrink with the canvas. */
const PANE = { width: 384, height: 240 };
const MARGIN = 20;
const MAX_ROW_HEIGHT = 44;

/** The width that a curve takes from the world beside it. */
const CURVE_WIDTH = 160;

/** The camera leaves room around a volume for names, which are not shown here. */
const VOLUME_ZOOM = 1.35;

/** Draws runs into small canvases. They share one renderer, because a page gets only a few WebGL contexts. */
export class Miniatures {
  private readonly renderer = makeRenderer();
  private readonly surface = makeSurface();
  private readonly glyphs = { value: drawGlyphs() };
  private readonly scenes = new Map<Playback, { picture: Picture; camera: Camera }>();

  readTheme(): void {
    this.scenes.forEach(({ picture }) => picture.readTheme());
  }

  /** Draws the Gantt chart of an excerpt that has bars, or else its world. `speed` is simulated seconds per second. */
  draw(canvas: HTMLCanvasElement, run: Playback, time: number, speed: number): void {
    const context = canvas.getContext('2d')!;
    context.setTransform(canvas.width / PANE.width, 0, 0, canvas.height / PANE.height, 0, 0);
    context.clearRect(0, 0, PANE.width, PANE.height);
    if (run.column('bar.from').length > 0) {
      drawGantt(context, run, time);
    } else {
      this.drawWorld(context, run, time, speed);
      drawCurve(context, run, time);
    }
  }

  private drawWorld(context: CanvasRenderingContext2D, run: Playback, time: number, speed: number): void {
    const { renderer, surface } = this;
    if (renderer === null) {
      return;
    }

    const { picture, camera } = this.scenes.get(run) ?? this.addScene(run);
    const size = new Vector3(...run.size);
    picture.world.moveTo(time);
    if (camera.mode === 'agents') {
      camera.follow([picture.world], null, size.multiplyScalar(0.1), Infinity);
    } else {
      camera.fit(new Vector3(0, 0, size.z / 2), size);
    }

    const { width, height } = context.canvas;
    if (renderer.domElement.width !== width || renderer.domElement.height !== height) {
      renderer.setSize(width, height);
    }

    const { object, scale, stretch } = camera;
    object.updateMatrixWorld();
    const matrix = surface.matrix.value.multiplyMatrices(object.projectionMatrix, object.matrixWorldInverse);
    surface.pixel.value = width / PANE.width;
    surface.extent.value.set(width / 2, height / 2);
    surface.paper.value = [...parseColour(colour('--panel'))];
    picture.update({
      ...PANE, matrix, scale, stretch, time, speed, isPlaying: true, now: performance.now(), texts: [],
      selected: null, hovered: null,
    });
    renderer.setClearColor(new Color().fromArray(surface.paper.value));
    renderer.render(picture.scene, object);
    context.drawImage(renderer.domElement, -curveWidth(run) / 2, 0, PANE.width, PANE.height);
  }

  private addScene(run: Playback): { picture: Picture; camera: Camera } {
    const camera = new Camera();
    const tools = { surface: this.surface, glyphs: this.glyphs, depth: camera.depth, names: null };
    const scene = { picture: new Picture(run, stageOf([run]), tools, null), camera };
    camera.start(run);
    camera.object.zoom = run.space === 'volume' ? VOLUME_ZOOM : 1;
    camera.resize(PANE.width, PANE.height);
    camera.margins = { above: MARGIN, below: MARGIN, beside: MARGIN + curveWidth(run) / 2 };
    camera.mode = run.space === 'volume' ? 'agents' : 'world';
    this.scenes.set(run, scene);
    return scene;
  }
}

function drawGantt(context: CanvasRenderingContext2D, run: Playback, time: number): void {
  const scale = new TimeScale(0, run.header.end, MARGIN, PANE.width - 2 * MARGIN);
  const painter = new RowPainter(context, scale, [run], [null]);
  const height = Math.min((PANE.height - 2 * MARGIN) / run.agentCount, MAX_ROW_HEIGHT);
  const isCrowded = crowdOf([run]) > 0;
  // Labels would be too small to read.
  context.font = '0px sans-serif';
  const total = 0.9 * height;
  for (let agent = 0; agent < run.agentCount; agent++) {
    const { count } = lanesOf([run], [agent])[0];
    const top = PANE.height / 2 + (agent - run.agentCount / 2) * height;
    painter.draw(0, agent, top, { count, isCrowded, total, height: isCrowded ? total : total / count });
  }

  fadeFrom(context, scale.x(time));
}

function curveWidth(run: Playback): number {
  return run.column('curve').length > 0 ? CURVE_WIDTH : 0;
}

function drawCurve(context: CanvasRenderingContext2D, run: Playback, time: number): void {
  if (curveWidth(run) > 0) {
    const scale = new TimeScale(0, run.header.end, PANE.width - CURVE_WIDTH, CURVE_WIDTH - MARGIN);
    context.beginPath();
    run.column('curve').forEach(
      (percent, tick) => context.lineTo(scale.x(run.seconds(tick)), PANE.height * (0.8 - 0.6 * percent / 100)));
    Object.assign(context, { strokeStyle: colour('--accent'), lineWidth: 2.5, lineJoin: 'round' }).stroke();
    fadeFrom(context, scale.x(time));
  }
}

/** Fades the part of a chart that is yet to come. */
function fadeFrom(context: CanvasRenderingContext2D, x: number): void {
  context.fillStyle = colour('--panel');
  context.globalAlpha = 0.84;
  context.fillRect(x, 0, PANE.width, PANE.height);
  context.globalAlpha = 1;
}
