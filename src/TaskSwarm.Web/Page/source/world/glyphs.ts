import { CanvasTexture, LinearFilter, LinearMipmapNearestFilter, NoColorSpace } from 'three';

/*
 * The signs of agents and tasks in one texture. They are drawn in two channels, so that the same sign can have any
 * colour and theme: red is what takes the sign's colour, green what takes the colour of the background.
 */
const CELL = 64;
const COLUMNS = 16;
const TAU = 2 * Math.PI;

/** Silhouettes of agents that move, with their nose up, and of those that do not; squads take them in turn. */
const MOVING = [
  'M0-1 .78.8 0 .42-.78.8Z',
  'M0-1C.2-.6.66-.25.66.25A.66.66 0 0 1-.66.25C-.66-.25-.2-.6 0-1Z',
  'M0-1 .62.05 0 .95-.62.05Z',
  'M0-1 .6-.35.6.8-.6.8-.6-.35Z',
  'M0-1 .24-.25.98.35.98.65.2.4.14.9-.14.9-.2.4-.98.65-.98.35-.24-.25Z',
];
const STANDING = [
  'M.8 0A.8.8 0 0 1-.8 0 .8.8 0 0 1 .8 0Z',
  'M.46-.8.92 0 .46.8-.46.8-.92 0-.46-.8Z',
  'M0-.98.98 0 0 .98-.98 0Z',
  'M0-.92.88.68-.88.68Z',
  'M-.3-.9.3-.9.3-.3.9-.3.9.3.3.3.3.9-.3.9-.3.3-.9.3-.9-.3-.3-.3Z',
];

const SQUARE = 'M-.72-.5A.22.22 0 0 1-.5-.72H.5A.22.22 0 0 1 .72-.5V.5A.22.22 0 0 1 .5.72H-.5A.22.22 0 0 1-.72.5Z';
const TRIANGLE = 'M0-.92.98.8H-.98Z';
const EXCLAMATION = 'M0-.3V.16M0 .48V.58';

/** Signs by their number in the texture. */
export const Glyph = {
  /** A plain triangle that is no picture. */
  plain: -1,
  down: 20, dot: 21, shadow: 22, place: 23, halo: 24,
  point: 31, taskOpen: 25, taskAwarded: 26, taskStarted: 27, taskDone: 28, taskLost: 29, taskCancelled: 30,
  stop: 240, wait: 241, go: 242, prominent: 243, origin: 244, destination: 245, taskLate: 246,
} as const;

/** Which of the silhouettes an agent has. */
export interface Outline {
  shape: number;
  moves: boolean;
}

/** The sign of an agent: filled if it is busy, hollow if it is idle. */
export function agentGlyph(squad: number, moves: boolean, isFilled: boolean): number {
  return (squad % MOVING.length) * 4 + (moves ? 2 : 0) + (isFilled ? 1 : 0);
}

/** How far to the right of an agent and above it its number stands, as a share of its size. */
export const BADGE_OFFSET = 0.45;

/** The number of tasks that an agent holds; more than 99 are `99+`. */
export function badgeGlyph(count: number): number {
  return 32 + Math.min(count, 100);
}

/** The same number without a disc, to be written into an agent's sign. */
export function countGlyph(count: number): number {
  return badgeGlyph(count) + 100;
}

export const GLYPH_GRID = COLUMNS;

let sheet: HTMLCanvasElement | null = null;

/** All signs for the graphics card. */
export function drawGlyphs(): CanvasTexture {
  const texture = new CanvasTexture(sheet ??= drawSheet());
  texture.colorSpace = NoColorSpace;
  texture.premultiplyAlpha = true;
  texture.flipY = false;
  texture.minFilter = LinearMipmapNearestFilter;
  texture.magFilter = LinearFilter;
  return texture;
}

/** One sign in its colours, from 0 to 1, as the graphics card draws it. */
export function paintGlyph(glyph: number, tint: readonly number[], paper: readonly number[]): HTMLCanvasElement {
  const image = (sheet ??= drawSheet()).getContext('2d')!
    .getImageData(glyph % COLUMNS * CELL, Math.floor(glyph / COLUMNS) * CELL, CELL, CELL);
  const { data } = image;
  for (let at = 0; at < data.length; at += 4) {
    data.set(tint.map((value, channel) => data[at]! * value + data[at + 1]! * paper[channel]!), at);
  }

  const canvas = document.createElement('canvas');
  canvas.width = canvas.height = CELL;
  canvas.getContext('2d')!.putImageData(image, 0, 0);
  return canvas;
}

