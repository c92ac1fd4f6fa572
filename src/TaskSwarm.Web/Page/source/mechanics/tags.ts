import { draw, line, type Point } from '../common/svg';
import type { Rectangle, View } from '../world/view';

/** The height of a tag, the room beside its text, and the room that it leaves to a sign, in pixels. */
const HEIGHT = 20;
const PADDING = 7;
const SIGN = 12;

/** As `.protocol .tag text` in the styles. */
const FONT = '600 12px system-ui, -apple-system, "Segoe UI", Roboto, "Liberation Sans", sans-serif';

/** A longer text is cut: a typed bid may be a whole record. */
const MOST_CHARACTERS = 52;

/** Where a tag may stand, in the order of trying: directions, and pixels from its place. */
const DIRECTIONS = [[0, -1], [0, 1], [1, 0], [-1, 0], [1, -1], [-1, -1], [1, 1], [-1, 1]];
const DISTANCES = [SIGN + 5, 40, 63, 86, 109, 132];

let ruler: CanvasRenderingContext2D | undefined;

/** Texts in boxes near places of a pane. They cover neither each other, nor those places, nor the pane's own texts. */
export class Tags {
  readonly stems: SVGElement[] = [];
  readonly boxes: SVGElement[] = [];
  readonly placed: Rectangle[] = [];

  private readonly signs: Rectangle[] = [];

  constructor(private readonly view: Pick<View, 'width' | 'height' | 'texts'>) {}

  /** Keeps tags off a sign. */
  spare({ x, y }: Point, radius = SIGN): void {
    this.signs.push([x - radius, y - radius, 2 * radius, 2 * radius]);
  }

  /** Adds a tag at the nearest free spot, if there is one. A place outside the pane has its tag at the edge. */
  add(at: Point, text: string, kind: string): void {
    const shown = text.length > MOST_CHARACTERS ? `${text.slice(0, MOST_CHARACTERS - 1)}…` : text;
    ruler ??= Object.assign(document.createElement('canvas').getContext('2d')!, { font: FONT });
    const spot = this.findSpot(at, ruler.measureText(shown).width + 2 * PADDING);
    if (spot === undefined) {
      return;
    }

    const [x, y, width, height] = spot;
    this.placed.push(spot);
    this.stems.push(line(at, { x: clamp(at.x, x, x + width), y: clamp(at.y, y, y + height) }, `stem ${kind}`));
    this.boxes.push(draw(
      'g', { class: `tag ${kind}` }, draw('rect', { x, y, width, height, rx: 5 }),
      draw('text', { x: x + width / 2, y: y + 14 }, shown)));
  }

  private findSpot(at: Point, width: number): Rectangle | undefined {
    const { view } = this;
    const taken = [...view.texts, ...this.signs, ...this.placed];
    const [x, y] = [clamp(at.x, 0, view.width), clamp(at.y, 0, view.height)];
    return DISTANCES.flatMap((distance) => DIRECTIONS.map(([right, down]): Rectangle => [
      clamp(x + right * (distance + width / 2) - width / 2, 2, view.width - width - 2),
      clamp(y + down * (distance + HEIGHT / 2) - HEIGHT / 2, 2, view.height - HEIGHT - 2), width, HEIGHT,
    ])).find((spot) => !taken.some((other) => overlap(spot, other)));
  }
}

function clamp(value: number, least: number, most: number): number {
  return Math.min(Math.max(value, least), most);
}

function overlap([x, y, width, height]: Rectangle, [left, top, across, down]: Rectangle): boolean {
  return x < left + across + 2 && left < x + width + 2 && y < top + down + 2 && top < y + height + 2;
}
