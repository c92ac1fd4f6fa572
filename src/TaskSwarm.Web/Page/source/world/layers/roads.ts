import type { Rgb, Sprites, Strokes } from '../batches';
import { Glyph } from '../glyphs';
import type { Snapshot } from '../snapshot';
import { mix, type Palette, type View } from '../view';

/** Pixels that a road is wide at least, if its neighbours leave room. */
const WIDTH_LEAST = 7;

/** From this width of a lane in pixels, lanes are marked, and each has its own signal. */
const LANE_SEEN = 8;

/** Pixels that a signal needs for its figure. In a smaller one the figure would only pale the colour. */
const SIGNAL_SEEN = 12;

/** Pixels between the two directions. */
const MEDIAN = 1;

/** By the values of the column `signal.value`; a dark signal has no sign. */
const SIGNALS = [null, [Glyph.stop, 'stop'], [Glyph.wait, 'warn'], [Glyph.go, 'go']] as const;

/** Levels of the mean speed in percent of the limit, from the fastest. They also differ in lightness. */
export function speedLevels({ paper, go, warn, stop }: Palette): { least: number; name: string; tint: Rgb }[] {
  return [
    { least: 60, name: 'free', tint: mix(paper, go, 0.3) },
    { least: 35, name: 'slow', tint: mix(paper, warn, 0.42) },
    { least: 15, name: 'dense', tint: mix(paper, mix(warn, stop, 0.45), 0.66) },
    { least: 1, name: 'jammed', tint: mix(paper, stop, 0.85) },
  ];
}

interface Road {
  /** Its left edge in straight pieces: the ends, and the direction as a unit vector. */
  pieces: { ax: number; ay: number; bx: number; by: number; dx: number; dy: number }[];
  lanes: number;
  /** The number of its leftmost lane among all lanes. */
  firstLane: number;
  /** Metres. */
  width: number;
  stopLine: number;
}

/** Roads in the colours of their speeds, and their signals. From afar they are drawn wider than they are. */
export class Roads {
  private readonly roads: Road[];
  /** The usual length and width of a road, in metres. */
  private readonly usual: { length: number; width: number };
  private readonly heading = new Float32Array(3);

  constructor(private readonly world: Snapshot) {
    const column = (name: string) => world.run.column(`road.${name}`);
    let lanes = 0;
    this.roads = world.linesOf('road').map((line, road) => ({
      pieces: line.slice(1).map(([bx, by], before) => {
        const [ax, ay] = line[before]!;
        const length = Math.hypot(bx - ax, by - ay) || 1;
        return { ax, ay, bx, by, dx: (bx - ax) / length, dy: (by - ay) / length };
      }),
      lanes: column('lanes')[road]!,
      firstLane: (lanes += column('lanes')[road]!) - column('lanes')[road]!,
      width: column('width')[road]!,
      stopLine: column('stop')[road]!,
    }));
    const median = (values: number[]) => values.sort((a, b) => a - b)[values.length >> 1]!;
    this.usual = {
      length: median(this.roads.map(({ pieces }) =>
        pieces.reduce((sum, { ax, ay, bx, by }) => sum + Math.hypot(bx - ax, by - ay), 0))),
      width: median(this.roads.map(({ width }) => width)),
    };
  }

  /** Size of a vehicle's sign in pixels. */
  vehicleSize({ scale }: View): number {
    return Math.min(Math.max(5.5 * scale, this.leastWidth(scale), 5), 26);
  }

  /** Pixels by which vehicles move to their right, to stay on roads that are drawn wider. */
  shift({ scale }: View): number {
    return (Math.max(this.leastWidth(scale) - this.usual.width * scale, 0) + MEDIAN) / 2;
  }

  drawRoads(lines: Strokes, { scale }: View, time: number, palette: Palette): void {
    const levels = speedLevels(palette);
    this.roads.forEach((road, number) => {
      const speed = this.world.run.valueAt('speed', number, time);
      const tint = levels.find(({ least }) => speed >= least)?.tint ?? palette.line;
      const width = this.widthOf(road, scale);
      for (const { ax, ay, bx, by, dx, dy } of road.pieces) {
        const along = (pixels: number, colour: Rgb, thick: number, dash = 0) => {
          const [x, y] = [dy * (pixels + MEDIAN / 2) / scale, -dx * (pixels + MEDIAN / 2) / scale];
          lines.add(ax + x, ay + y, 0, bx + x, by + y, 0, colour, thick, 1, 1, dash);
        };
        along(width / 2, tint, width);
        for (let lane = 1; lane < road.lanes && width / road.lanes >= LANE_SEEN; lane++) {
          along(lane * width / road.lanes, palette.paper, 1, 16);
        }
      }
    });
    // Crossings belong to no road.
    for (const road of this.roads.filter(({ stopLine }) => stopLine > 0)) {
      const { bx, by, dx, dy } = road.pieces.at(-1)!;
      const back = this.setback(road, scale) / scale;
      lines.add(bx - back * dx, by - back * dy, 0, bx, by, 0, palette.line, 2 * this.widthOf(road, scale) + MEDIAN);
    }
  }

  /** From afar, the signal of the middle lane stands beside the road for all. */
  drawSignals(sprites: Sprites, { scale }: View, time: number, palette: Palette): void {
    for (const road of this.roads) {
      const { bx, by, dx, dy } = road.pieces.at(-1)!;
      const width = this.widthOf(road, scale);
      const lane = width / road.lanes;
      const isNear = lane >= LANE_SEEN;
      const size = isNear ? Math.min(1.2 * lane, 22) : Math.min(2.1 * this.leastWidth(scale), SIGNAL_SEEN);
      const back = this.setback(road, scale) + (isNear ? -0.5 : 0.4) * size;
      this.heading.set([dx, dy, 0]);
      for (let number = 0; number < road.lanes; number++) {
        const signal = (isNear || number === road.lanes >> 1)
          && SIGNALS[this.world.run.valueAt('signal', road.firstLane + number, time)];
        const right = MEDIAN / 2 + (isNear ? (number + 0.5) * lane : width + 0.4 * size);
        if (signal) {
          sprites.add(bx, by, 0, size < SIGNAL_SEEN ? Glyph.dot : signal[0], size, palette[signal[1]], 1,
            right * dy - back * dx, -right * dx - back * dy, this.heading);
        }
      }
    }
  }

  private leastWidth(scale: number): number {
    return Math.min(Math.max(this.usual.length * scale / 8, 1.5), WIDTH_LEAST);
  }

  private widthOf(road: Road, scale: number): number {
    return Math.max(road.width * scale, this.leastWidth(scale));
  }

  /** Pixels from the middle of a crossing to the stop line. */
  private setback(road: Road, scale: number): number {
    return Math.max(road.stopLine * scale, this.widthOf(road, scale) + MEDIAN / 2);
  }
}
