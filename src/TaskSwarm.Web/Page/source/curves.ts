import uPlot from 'uplot';
import { formatTick, STEPS, timeStep, timeTicks } from './axis';
import { button, create } from './dom';
import { lastUpTo, type Playback } from './playback';
import type { Change, Panel, Session } from './session';
import { LETTERS } from './subjects';
import { colour, SERIES } from './theme';
import { formatShort, formatValue, metricTitle } from './values';

const MOST_CHARTS = 12;
const FIRST_CHARTS = 4;

/** What people look at first, in any kind of scenario: for each pattern the first metric that moves in this run. */
const FIRST_CHOICE = [
  /rmse.*mean|accuracy$|\.error|disagreement|order\.phi\.corr$/, /loss$/, /^tasks\.success\.rate$/, /tardiness\.total/,
  /first\.token.*p95/, /^objective|^best\.known\.gap/, /^energy/, /^cost\.(total|usd)|^worth|profit/,
  /deadline\.misses/, /distance/, /makespan/, /utilisation/, /rounds|exchanges/,
];

/** Metrics of every run, which say less about what it is for. */
const COMMON = /^(failures|kernel|negotiation|network|tasks)\./;

/** Steps of an axis that shows lengths of time. */
const SECONDS = [...[-6, -5, -4, -3, -2, -1].flatMap((power) => [1, 2, 5].map((step) => step * 10 ** power)), ...STEPS];

interface Chart {
  name: string;
  element: HTMLElement;
  value: HTMLElement;
  line: HTMLElement;
  plot: uPlot;
}

/** Metrics over time, each in a chart of its own; the second run is dashed. */
export class CurvesPanel implements Panel {
  readonly element: HTMLElement;
  private readonly search = create('input', {
    type: 'search', placeholder: 'Find a metric', 'aria-label': 'Find a metric',
  });
  private readonly legend = create(
    'p', { class: 'strokes' }, create('span', { class: 'solid' }, LETTERS[0]!),
    create('span', { class: 'dashed' }, LETTERS[1]!));
  private readonly list = create('ul', { class: 'metric-list', 'aria-label': 'Metrics' });
  private readonly area = create('div', { class: 'charts' });
  private readonly empty = create('p', { class: 'empty', hidden: true }, 'This run has no metrics over time yet.');

  private chosen: string[] = [];
  /** Whether the user has chosen; until then the first choice follows what moves in a run that goes on. */
  private isOwnChoice = false;
  private charts: Chart[] = [];
  private options: { name: string; unit: string; value: HTMLElement; box: HTMLInputElement; item: HTMLElement }[] = [];
  private listedFor = '';
  private arrangedFor = '';
  /** The instants whose values are shown, as text: they change far less often than the cursor. */
  private shownAt = '';
  /** The time under the pointer. */
  private pointed: number | null = null;

  constructor(private readonly session: Session) {
    this.element = create(
      'section', { class: 'curves', 'aria-label': 'Curves' },
      create('div', { class: 'metric-choice' }, this.search, this.legend, this.list), this.empty, this.area);
    this.search.addEventListener('input', () => this.filter());
  }

  update(changes: ReadonlySet<Change>): void {
    if (changes.has('runs')) {
      this.listMetrics();
    }

    if (changes.has('runs') || changes.has('layout')) {
      this.arrange();
    } else if (changes.has('span') || changes.has('difference')) {
      this.charts.forEach(({ name, plot }) => plot.setData(this.dataOf(name)));
    }

    this.showValues(changes.has('runs'));
  }

  private listMetrics(): void {
    const listed = this.session.runs.flatMap(({ header }) => header.metrics);
    const metrics = new Map(listed.map((metric) => [metric.name, metric]));
    this.empty.hidden = metrics.size > 0;
    this.legend.hidden = this.session.runs.length < 2;
    this.chosen = this.isOwnChoice ? this.chosen.filter((name) => metrics.has(name))
      : this.session.runs.length > 0 ? chooseFirst(this.session.runs[0]!) : [];
    const key = [...metrics.keys()].join();
    if (key === this.listedFor) {
      return;
    }

    this.listedFor = key;
    this.options = [...metrics.values()].map(({ name, unit }) => {
      const box = create('input', { type: 'checkbox', change: () => this.toggle(name) });
      const value = create('span', { class: 'value' });
      const title = create('span', { class: 'name' }, metricTitle(name));
      return { name, unit, box, value, item: create('li', { title: name }, create('label', {}, box, title, value)) };
    });
    this.options.sort((a, b) => a.name.localeCompare(b.name));
    this.list.replaceChildren(...this.options.map(({ item }) => item));
    this.filter();
  }