/** Draws all signs; their sizes are those of the largest use, smaller ones come from mip levels. */
function drawSheet(): HTMLCanvasElement {
  const canvas = document.createElement('canvas');
  canvas.width = canvas.height = CELL * COLUMNS;
  const context = canvas.getContext('2d', { willReadFrequently: true })!;
  const draw = (cell: number, paint: () => void) => {
    context.save();
    context.translate((cell % COLUMNS + 0.5) * CELL, (Math.floor(cell / COLUMNS) + 0.5) * CELL);
    context.scale(0.4 * CELL, 0.4 * CELL);
    context.lineJoin = context.lineCap = 'round';
    paint();
    context.restore();
  };
  const fill = (path: Path2D, isBack = false) => {
    context.fillStyle = isBack ? '#0f0' : '#f00';
    context.fill(path);
  };
  const stroke = (path: Path2D, width: number, isBack = false) => {
    context.strokeStyle = isBack ? '#0f0' : '#f00';
    context.lineWidth = width;
    context.stroke(path);
  };

  for (let squad = 0; squad < MOVING.length; squad++) {
    [STANDING[squad]!, MOVING[squad]!].forEach((shape, moves) => {
      const path = new Path2D(shape);
      draw(agentGlyph(squad, moves === 1, true), () => {
        stroke(path, 0.4, true);
        fill(path);
      });
      draw(agentGlyph(squad, moves === 1, false), () => {
        stroke(path, 0.4, true);
        fill(path, true);
        context.clip(path);
        stroke(path, 0.52);
      });
    });
  }

  const disc = new Path2D(STANDING[0]);
  const cross = new Path2D('M-.36-.36.36.36M.36-.36-.36.36');
  draw(Glyph.down, () => {
    stroke(disc, 0.5, true);
    fill(disc);
    stroke(cross, 0.26, true);
  });
  draw(Glyph.dot, () => fill(disc));
  draw(Glyph.halo, () => stroke(disc, 0.16));
  draw(Glyph.shadow, () => {
    const shade = context.createRadialGradient(0, 0, 0, 0, 0, 1);
    shade.addColorStop(0, '#f00');
    shade.addColorStop(1, 'transparent');
    context.fillStyle = shade;
    context.fillRect(-1, -1, 2, 2);
  });
  draw(Glyph.place, () => {
    const path = new Path2D('M-.8.75V-.2L0-.85.8-.2V.75Z');
    stroke(path, 0.35, true);
    fill(path);
    fill(new Path2D('M-.25.75V.1H.25V.75Z'), true);
  });
  draw(Glyph.point, () => {
    stroke(disc, 0.3);
    fill(new Path2D('M.25 0A.25.25 0 0 1-.25 0 .25.25 0 0 1 .25 0Z'));
  });
  drawTasks(draw, fill, stroke);
  drawRoadSigns(draw, fill, stroke);
  const write = (count: number, size: number) => {
    // Browsers do not draw fonts below a pixel: the text is drawn large and scaled down.
    context.scale(0.1, 0.1);
    context.font = `700 ${size}px system-ui, sans-serif`;
    context.textAlign = 'center';
    context.fillText(count > 99 ? '99+' : String(count), 0, 0.36 * size);
  };
  for (let count = 1; count <= 100; count++) {
    draw(badgeGlyph(count), () => {
      stroke(disc, 0.4, true);
      fill(disc);
      context.fillStyle = '#0f0';
      write(count, count < 10 ? 13 : count > 99 ? 8 : 11);
    });
    draw(countGlyph(count), () => {
      context.fillStyle = '#f00';
      write(count, count < 10 ? 16 : count > 99 ? 10 : 14);
    });
  }

  return canvas;
}

type Draw = (cell: number, paint: () => void) => void;
type Fill = (path: Path2D, isBack?: boolean) => void;
type Stroke = (path: Path2D, width: number, isBack?: boolean) => void;

