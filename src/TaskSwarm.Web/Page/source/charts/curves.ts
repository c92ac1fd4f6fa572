import uPlot from 'uplot';
import { AXIS, drawTimeAxis, gridOf, scaleAcross, STEPS, TimeScale } from './axis';
import { barsOf } from './bars';
import { button, create, fitCanvas, write } from '../common/dom';
import { listenToGestures } from './gestures';
import { stepAt } from '../run/figures';
import type { Playback } from '../run/playback';
import { chooseFirst, seriesOf, type Series } from './series';
import type { Change, Panel, Session } from '../run/session';
import { LETTERS } from '../run/subjects';
import { colour, SERIES } from '../common/theme';
import { formatShort, formatValue } from '../common/values';

const MOST_CHARTS = 12;

/** Pixels; charts that do not fit with this height are reached by scrolling. */
const LEAST_HEIGHT = 80;

/** Pixels for the labels of values. */
const VALUE_AXIS = 58;

/** Steps of an axis that shows lengths of time. */
const SECONDS = [...[-6, -5, -4, -3, -2, -1].flatMap((power) => [1, 2, 5].map((step) => step * 10 ** power)), ...STEPS];

/** Steps of an axis that shows counts. */
const WHOLE = [0, 1, 2, 3, 4, 5, 6, 7].flatMap((power) => [1, 2, 5].map((step) => step * 10 ** power));

/** Metrics that only runs have in which something is learned, beside the group `learning`. */
const OF_MODELS = ['model.accuracy', 'model.accuracy.mean', 'model.loss'];

/** The chart on which a run opens: curves if it learns or nobody works, else who does what. */
export function firstChart(run: Playback): 'gantt' | 'curves' {
  const learns = run.header.metrics.some(({ name, group }) => group === 'learning' || OF_MODELS.includes(name));
  return learns || (run.taskCount === 0 && !barsOf(run).load.some((seconds) => seconds > 0)) ? 'curves' : 'gantt';
}

/** Metrics over time, each in a chart of its own below the bar of time; the second run is dashed. */
export class CurvesPanel implements Panel {
  readonly element: HTMLElement;
  private readonly search = create('input', {
    type: 'search', placeholder: 'Find a metric', 'aria-label': 'Find a metric',
  });
  private readonly legend = create(
    'p', { class: 'strokes' }, create('span', { class: 'solid' }, LETTERS[0]!),
    create('span', { class: 'dashed' }, LETTERS[1]!));
  private readonly list = create('ul', { class: 'metric-list', 'aria-label': 'Metrics' });
  private readonly choice = create(
    'details', { class: 'metric-choice', toggle: () => this.showValues() },
    create('summary', {}, 'Metrics'), create('div', {}, this.search, this.list));
  private readonly axis = create('canvas', { class: 'time-axis', 'aria-hidden': 'true' });
  private readonly sheet = create('div');
  private readonly area = create('div', { class: 'charts' }, this.sheet);
  private readonly cursor = create('div', { class: 'now', 'aria-hidden': 'true' });
  private readonly pointer = create('div', { class: 'now pointed', 'aria-hidden': 'true', hidden: true });
  private readonly empty = create('p', { class: 'empty', hidden: true }, 'This run has no metrics over time yet.');

  private chosen: string[] = [];
  /** Whether the user has chosen; until then the first choice follows what moves in a run that goes on. */
  private isOwnChoice = false;
  private known = new Map<string, Series>();
  private charts: { name: string; value: HTMLElement; plot: uPlot }[] = [];
  private options: { name: string; value: HTMLElement; box: HTMLInputElement; item: HTMLElement }[] = [];
  private listedFor = '';
  private arrangedFor = '';
  private scale = new TimeScale(0, 1, 0, 1);
  /** The time under the pointer. */
  private pointed: number | null = null;

  constructor(private readonly session: Session) {
    this.element = create(
      'section', { class: 'curves', 'aria-label': 'Curves' },
      create('div', { class: 'chart-head' }, this.axis, this.choice, this.legend), this.empty, this.area,
      this.pointer, this.cursor);
    this.search.addEventListener('input', () => this.filter());
    this.choice.addEventListener('keydown', (event) => event.key === 'Escape' && (this.choice.open = false));
    this.area.addEventListener('pointerdown', () => (this.choice.open = false));
    const xOf = (event: MouseEvent) => event.clientX - this.element.getBoundingClientRect().left;
    listenToGestures(this.sheet, session, {
      scale: () => this.scale,
      tap: (event) => session.seek(this.scale.time(xOf(event))),
      hover: (event) => {
        this.pointed = event === null || xOf(event) < this.scale.left ? null : this.scale.time(xOf(event));
        this.showValues();
      },
      scroll: (by) => (this.area.scrollTop -= by),
    });
  }

  update(changes: ReadonlySet<Change>): void {
    if (changes.has('runs')) {
      this.listMetrics();
    }

    if (changes.has('runs') || changes.has('layout') || changes.has('span')) {
      this.arrange();
    }

    this.showValues();
  }

  private listMetrics(): void {
    const { runs } = this.session;
    this.known = new Map(runs.flatMap((run) => [...seriesOf(run)]));
    this.empty.hidden = this.known.size > 0;
    this.legend.hidden = runs.length < 2;
    this.chosen = this.isOwnChoice ? this.chosen.filter((name) => this.known.has(name))
      : runs.length > 0 ? chooseFirst(runs[0]!) : [];
    const key = [...this.known.keys()].join();
    if (key === this.listedFor) {
      return;
    }

    this.listedFor = key;
    this.options = [...this.known.values()].map(({ name, title }) => {
      const box = create('input', { type: 'checkbox', change: () => this.toggle(name) });
      const value = create('span', { class: 'value' });
      const label = create('label', {}, box, create('span', { class: 'name' }, title), value);
      return { name, box, value, item: create('li', { title: name }, label) };
    });
    this.list.replaceChildren(...this.options.map(({ item }) => item));
    this.filter();
  }

