import { flatten } from './activities';
import { AXIS, drawTimeAxis, TimeScale } from './axis';
import { barsOf } from './bars';
import { create } from '../common/dom';
import { legendOf } from './legend';
import { listRows } from './order';
import { lanesOf, RowPainter } from './rows';
import type { Session } from '../run/session';
import { colour } from '../common/theme';

const LINE = 12;

/** Dots for each pixel: enough for a printer. */
const RATIO = 2;

/** The Gantt chart of all agents and the whole time as a legend and one picture, whose rows are lowered to fit. */
export function drawWholeGantt(
  { runs, begin, end, clock }: Session, width: number, mostHeight: number): HTMLElement[] {
  if (runs.every((run) => barsOf(run).from.length === 0)) {
    return [];
  }

  const rows = listRows(runs).map((row) => {
    const lanes = lanesOf(runs, row.agents);
    return { ...row, lanes, height: lanes.reduce((sum, { total }) => sum + total, 4) };
  });
  const whole = rows.reduce((sum, { height }) => sum + height, 0);
  const squeeze = Math.min((mostHeight - AXIS) / whole, 1);
  const height = AXIS + whole * squeeze;
  const canvas = create('canvas', {
    width: RATIO * width, height: Math.ceil(RATIO * height), role: 'img', 'aria-label': 'Gantt chart of the whole run',
  });
  const context = canvas.getContext('2d', { willReadFrequently: true })!;
  context.scale(RATIO, RATIO);
  const gutter = 12 + 6.5 * Math.min(rows.reduce((most, { name }) => Math.max(most, name.length), 6), 24);
  const scale = new TimeScale(begin, Math.max(end, 1e-6), gutter, width - gutter);
  const ticks = drawTimeAxis(context, scale, AXIS, clock);
  context.fillStyle = colour('--line');
  ticks.forEach((x) => context.fillRect(x, AXIS, 0.5, height));
  const painter = new RowPainter(context, scale, runs, runs.map(() => null));
  let [top, named] = [AXIS, 0];
  for (const { name, agents, lanes, height: own } of rows) {
    const middle = top + own * squeeze / 2;
    if (middle >= named + LINE) {
      named = middle;
      context.fillStyle = colour('--ink');
      context.fillText(name, 0, middle, gutter - 6);
    }

    context.save();
    context.beginPath();
    context.rect(gutter, 0, width, height);
    context.clip();
    context.translate(0, top);
    context.scale(1, squeeze);
    lanes.reduce((y, lane, run) => {
      if (agents[run]! >= 0) {
        painter.draw(run, agents[run]!, y, lane);
      }

      return y + lane.total;
    }, 2);
    context.restore();
    top += own * squeeze;
  }

  flatten(context);
  return [create('ul', { class: 'gantt-legend', 'aria-label': 'Legend' }, ...legendOf(runs)), canvas];
}
