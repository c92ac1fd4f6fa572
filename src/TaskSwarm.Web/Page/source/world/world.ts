import { Color, MOUSE, TOUCH, Vector3 } from 'three';
import { OrbitControls } from 'three/examples/jsm/controls/OrbitControls.js';
import { Names, parseColour } from './batches';
import { boundsAround, Camera, isNarrow, stageOf } from './camera';
import { Density } from './layers/density';
import { formatNumber } from '../common/format';
import { drawGlyphs } from './glyphs';
import { Hud } from './hud';
import { MapKey } from './mapkey';
import { Overlay } from '../mechanics/overlay';
import type { Inspector } from '../mechanics/parts';
import { Protocol } from '../mechanics/protocol';
import { Picture } from './picture';
import { makeRenderer, makeSurface } from './renderer';
import type { Playback } from '../run/playback';
import type { Change, Panel, Session } from '../run/session';
import { colour } from '../common/theme';
import { gridStep, type Item, type Rectangle, type View } from './view';

/** Heights of the rows of texts above and below the world, and the distance of texts from the edge, in pixels. */
const TOP = 30;
const BOTTOM = 34;
const EDGE = 12;

/** In a graph, an agent stands above its task, with so many pixels for its sign. */
const ABOVE_TASK = 30;

/** In a pane that is not so much wider than high, the key stands below the world instead of beside it. */
const WIDE = 1.4;

/** A zoom to the selection shows at least this share of the world's width. */
const SELECTION_SHARE = 0.2;

/** One run's part of the world: an element that takes the pointer, its texts, and its picture. */
interface Pane {
  element: HTMLElement;
  hud: Hud;
  overlay: Overlay;
  protocol: Protocol;
  controls: OrbitControls;
  names: Names;
  picture: Picture;
  density: Density | null;
}

/** A picture for paper: its size in pixels, and its instant. */
interface Still {
  width: number;
  height: number;
  time: number;
}

/** The world in which agents move: one run, or two in step beside each other under the same camera. */
export class World implements Panel {
  readonly element = document.getElementById('world')!;
  /** Frames drawn so far, for tests and measurements. */
  frames = 0;

  private readonly renderer = makeRenderer();
  private readonly surface = makeSurface();
  private readonly glyphs = { value: drawGlyphs() };
  private readonly camera = new Camera();
  private readonly key = new MapKey();
  /** Where the key stands, and where all texts lie over a pane. */
  private keyAt = { left: 0, top: 0 };
  private texts: Rectangle[] = [];
  private readonly middle = new Vector3();
  private readonly size = new Vector3();
  private readonly followButton = document.getElementById('follow') as HTMLButtonElement;
  private readonly zoomButton = document.getElementById('zoom') as HTMLButtonElement;
  private panes: Pane[] = [];
  private shape = '';
  private hovered: { run: number; item: Item } | null = null;
  private still: Still | null = null;
  private frame = 0;
  private lastDraw = 0;

  constructor(private readonly session: Session, private readonly inspector: Inspector) {
    if (this.renderer === null) {
      this.element.append('This browser has no WebGL, which draws the world. Everything else works.');
      return;
    }

    this.element.prepend(this.renderer.domElement, this.key.canvas);
    this.renderer.autoClear = false;
    this.renderer.domElement.addEventListener('webglcontextrestored', () => this.redraw());
    this.followButton.addEventListener('click', () => this.toggleFollow());
    this.zoomButton.addEventListener('click', () => this.zoomToSelection());
    document.getElementById('whole')!.addEventListener('click', () => this.fit());
  }

  update(changes: ReadonlySet<Change>): void {
    if (this.renderer === null) {
      return;
    }

    if (changes.has('runs')) {
      this.setRuns(this.session.runs);
    }

    if (changes.has('runs') || changes.has('layout')) {
      this.resize();
    }

    this.draw();
  }

  /** Shows the whole world again. */
  fit(): void {
    this.camera.mode = 'world';
    this.redraw();
  }

  /** Keeps the agents that move in view, or the selected one. */
  toggleFollow(): void {
    this.camera.mode = this.camera.mode === 'agents' ? 'free' : 'agents';
    this.redraw();
  }

  /** Keeps the selection in view: an agent, or a task with its bidders. */
  zoomToSelection(): void {
    if (this.session.selection !== null) {
      this.camera.mode = 'selection';
      this.redraw();
    }
  }

  /** Moves or zooms the camera with the keyboard. */
  nudge(right: number, up: number, zoom: number): void {
    this.camera.nudge(right, up, zoom);
    this.redraw();
  }