/** Discs with a figure, so that their colour is not all that tells them apart. */
function drawRoadSigns(draw: Draw, fill: Fill, stroke: Stroke): void {
  const disc = new Path2D(STANDING[0]);
  const figures = [
    [Glyph.stop, 'M-.4 0H.4'], [Glyph.wait, 'M0 0V.01'], [Glyph.go, 'M-.32.14 0-.24.32.14'],
    [Glyph.prominent, 'M-.42 0H.42M0-.42V.42'], [Glyph.origin, 'M0 .42V-.38M-.32-.08 0-.42.32-.08'],
    [Glyph.destination, 'M0-.42V.38M-.32.08 0 .42.32.08'],
  ] as const;
  for (const [glyph, figure] of figures) {
    draw(glyph, () => {
      stroke(disc, 0.4, true);
      fill(disc);
      stroke(new Path2D(figure), glyph === Glyph.prominent ? 0.3 : 0.22, true);
    });
  }
}

/** Tasks are squares: hollow while nobody has them, half full once awarded, full while somebody works. */
function drawTasks(draw: Draw, fill: Fill, stroke: Stroke): void {
  const square = new Path2D(SQUARE);
  const frame = () => {
    stroke(square, 0.45, true);
    fill(square, true);
    stroke(square, 0.2);
  };
  draw(Glyph.taskOpen, frame);
  draw(Glyph.taskAwarded, () => {
    frame();
    fill(new Path2D('M-.72.6V0H.72V.6Z'));
  });
  draw(Glyph.taskStarted, () => {
    frame();
    fill(square);
  });
  draw(Glyph.taskDone, () => {
    stroke(square, 0.45, true);
    fill(square);
    stroke(new Path2D('M-.38.02-.1.32.4-.3'), 0.22, true);
  });
  draw(Glyph.taskLost, () => {
    stroke(square, 0.45, true);
    fill(square);
    stroke(new Path2D('M-.32-.32.32.32M.32-.32-.32.32'), 0.22, true);
  });
  draw(Glyph.taskLate, () => {
    const triangle = new Path2D(TRIANGLE);
    stroke(triangle, 0.4, true);
    fill(triangle);
    stroke(new Path2D(EXCLAMATION), 0.2, true);
  });
  draw(Glyph.taskCancelled, () => {
    frame();
    stroke(new Path2D('M-.35 0H.35'), 0.2);
  });
}

/** Turns of a circle for callers that draw rings. */
export const CIRCLE = Array.from({ length: 49 }, (_, i) => [Math.cos(i * TAU / 48), Math.sin(i * TAU / 48)] as const);

/** Signs as they stand in the legend, with their colours in page.css. Null stands for an agent's outline. */
const LEGEND: Record<string, [path: string | null, isHollow: boolean, detail: string]> = {
  'agent-busy': [null, false, ''],
  'agent-transferring': [null, false, ''],
  'agent-loading': [null, false, ''],
  'agent-waiting': [null, false, ''],
  'agent-idle': [null, true, ''],
  'agent-up': [null, false, ''],
  'agent-down': [STANDING[0]!, false, 'M-.36-.36.36.36M.36-.36-.36.36'],
  'task-open': [SQUARE, true, ''],
  'task-awarded': [SQUARE, true, 'M-.5.3H.5'],
  'task-started': [SQUARE, false, ''],
  'task-done': [SQUARE, false, 'M-.38.02-.1.32.4-.3'],
  'task-late': [TRIANGLE, false, EXCLAMATION],
  'task-dropped': [SQUARE, true, 'M-.35 0H.35'],
  'task-lost': [SQUARE, false, 'M-.32-.32.32.32M.32-.32-.32.32'],
};

/** A sign for the legend, in the colour of the text around it. Agents get the outline of their markers. */
export function legendSign(name: string, outline: Outline): SVGSVGElement {
  const [path, isHollow, detail] = LEGEND[name]!;
  const space = 'http://www.w3.org/2000/svg';
  const picture = document.createElementNS(space, 'svg');
  picture.setAttribute('viewBox', '-1 -1 2 2');
  picture.ariaHidden = 'true';
  const add = (d: string, className: string) => {
    const shape = document.createElementNS(space, 'path');
    shape.setAttribute('d', d);
    shape.setAttribute('class', className);
    picture.append(shape);
  };
  add(path ?? (outline.moves ? MOVING : STANDING)[outline.shape % MOVING.length]!, isHollow ? 'hollow' : '');
  if (detail !== '') {
    add(detail, isHollow ? 'hollow wide' : 'detail');
  }

  return picture;
}
