import { Fills, flatten } from './activities';
import { create, fitCanvas } from '../common/dom';
import { formatNumber } from '../common/format';
import type { Playback } from '../run/playback';
import { crowdOf, namedActivities } from './rows';
import { colour } from '../common/theme';

const [WIDTH, HEIGHT] = [14, 10];

/** The entries of a Gantt chart's legend, for a list of the class `gantt-legend`, in the present theme. */
export function legendOf(runs: Playback[]): HTMLElement[] {
  const entry = (text: string, draw: (context: CanvasRenderingContext2D) => void) => {
    const swatch = create('canvas', { 'aria-hidden': 'true' });
    const context = fitCanvas(swatch, WIDTH, HEIGHT);
    draw(context);
    flatten(context);
    return create('li', {}, swatch, text);
  };
  const entries = namedActivities(runs).map((activity) => entry(activity.name, (context) => {
    context.fillStyle = new Fills(context).of(activity).fill;
    context.fillRect(0, 0, WIDTH, HEIGHT);
  }));
  const most = crowdOf(runs);
  return most === 0 ? entries : [entry(`tasks at once, 0 to ${formatNumber(most)} in each row`, (context) => {
    context.fillStyle = colour('--accent');
    context.globalAlpha = 0.6;
    context.fill(new Path2D(`M0 ${HEIGHT}l5-${HEIGHT}l4 6l5-3V${HEIGHT}z`));
  }), ...entries];
}