  /** A copy of what is shown, or of the whole world at another size and instant. */
  copy(still: Still | null = null): HTMLCanvasElement {
    const canvas = document.createElement('canvas');
    if (this.renderer === null) {
      return canvas;
    }

    const { mode } = this.camera;
    this.still = still;
    this.camera.mode = still !== null && mode !== 'agents' ? 'world' : mode;
    this.resize();
    this.draw();
    // The browser clears what was drawn as soon as it has shown it.
    const drawn = this.renderer.domElement;
    [canvas.width, canvas.height] = [drawn.width, drawn.height];
    const context = canvas.getContext('2d')!;
    context.drawImage(drawn, 0, 0);
    const pixel = this.surface.pixel.value;
    context.drawImage(this.key.canvas, this.keyAt.left * pixel, this.keyAt.top * pixel);
    const credit = this.element.querySelector('.credit')?.textContent ?? '';
    Object.assign(context, { font: `${11 * pixel}px sans-serif`, textAlign: 'right', fillStyle: 'grey' });
    context.fillText(credit, canvas.width - EDGE * pixel, canvas.height - EDGE * pixel);
    this.still = null;
    return canvas;
  }

  private get wholeSize(): { width: number; height: number } {
    return this.still ?? { width: this.element.clientWidth, height: this.element.clientHeight };
  }

  private get time(): number {
    return this.still?.time ?? this.session.time;
  }

  private get paneSize(): { width: number; height: number } {
    const { width, height } = this.wholeSize;
    return { width: Math.max(width / Math.max(this.panes.length, 1), 1), height: Math.max(height, 1) };
  }

  /** Draws in the next frame, if nothing else does. */
  private redraw(): void {
    if (this.renderer !== null) {
      this.frame ||= requestAnimationFrame(() => this.draw());
    }
  }

  private setRuns(runs: Playback[]): void {
    if (runs.length === 0) {
      return;
    }

    const shape = runs.map((run) => `${run.header.run.id}-${run.space}`).join();
    const isOther = shape.split(',')[0] !== this.shape.split(',')[0];
    const isMoved = this.measure(runs);
    if (isOther) {
      this.camera.start(runs[0]!);
    }

    if (shape === this.shape) {
      // The same runs have gone on: everything but the pictures stays.
      this.panes.forEach((pane, index) => {
        if (isMoved || pane.picture.run !== runs[index]) {
          const { picture, density } = pane;
          Object.assign(pane, this.paint(runs[index]!, pane.names, picture));
          picture.dispose();
          density?.dispose();
        }
      });
      return;
    }

    this.shape = shape;
    this.panes.forEach((pane) => {
      pane.controls.dispose();
      pane.names.dispose();
      pane.picture.dispose();
      pane.density?.dispose();
      pane.element.remove();
    });
    this.panes = runs.map((run, index) => this.addPane(run, index));
    const first = this.panes[0]?.picture.world;
    if (isOther && first !== undefined && isNarrow(first)) {
      this.camera.mode = 'agents';
    }
  }

  /** Takes the box of all runs as the world; returns whether its middle has moved, and the camera with it. */
  private measure(runs: Playback[]): boolean {
    const { middle, size } = stageOf(runs);
    const shift = this.middle.clone().sub(middle);
    this.size.copy(size);
    this.middle.copy(middle);
    this.camera.target.add(shift);
    this.camera.object.position.add(shift);
    return shift.length() > 0;
  }

  private addPane(run: Playback, index: number): Pane {
    const isVolume = this.session.runs[0]!.space === 'volume';
    const element = document.createElement('div');
    element.className = 'pane';
    element.tabIndex = 0;
    element.role = 'application';
    element.ariaLabel = `World of ${run.header.run.name}`;
    this.element.append(element);
    const controls = new OrbitControls(this.camera.object, element);
    controls.target = this.camera.target;
    controls.enableRotate = isVolume;
    controls.screenSpacePanning = !isVolume;
    controls.zoomToCursor = true;
    controls.zoomSpeed = 1.6;
    // A flat world is seen at a right angle to its "up", which a limit would tilt.
    controls.maxPolarAngle = isVolume ? Math.PI * 0.49 : Math.PI;
    controls.mouseButtons = { LEFT: isVolume ? MOUSE.ROTATE : MOUSE.PAN, MIDDLE: MOUSE.DOLLY, RIGHT: MOUSE.PAN };
    controls.touches = { ONE: isVolume ? TOUCH.ROTATE : TOUCH.PAN, TWO: TOUCH.DOLLY_PAN };
    // New controls have turned the camera towards the origin.
    this.camera.object.lookAt(this.camera.target);
    controls.addEventListener('change', () => {
      this.camera.mode = 'free';
      this.redraw();
    });
    const names = new Names(this.surface);
    const hud = new Hud(element, this.session, index);
    const overlay = new Overlay(element, this.session, this.inspector);
    const protocol = new Protocol(element, this.session, this.inspector, index);
    const pane: Pane = { element, controls, hud, overlay, protocol, names, ...this.paint(run, names, null) };
    this.listenTo(pane, index);
    return pane;
  }