  private filter(): void {
    const words = this.search.value.toLowerCase().split(/\s+/);
    for (const { name, item } of this.options) {
      const text = `${name} ${metricTitle(name)}`.toLowerCase();
      item.hidden = !words.every((word) => text.includes(word));
    }
  }

  private toggle(name: string): void {
    this.isOwnChoice = true;
    this.chosen = this.chosen.includes(name) ? this.chosen.filter((other) => other !== name)
      : [...this.chosen, name].slice(-MOST_CHARTS);
    this.arrange();
    this.showValues(true);
  }

  /** Makes the charts that are missing, and gives all their size and data. */
  private arrange(): void {
    const { chosen } = this;
    for (const { box, name } of this.options) {
      box.checked = chosen.includes(name);
    }

    const { clientWidth: width, clientHeight: height } = this.area;
    const key = [...chosen, this.session.runs.length, width, height, colour('--ink')].join();
    if (key === this.arrangedFor) {
      this.charts.forEach(({ name, plot }) => plot.setData(this.dataOf(name)));
      return;
    }

    this.arrangedFor = key;
    this.charts.forEach(({ plot, element }) => {
      plot.destroy();
      element.remove();
    });
    this.charts = [];
    if (width === 0 || height === 0) {
      return;
    }

    const columns = Math.max(Math.min(chosen.length, Math.floor(width / 235)), 1);
    const rows = Math.ceil(chosen.length / columns);
    const size = { width: Math.floor(width / columns) - 1, height: Math.max(Math.floor(height / rows), 120) };
    this.area.style.setProperty('--columns', String(columns));
    this.charts = chosen.map((name, index) => this.makeChart(name, index, size));
    this.moveLines();
  }

  private makeChart(name: string, index: number, size: { width: number; height: number }): Chart {
    const unit = this.options.find((option) => option.name === name)?.unit ?? '';
    const value = create('span', { class: 'value' });
    const title = metricTitle(name);
    const remove = button('×', () => this.toggle(name), { class: 'link quiet', 'aria-label': `Remove ${title}` });
    const element = create(
      'figure', { 'aria-label': title },
      create('figcaption', { title: name }, create('span', { class: 'name' }, title), value, remove));
    this.area.append(element);
    const stroke = colour(SERIES[index % SERIES.length]!);
    const plot = new uPlot(
      this.optionsOf(unit, stroke, { ...size, height: size.height - 26 }), this.dataOf(name), element);
    const line = create('div', { class: 'now' });
    plot.over.append(line);
    plot.over.addEventListener('click', (event) => this.session.seek(plot.posToVal(event.offsetX, 'x')));
    plot.over.addEventListener('dblclick', () => this.session.zoom(0, Infinity));
    plot.over.addEventListener('wheel', (event) => this.wheel(event, plot), { passive: false });
    plot.over.addEventListener('mousemove', (event) => this.point(plot.posToVal(event.offsetX, 'x')));
    plot.over.addEventListener('mouseleave', () => this.point(null));
    return { name, element, value, line, plot };
  }

