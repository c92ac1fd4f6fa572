import { Box3, OrthographicCamera, PerspectiveCamera, Vector3 } from 'three';
import { mechanicsOf } from '../run/mechanics';
import { isUpIn, type Playback } from '../run/playback';
import type { Snapshot, Stage } from './snapshot';

/** Pixels around the world that belong to texts. */
export interface Margins {
  above: number;
  below: number;
  beside: number;
}

/** From where a volume is seen at first: from the front, above. */
const DIRECTION = new Vector3(-0.28, -0.8, 0.55).normalize();

/** How fast the camera follows moving agents, per second. */
const PURSUIT = 3;

/** Agents that keep together in so small a part of their world are followed from the start. */
const SMALL_PART = 0.12;

/** For this share of a run after its crash, an agent is kept in view with those that move. */
const AFTER_CRASH = 0.1;

/** Pixels between the world and a card, for the tags of agents at its edge. */
const BESIDE_CARD = 40;

/** A part of the world, in its own coordinates. */
export interface Box {
  min: Vector3;
  max: Vector3;
}

/** The box around the worlds of all runs. */
export function stageOf(runs: Playback[]): Stage {
  const box = { min: new Vector3(Infinity, Infinity, Infinity), max: new Vector3(-Infinity, -Infinity, -Infinity) };
  for (const { header } of runs) {
    box.min.min(new Vector3(...header.box.min));
    box.max.max(new Vector3(...header.box.max));
  }

  return { middle: box.min.clone().lerp(box.max, 0.5).setZ(box.min.z), size: box.max.sub(box.min) };
}

/**
 * The camera of all panes. It shows the whole world, or follows the agents that move, until the user moves it.
 * Coordinates are relative to the middle of the world's floor.
 */
export class Camera {
  readonly target = new Vector3();
  object: OrthographicCamera | PerspectiveCamera = new OrthographicCamera();
  mode: 'world' | 'agents' | 'selection' | 'free' = 'world';
  /** Distance at which signs have their size; 0 in a flat world. */
  readonly depth = { value: 0 };
  /** How much wider than high a unit is: graphs have no shape of their own and fill the pane. */
  stretch = 1;
  margins: Margins = { above: 0, below: 0, beside: 0 };
  /** Pixels at the right that belong to a card. */
  reserved = 0;
  /** The most that the world may be stretched. */
  private elasticity = 1;
  private width = 1;
  private height = 1;

  /** Looks at a new world. */
  start(run: Playback): void {
    const isVolume = run.space === 'volume';
    this.object = isVolume ? new PerspectiveCamera(38) : new OrthographicCamera();
    this.target.set(0, 0, 0);
    this.object.position.copy(isVolume ? DIRECTION : new Vector3(0, 0, 1));
    this.object.up.set(0, isVolume ? 0 : 1, isVolume ? 1 : 0);
    this.depth.value = 0;
    this.mode = 'world';
    this.elasticity = run.space !== 'graph' ? 1 : run.column('edge.from').length > 0 ? 3 : 1.5;
  }

  resize(width: number, height: number): void {
    const { object } = this;
    [this.width, this.height] = [width, height];
    if (object instanceof OrthographicCamera) {
      const half = width / 2 / this.stretch;
      [object.left, object.right, object.bottom, object.top] = [-half, half, -height / 2, height / 2];
      [object.near, object.far] = [-1e7, 1e7];
    } else {
      object.setViewOffset(width, height, this.reserved / 2, 0, width, height);
    }

    object.updateProjectionMatrix();
  }

  /** Pixels for each unit of the world, in a volume at the distance of the target. */
  get scale(): number {
    const { object } = this;
    return object instanceof OrthographicCamera ? object.zoom
      : this.height / (2 * Math.tan(object.fov * Math.PI / 360) * object.position.distanceTo(this.target));
  }

  /** Shows a box as large as it fits. */
  fit(centre: Vector3, size: Vector3, share = 1): void {
    const { object, target } = this;
    if (object instanceof OrthographicCamera) {
      const { above, below, beside } = this.margins;
      const right = Math.max(beside, this.reserved > 0 ? this.reserved + BESIDE_CARD : 0);
      const [across, up] = [Math.max(this.width - beside - right, 50), Math.max(this.height - above - below, 50)];
      const [x, y] = [across / Math.max(size.x, 1e-6), up / Math.max(size.y, 1e-6)];
      const stretch = Math.min(Math.max(x / y, 1 / this.elasticity), this.elasticity);
      if (stretch !== this.stretch) {
        this.stretch = stretch;
        this.resize(this.width, this.height);
      }

      const zoom = Math.min(x / stretch, y);
      object.zoom *= (zoom / object.zoom) ** share;
      const shift = (right - beside) / 2 / object.zoom / stretch;
      target.lerp(new Vector3(centre.x + shift, centre.y + (above - below) / 2 / object.zoom, 0), share);
      object.position.set(target.x, target.y, 1e6);
      object.quaternion.identity();
    } else {
      const arm = this.mode === 'world' ? DIRECTION.clone() : object.position.clone().sub(target).normalize();
      const before = object.position.distanceTo(target);
      const distance = this.distanceFor(object, arm, size);
      object.setViewOffset(this.width, this.height, this.reserved / 2, 0, this.width, this.height);
      target.lerp(centre, share);
      object.position.copy(target).addScaledVector(arm, before + share * (distance - before));
      object.lookAt(target);
      this.depth.value = distance;
      [object.near, object.far] = [distance / 1000, distance * 100];
    }

    object.updateProjectionMatrix();
  }