  private paint(run: Playback, names: Names, before: Picture | null): Pick<Pane, 'picture' | 'density'> {
    const stage = { middle: this.middle, size: this.size };
    const tools = { surface: this.surface, glyphs: this.glyphs, depth: this.camera.depth, names };
    const picture = new Picture(run, stage, tools, before);
    return { picture, density: run.header.density === null ? null : new Density(run, picture.scene) };
  }

  private listenTo(pane: Pane, run: number): void {
    const { element } = pane;
    let down: PointerEvent | null = null;
    const itemAt = (event: PointerEvent) => {
      const box = element.getBoundingClientRect();
      return pane.picture.pick(event.clientX - box.left, event.clientY - box.top, this.viewOf(run));
    };
    element.addEventListener('pointerdown', (event) => { down = event; });
    element.addEventListener('pointerup', (event) => {
      // A drag moves the camera; a click selects.
      if (down !== null && Math.hypot(event.clientX - down.clientX, event.clientY - down.clientY) < 4) {
        const item = event.button === 0 ? itemAt(event) : null;
        this.session.select(item === null ? null : { run, ...item });
      }

      down = null;
    });
    element.addEventListener('pointermove', (event) => {
      const item = event.buttons === 0 ? itemAt(event) : null;
      if (item?.kind !== this.hovered?.item.kind || item?.index !== this.hovered?.item.index) {
        this.hovered = item === null ? null : { run, item };
        element.classList.toggle('over', item !== null);
        this.redraw();
      }
    });
    element.addEventListener('pointerleave', () => {
      this.hovered = null;
      this.redraw();
    });
    element.addEventListener('dblclick', () => this.fit());
  }

  private resize(): void {
    const { width, height } = this.paneSize;
    const renderer = this.renderer!;
    const pixel = this.still === null ? Math.min(devicePixelRatio, 2) : 2;
    renderer.setPixelRatio(pixel);
    renderer.setSize(this.wholeSize.width, this.wholeSize.height);
    this.surface.pixel.value = pixel;
    this.surface.extent.value.set(width * pixel / 2, height * pixel / 2);
    this.surface.paper.value = [...parseColour(colour('--paper'))];
    this.camera.resize(width, height);
    this.panes.forEach((pane, index) => {
      pane.element.style.left = `${index * width}px`;
      pane.element.style.width = `${width}px`;
      pane.picture.readTheme();
    });
    this.arrangeTexts(width, height, pixel);
  }

  /** Places the key, and leaves to the world what texts do not need. On paper there are none but the key. */
  private arrangeTexts(width: number, height: number, pixel: number): void {
    const { key } = this;
    const picture = this.panes[0]?.picture;
    const isWide = width > WIDE * height && picture?.run.space !== 'graph';
    if (picture !== undefined) {
      key.draw(picture, isWide ? 0 : width - 2 * EDGE, pixel);
    }

    const [top, bottom] = this.still === null ? [width < 640 ? TOP + 16 : TOP, BOTTOM] : [0, 0];
    const names = Math.min(20, 0.045 * height);
    this.keyAt = { left: EDGE, top: isWide ? top + EDGE : height - bottom - key.height };
    Object.assign(key.canvas.style, { left: `${this.keyAt.left}px`, top: `${this.keyAt.top}px` });
    this.texts = [
      [0, 0, width, top], [0, height - bottom, width, bottom], [EDGE, this.keyAt.top, key.width, key.height],
    ];
    this.camera.margins = {
      above: top + names + 4 + (picture?.run.space === 'graph' ? ABOVE_TASK : 0),
      below: bottom + names + 4 + (isWide ? 0 : key.height),
      beside: Math.min(60, 0.05 * width) + (isWide ? key.width : 0),
    };
  }

