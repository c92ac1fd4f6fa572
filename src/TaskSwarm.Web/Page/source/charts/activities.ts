import { create } from '../common/dom';
import type { Playback } from '../run/playback';
import { colour, isDark } from '../common/theme';

/** What a bar stands for and how it looks: a row of `ActivityColours` (TaskSwarm.Reports), which plots use too. */
export interface Activity {
  /** Its name in the legend; empty if the colour only tells neighbours apart. */
  name: string;
  /** As `#rrggbb`. */
  light: string;
  dark: string;
  role: 'work' | 'waste' | 'pause' | 'down' | 'closed';
  pattern: 'solid' | 'hatched' | 'dotted';
}

/** For the bars of a run whose file names no activities. */
const WORK: Activity = { name: 'work', light: '#0072b2', dark: '#3a9fe0', role: 'work', pattern: 'solid' };
export const DOWN: Activity = { name: 'down', light: '#d55e00', dark: '#ff7a33', role: 'down', pattern: 'hatched' };

/** The time after an agent has left the run. */
export const GONE: Activity = { name: 'gone', light: '#bfc4cb', dark: '#565d67', role: 'down', pattern: 'hatched' };

const TILE = 6;

/** The first numbers in the column `bar.kind`, as in `WorkLog` (TaskSwarm.Reports). */
export const WORK_KIND = 0;
export const DOWN_KIND = 1;

/** The number of the activity of plain work. */
export const PLAIN_WORK = 0;

/** The activities by the numbers in the columns `bar.activity` and `state.activity`. */
export function activitiesOf(run: Playback): Activity[] {
  const text = new TextDecoder().decode(run.column<Uint8Array<ArrayBuffer>>('activity.looks'));
  return text === '' ? run.header.barKinds.map((_, kind) => (kind === DOWN_KIND ? DOWN : WORK))
    : JSON.parse(text) as Activity[];
}

/** Turns what was drawn into pixels: otherwise Chromium prints the drawing commands, and leaves out patterns. */
export function flatten(context: CanvasRenderingContext2D): void {
  context.putImageData(context.getImageData(0, 0, context.canvas.width, context.canvas.height), 0, 0);
}

/** Fills for one canvas in the present theme. Activities of one role and name look as the first of them, in any run. */
export class Fills {
  private readonly made = new Map<string, { fill: string | CanvasPattern; ink: string }>();
  private readonly theme = isDark() ? 'dark' : 'light';

  constructor(private readonly context: CanvasRenderingContext2D, first: Activity[] = []) {
    first.forEach((activity) => this.of(activity));
  }

  /** The fill of a bar, and the colour of a text on it. */
  of(activity: Activity): { fill: string | CanvasPattern; ink: string } {
    const key = `${activity.role} ${activity.name || activity.light}`;
    let made = this.made.get(key);
    if (made === undefined) {
      const own = activity[this.theme];
      const [red, green, blue] = [1, 3, 5].map((at) => parseInt(own.slice(at, at + 2), 16));
      made = {
        fill: activity.pattern === 'solid' ? own : this.patternOf(activity.pattern, own),
        ink: 0.3 * red! + 0.59 * green! + 0.11 * blue! > 125 ? '#101317' : '#ffffff',
      };
      this.made.set(key, made);
    }

    return made;
  }

  private patternOf(pattern: 'hatched' | 'dotted', own: string): CanvasPattern {
    const tile = create('canvas', { width: TILE, height: TILE });
    const brush = tile.getContext('2d')!;
    brush.fillStyle = brush.strokeStyle = own;
    if (pattern === 'dotted') {
      brush.fillRect(0, 0, TILE, TILE);
      brush.fillStyle = colour('--paper');
      brush.globalAlpha = 0.6;
      brush.fillRect(2, 2, 2, 2);
    } else {
      brush.lineWidth = 1.6;
      for (const shift of [-TILE, 0, TILE]) {
        brush.moveTo(shift - 1, TILE + 1);
        brush.lineTo(shift + TILE + 1, -1);
      }

      brush.stroke();
    }

    return this.context.createPattern(tile, 'repeat')!;
  }
}