  /** Keeps the agents that move in view; `seconds` since the last call, or Infinity to be there at once. */
  follow(worlds: Snapshot[], selected: number | null, least: Vector3, seconds: number): void {
    this.frame(boundsOf(worlds, selected), least, seconds);
  }

  /** The same for a box; null leaves the camera where it is. */
  frame(box: Box | null, least: Vector3, seconds: number): void {
    if (box !== null) {
      const size = box.max.clone().sub(box.min).multiplyScalar(1.25).max(least);
      this.fit(box.min.add(box.max).multiplyScalar(0.5), size, 1 - Math.exp(-PURSUIT * seconds));
    }
  }

  /** Moves or zooms with the keyboard. */
  nudge(right: number, up: number, zoom: number): void {
    const { object, target } = this;
    this.mode = 'free';
    if (object instanceof OrthographicCamera) {
      const step = new Vector3(right / this.stretch, up, 0).multiplyScalar(60 / object.zoom);
      object.position.add(step);
      target.add(step);
      object.zoom *= zoom;
    } else {
      const arm = object.position.clone().sub(target).applyAxisAngle(object.up, right * 0.12).divideScalar(zoom);
      object.position.copy(target).add(arm);
      object.position.z += up * arm.length() * 0.1;
      object.lookAt(target);
    }

    object.updateProjectionMatrix();
  }

  /** The distance from which all corners of a box around the target are in view. */
  private distanceFor(camera: PerspectiveCamera, arm: Vector3, size: Vector3): number {
    const right = new Vector3().crossVectors(camera.up, arm).normalize();
    const up = new Vector3().crossVectors(arm, right);
    const tangent = 0.88 * Math.tan(camera.fov * Math.PI / 360);
    let distance = 1e-6;
    for (let bits = 0; bits < 8; bits++) {
      const corner = new Vector3((bits & 1) - 0.5, (bits >> 1 & 1) - 0.5, (bits >> 2) - 0.5).multiply(size);
      const across = Math.abs(corner.dot(right)) * this.height / (this.width - this.reserved);
      distance = Math.max(distance, corner.dot(arm) + Math.max(Math.abs(corner.dot(up)), across) / tangent);
    }

    return distance;
  }
}

/** Whether a run's agents keep so close together that its whole world is mostly empty. */
export function isNarrow(world: Snapshot): boolean {
  const { run: { header }, size } = world;
  // Where orders and streets are matters, however few vehicles there are.
  if (world.run.isFleet || world.run.column('road.x').length > 0) {
    return false;
  }

  const parts = [0.15, 0.35, 0.55, 0.75, 0.95].map((part) => {
    world.moveTo(part * header.end);
    const box = boundsOf([world], null);
    if (box === null) {
      return 1;
    }

    // Agents on a line cover no area, however far apart they are.
    const [x, y] = [box.max.x - box.min.x, box.max.y - box.min.y];
    const length = Math.hypot(x, y) / Math.max(Math.hypot(size[0], size[1]), 1e-9);
    return Math.max(x * y / Math.max(size[0] * size[1], 1e-9), length * length / 2);
  });
  return Math.max(...parts) < SMALL_PART;
}

/** The box around a task and some agents, or only these; null if none of them has a place. */
export function boundsAround(world: Snapshot, task: number | null, agents: number[]): Box | null {
  const places = agents.map((agent) => new Vector3().fromArray(world.positions, 3 * agent));
  if (task !== null && world.run.column('task.placed')[task] > 0) {
    places.push(new Vector3(...world.placeOf('task', task)), new Vector3(...world.placeOf('task', task, 'to')));
  }

  const box = new Box3().setFromPoints(places.filter(({ x }) => Number.isFinite(x)));
  return box.isEmpty() ? null : box;
}

/** The box around the agents that move or have just crashed, or around one; null if there are none. */
function boundsOf(worlds: Snapshot[], selected: number | null): Box | null {
  const box = { min: new Vector3(Infinity, Infinity, Infinity), max: new Vector3(-Infinity, -Infinity, -Infinity) };
  const at = new Vector3();
  for (const { positions, status, moves, run, time } of worlds) {
    const crashed = new Set(mechanicsOf(run).crashes
      .filter((crash) => crash.at <= time && time < crash.at + AFTER_CRASH * run.header.end).map(({ agent }) => agent));
    const matters = (agent: number): boolean => isUpIn(status[agent]) || crashed.has(agent);
    for (let agent = 0; agent < status.length; agent++) {
      if (selected === null ? moves[agent] && matters(agent) : agent === selected) {
        at.fromArray(positions, 3 * agent);
        if (!Number.isNaN(at.x)) {
          box.min.min(at);
          box.max.max(at);
          // The ground gives heights a meaning.
          box.min.z = 0;
        }
      }
    }
  }

  return box.min.x <= box.max.x ? box : null;
}