  private viewOf(run: number): View {
    const { session } = this;
    const { object } = this.camera;
    object.updateMatrixWorld();
    this.surface.matrix.value.multiplyMatrices(object.projectionMatrix, object.matrixWorldInverse);
    return {
      matrix: this.surface.matrix.value,
      ...this.paneSize,
      scale: this.camera.scale,
      stretch: this.camera.stretch,
      time: this.time,
      speed: session.speed,
      isPlaying: session.isPlaying && this.still === null,
      now: performance.now(),
      texts: this.texts,
      selected: this.selectedIn(run),
      hovered: this.hovered?.run === run ? this.hovered.item : null,
    };
  }

  /** What is selected in one run is shown in the other, too, if it has something of this name. */
  private selectedIn(run: number): Item | null {
    const { selection, runs } = this.session;
    if (selection === null || selection.run === run) {
      return selection;
    }

    const list = selection.kind === 'agent' ? 'agents' : 'tasks';
    const name = runs[selection.run]?.header[list][selection.index];
    // A frame may be drawn after the session has dropped a run, and before its pane goes.
    const names = this.panes[run]?.picture.run.header[list] ?? [];
    const index = names[selection.index] === name ? selection.index : names.indexOf(name ?? '');
    return index < 0 ? null : { kind: selection.kind, index };
  }

  private draw(): void {
    cancelAnimationFrame(this.frame);
    this.frame = 0;
    this.frames++;
    const { session } = this;
    const renderer = this.renderer!;
    const { width, height } = this.paneSize;
    renderer.setScissorTest(false);
    renderer.setClearColor(clearColour.fromArray(this.surface.paper.value));
    renderer.clear();
    this.panes.forEach(({ picture }) => picture.world.moveTo(Math.min(this.time, picture.run.header.end)));
    const reserved = this.panes.map(
      ({ picture, protocol }, index) => protocol.choose(picture.run, this.selectedIn(index), this.time));
    this.camera.reserved = this.still === null ? Math.max(0, ...reserved) : 0;
    this.aim();
    this.panes.forEach(({ picture, density, hud, overlay, protocol }, index) => {
      const view = this.viewOf(index);
      picture.update(view);
      // A picture for paper has no tags, so it needs all names.
      const tags = this.still === null ? protocol.update(picture, view) : [];
      picture.name({ ...view, texts: [...view.texts, ...tags] }, this.still === null ? protocol.named : new Set());
      density?.update(view.time);
      renderer.setViewport(index * width, 0, width, height);
      renderer.setScissor(index * width, 0, width, height);
      renderer.setScissorTest(true);
      renderer.render(picture.scene, this.camera.object);
      overlay.update(picture, view);
      hud.update(picture, view, picture.run.space === 'map' ? scaleBar(view.scale) : null);
    });
    if (this.panes.some(({ picture }) => picture.isAnimating) && !session.isPlaying) {
      this.redraw();
    }
  }

  /** Moves the camera, unless the user has taken it. */
  private aim(): void {
    const { camera, session } = this;
    const now = performance.now();
    const seconds = session.isPlaying && this.still === null ? (now - this.lastDraw) / 1000 : Infinity;
    this.lastDraw = now;
    if (camera.mode === 'selection' && session.selection === null) {
      camera.mode = 'world';
    }

    if (camera.mode === 'selection') {
      this.frameSelection(seconds);
    } else if (camera.mode === 'world') {
      camera.fit(new Vector3(0, 0, this.size.z / 2), this.size);
    } else if (camera.mode === 'agents') {
      const selected = this.selectedIn(0);
      const isOne = selected?.kind === 'agent';
      const least = this.size.clone().multiplyScalar(isOne ? 0.3 : 0.1);
      camera.follow(this.panes.map(({ picture }) => picture.world), isOne ? selected.index : null, least, seconds);
    }

    this.followButton.ariaPressed = String(camera.mode === 'agents');
    this.zoomButton.hidden = session.selection === null;
  }

  private frameSelection(seconds: number): void {
    const { run, kind, index } = this.session.selection!;
    const pane = this.panes.at(run);
    if (pane !== undefined) {
      const { picture: { world }, protocol } = pane;
      const box = kind === 'agent' ? boundsAround(world, null, [index])
        : boundsAround(world, index, protocol.parties(world.run));
      this.camera.frame(box, this.size.clone().multiplyScalar(SELECTION_SHARE), seconds);
    }
  }
}

const clearColour = new Color();

function scaleBar(scale: number): { pixels: number; text: string } | null {
  const length = gridStep(scale, 60);
  if (length < 0.01) {
    return null;
  }

  const text = length >= 1000 ? `${formatNumber(length / 1000)} km` : `${formatNumber(length)} m`;
  return { pixels: length * scale, text };
}