  private filter(): void {
    const words = this.search.value.toLowerCase().split(/\s+/);
    for (const { name, item } of this.options) {
      const text = `${name} ${this.known.get(name)!.title}`.toLowerCase();
      item.hidden = !words.every((word) => text.includes(word));
    }
  }

  /** A new chart goes on top, where it is seen. */
  private toggle(name: string): void {
    this.isOwnChoice = true;
    this.chosen = this.chosen.includes(name) ? this.chosen.filter((other) => other !== name)
      : [name, ...this.chosen].slice(0, MOST_CHARTS);
    this.arrange();
    this.showValues();
  }

  /** Makes the charts anew if their choice or size has changed, and gives them their data. */
  private arrange(): void {
    const { chosen, session } = this;
    for (const { box, name } of this.options) {
      box.checked = chosen.includes(name);
    }

    const [width, height] = [this.element.clientWidth, this.area.clientHeight];
    if (width === 0 || height === 0) {
      return;
    }

    this.scale = scaleAcross(this.element, session.view);
    drawTimeAxis(fitCanvas(this.axis, width, AXIS), this.scale, AXIS, session.clock);
    const key = [...chosen, session.runs.length, width, height, colour('--ink')].join();
    if (key === this.arrangedFor) {
      this.charts.forEach(({ name, plot }) => plot.setData(this.dataOf(name)));
      return;
    }

    this.arrangedFor = key;
    this.charts.forEach(({ plot }) => plot.destroy());
    this.sheet.replaceChildren();
    // The top of the next chart shows that there are more.
    const fitting = Math.max(Math.floor(height / LEAST_HEIGHT), 1);
    const each = Math.floor(height / (chosen.length > fitting ? fitting + 0.25 : chosen.length)) - 1;
    this.charts = chosen.map((name, index) => {
      const series = this.known.get(name)!;
      const { title } = series;
      const value = create('span', { class: 'value' });
      const remove = button('×', () => this.toggle(name), { class: 'link quiet', 'aria-label': `Remove ${title}` });
      const element = create(
        'figure', { 'aria-label': title },
        create('figcaption', { title: name }, create('span', { class: 'name' }, title), value, remove));
      this.sheet.append(element);
      const options = this.optionsOf(series, colour(SERIES[index % SERIES.length]!), width, each);
      return { name, value, plot: new uPlot(options, this.dataOf(name), element) };
    });
  }

  private optionsOf({ unit, isCount }: Series, stroke: string, width: number, height: number): uPlot.Options {
    const axis = {
      stroke: colour('--faint'), font: '11px system-ui, sans-serif',
      grid: { stroke: colour('--line'), width: 1 }, ticks: { show: false },
    };
    const line = {
      stroke, width: 1.75, points: { show: false }, ...(isCount ? { paths: uPlot.paths.stepped!({ align: 1 }) } : {}),
    };
    const { left, width: inner } = this.scale;
    return {
      width, height,
      padding: [7, width - left - inner, 7, left - VALUE_AXIS],
      legend: { show: false },
      cursor: { show: false },
      scales: {
        x: { time: false, range: () => this.session.view },
        y: { range: (_plot, low, high) => rangeOf(low, high) },
      },
      axes: [
        {
          ...axis, size: 0, space: 1, splits: () => gridOf(this.scale, this.session.clock).times,
          values: (_plot, splits) => splits.map(() => ''),
        },
        {
          ...axis, size: VALUE_AXIS, gap: 6, space: 18,
          ...(unit === 's' ? { incrs: SECONDS } : isCount ? { incrs: WHOLE } : {}),
          values: (_plot, splits, _axis, _space, step) => splits.map((value) => formatShort(value, unit, step)),
        },
      ],
      series: [{}, line, ...(this.session.runs.length > 1 ? [{ ...line, dash: [5, 4] }] : [])],
    };
  }

  private dataOf(name: string): uPlot.AlignedData {
    const tables = this.session.runs.map((run): uPlot.AlignedData => {
      const series = seriesOf(run).get(name);
      const points = new Map<number, number | null>();
      series?.values.forEach(
        (value, row) => points.set(run.seconds(series.times[row]!), Number.isFinite(value) ? value : null));
      if (series?.isCount && run.header.end > run.seconds(series.times.at(-1)!)) {
        points.set(run.header.end, series.values.at(-1)!);
      }

      return [[...points.keys()], [...points.values()]];
    });
    return tables.length === 1 ? tables[0]! : uPlot.join(tables);
  }

  /** Values at the pointer, or at the cursor. */
  private showValues(): void {
    const { runs } = this.session;
    const time = this.pointed ?? this.session.time;
    this.scale.place(this.cursor, this.session.time);
    this.scale.place(this.pointer, this.pointed ?? NaN);
    for (const { name, value } of [...this.charts, ...(this.choice.open ? this.options : [])]) {
      write(value, runs.map((run) => {
        const { times = [], values = [], unit = '' } = seriesOf(run).get(name) ?? {};
        return formatValue(values[stepAt(run, times, time)], unit);
      }).join(' | '));
    }
  }
}

function rangeOf(low: number | null, high: number | null): [number, number] {
  if (low === null || high === null || !Number.isFinite(low) || !Number.isFinite(high)) {
    return [0, 1];
  }

  // Curves that start near zero are drawn from zero, so that their heights can be compared.
  const start = low > 0 && low < 0.6 * high ? 0 : low;
  const room = (high - start) * 0.06 || Math.abs(high) * 0.1 || 1;
  return [start === 0 ? 0 : start - room, high + room];
}
