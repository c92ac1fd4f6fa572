import type { Matrix4 } from 'three';
import { parseColour, type Rgb } from './batches';
import { colour } from '../common/theme';

/** An agent or a task of one run. */
export interface Item {
  kind: 'agent' | 'task';
  index: number;
}

/** A part of a pane, in pixels. */
export type Rectangle = readonly [left: number, top: number, width: number, height: number];

/** How a run is seen: the camera, the size of its pane in pixels, and the moment. */
export interface View {
  /** From the world to the clip space. */
  matrix: Matrix4;
  width: number;
  height: number;
  /** Pixels for each unit of the world; in a `volume` at the distance of the camera's target. */
  scale: number;
  /** How many times that along the x axis. */
  stretch: number;
  /** Simulated seconds. */
  time: number;
  /** Simulated seconds for each second. */
  speed: number;
  isPlaying: boolean;
  /** Real time in milliseconds. */
  now: number;
  /** Where texts lie over the world. */
  texts: Rectangle[];
  selected: Item | null;
  hovered: Item | null;
}

/** Where point number `index` of a list is on the pane, in pixels; null if it has no place or is behind the camera. */
export function project(places: Float32Array, index: number, view: View): { x: number; y: number } | null {
  const x = places[3 * index]!;
  const y = places[3 * index + 1]!;
  const z = places[3 * index + 2]!;
  const m = view.matrix.elements;
  const w = m[3]! * x + m[7]! * y + m[11]! * z + m[15]!;
  // No place is NaN, which is not greater either.
  return w > 0 ? {
    x: (0.5 + 0.5 * (m[0]! * x + m[4]! * y + m[8]! * z + m[12]!) / w) * view.width,
    y: (0.5 - 0.5 * (m[1]! * x + m[5]! * y + m[9]! * z + m[13]!) / w) * view.height,
  } : null;
}

export interface Palette {
  paper: Rgb;
  ink: Rgb;
  faint: Rgb;
  line: Rgb;
  busy: Rgb;
  good: Rgb;
  warn: Rgb;
  bad: Rgb;
  squads: Rgb[];
  /** Red and green of signals. */
  stop: Rgb;
  go: Rgb;
  prominent: Rgb;
  /** For agents that have a colour each. */
  own: Rgb[];
}

/** The colours of the theme, for the graphics card. */
export function readPalette(): Palette {
  const read = (name: string) => parseColour(colour(name));
  return {
    paper: read('--paper'), ink: read('--ink'), faint: read('--faint'), line: read('--line'), busy: read('--accent'),
    good: read('--good'), warn: read('--orange'), bad: read('--red'),
    squads: ['--accent', '--orange', '--green', '--pink', '--sky', '--yellow'].map(read),
    stop: read('--stop'), go: read('--go'), prominent: read('--prominent'),
    own: Array.from({ length: 10 }, (_, index) => read(`--own-${index + 1}`)),
  };
}

/** The colour that is a part, 0 to 1, of the way from one to another. */
export function mix(from: Rgb, to: Rgb, part: number): Rgb {
  return [from[0] + part * (to[0] - from[0]), from[1] + part * (to[1] - from[1]), from[2] + part * (to[2] - from[2])];
}

/** The distance between lines of a grid that are at least some pixels apart: 1, 2 or 5 times a power of ten. */
export function gridStep(scale: number, pixels: number): number {
  const least = pixels / scale;
  const power = 10 ** Math.floor(Math.log10(least));
  return [1, 2, 5, 10].map((factor) => factor * power).find((step) => step >= least) ?? 10 * power;
}