  private optionsOf(unit: string, stroke: string, size: { width: number; height: number }): uPlot.Options {
    const axis = {
      stroke: colour('--faint'), font: '11px system-ui, sans-serif',
      grid: { stroke: colour('--line'), width: 1 }, ticks: { show: false },
    };
    const points = { show: false };
    const stepOf = (from: number, to: number) => timeStep(to - from, (size.width - 66) / (to < 3600 ? 45 : 64));
    return {
      ...size,
      padding: [6, 16, 0, 0],
      legend: { show: false },
      cursor: { y: false, sync: { key: 'curves' }, drag: { x: true, setScale: false }, points: { size: 5 } },
      scales: {
        x: { time: false, range: () => this.session.view },
        y: { range: (_plot, low, high) => rangeOf(low, high) },
      },
      axes: [
        {
          ...axis, size: 23, gap: 5,
          splits: (_plot, _axis, from, to) => timeTicks(from, to, stepOf(from, to), this.session.clock),
          values: ({ scales: { x } }, splits) => splits.map(
            (at) => formatTick(at, stepOf(x!.min!, x!.max!), this.session.clock)),
        },
        {
          ...axis, size: 54, gap: 4, space: 26, ...(unit === 's' ? { incrs: SECONDS } : {}),
          values: (_plot, splits, _axis, _space, step) => splits.map((value) => formatShort(value, unit, step)),
        },
      ],
      series: [
        {}, { stroke, width: 1.5, points },
        ...(this.session.runs.length > 1 ? [{ stroke, width: 1.5, dash: [5, 4], points }] : []),
      ],
      hooks: {
        setSelect: [(plot) => {
          if (plot.select.width > 3) {
            const { left, width } = plot.select;
            const [from, to] = [plot.posToVal(left, 'x'), plot.posToVal(left + width, 'x')];
            plot.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
            this.session.zoom(from, to);
          }
        }],
      },
    };
  }

  private dataOf(name: string): uPlot.AlignedData {
    const tables = this.session.runs.map((run): uPlot.AlignedData => {
      const values = valuesOf(run, name);
      return [
        Array.from(run.column<Uint32Array>('curve.time'), (tick) => run.seconds(tick)),
        values === null ? [] : Array.from(values, (value) => (Number.isFinite(value) ? value : null)),
      ];
    });
    return tables.length === 1 ? tables[0]! : uPlot.join(tables);
  }

  private wheel(event: WheelEvent, plot: uPlot): void {
    event.preventDefault();
    const [from, to] = this.session.view;
    const at = plot.posToVal(event.offsetX, 'x');
    const factor = Math.exp(Math.min(Math.max(event.deltaY, -100), 100) * 0.003);
    this.session.zoom(at - (at - from) * factor, at + (to - at) * factor);
  }

  private point(time: number | null): void {
    this.pointed = time;
    this.showValues(false);
  }

  /** Values at the pointer, or at the cursor. */
  private showValues(isForced: boolean): void {
    this.moveLines();
    const { runs } = this.session;
    const time = this.pointed ?? this.session.time;
    const rows = runs.map((run) => {
      const times = run.column<Uint32Array>('curve.time');
      return lastUpTo(times, 0, times.length, time / run.header.tick + 1);
    });
    const key = rows.join();
    if (key === this.shownAt && !isForced) {
      return;
    }

    this.shownAt = key;
    const textAt = (name: string, unit: string) => runs
      .map((run, index) => formatValue(valuesOf(run, name)?.[rows[index]!], unit)).join(' | ');
    for (const option of this.options) {
      option.value.textContent = textAt(option.name, option.unit);
    }

    for (const chart of this.charts) {
      chart.value.textContent = textAt(chart.name, this.options.find(({ name }) => name === chart.name)?.unit ?? '');
    }
  }

  private moveLines(): void {
    for (const { plot, line } of this.charts) {
      const x = plot.valToPos(this.session.time, 'x');
      line.hidden = !(x >= 0 && x <= plot.over.clientWidth + 1);
      line.style.transform = `translateX(${x}px)`;
    }
  }
}

function valuesOf(run: Playback, name: string): Float32Array | null {
  const metric = run.header.metrics.find((candidate) => candidate.name === name);
  return metric === undefined ? null : run.column<Float32Array>(metric.column);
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

/** Metrics to begin with: those that say most, if they change in this run. */
export function chooseFirst(run: Playback): string[] {
  const moving = run.header.metrics.map(({ name }) => name).filter((name) => {
    const values = valuesOf(run, name)!.filter(Number.isFinite);
    return values.some((value) => value !== values[0]);
  });
  const names = FIRST_CHOICE.map((pattern) => moving.find((name) => pattern.test(name)));
  const found = [...new Set(names.filter((name) => name !== undefined))];
  const others = moving.filter((name) => !found.includes(name));
  others.sort((a, b) => Number(COMMON.test(a)) - Number(COMMON.test(b)));
  return [...found, ...others].slice(0, FIRST_CHARTS);
}
