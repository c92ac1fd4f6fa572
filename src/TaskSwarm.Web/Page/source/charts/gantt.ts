import { AXIS, drawTimeAxis, scaleAcross, TimeScale } from './axis';
import { barsOf, visibleBars, WHOLE_ROW } from './bars';
import { button, create, fitCanvas } from '../common/dom';
import { formatSpan, formatTime } from '../common/format';
import { listenToGestures } from './gestures';
import { legendOf } from './legend';
import { findPartings, listRows, ORDERS, sortRows, type Order, type Row } from './order';
import { lanesOf, RowPainter, type Lanes } from './rows';
import type { Change, Panel, Session } from '../run/session';
import { indexIn, LETTERS, selectedSubject } from '../run/subjects';
import { colour } from '../common/theme';

const MOST_NAMES = 300;
const FONT = '11px system-ui, sans-serif';

/** A bar or an empty place under the pointer. */
interface Hit {
  row: Row;
  run: number;
  bar: number;
  time: number;
}

/** Who does what: a row for each agent, with its work as bars; two runs are drawn below each other in each row. */
export class GanttPanel implements Panel {
  readonly element: HTMLElement;
  private readonly axis = create('canvas', { class: 'time-axis', 'aria-hidden': 'true' });
  private readonly canvas = create('canvas', { class: 'gantt-bars', 'aria-hidden': 'true' });
  private readonly names = create('div', { class: 'gantt-names', role: 'group', 'aria-label': 'Agents' });
  private readonly sheet = create('div', { class: 'gantt-sheet' }, this.canvas, this.names);
  private readonly scroller = create('div', { class: 'gantt-scroll', tabindex: '-1' }, this.sheet);
  private readonly cursor = create('div', { class: 'now', 'aria-hidden': 'true' });
  private readonly tip = create('div', { class: 'tip', hidden: true });
  private readonly empty = create('p', { class: 'empty', hidden: true });
  private readonly legend = create('ul', { class: 'gantt-legend', 'aria-label': 'Legend', tabindex: '-1' });
  private readonly order = create('select', { 'aria-label': 'Sort agents by' });

  private rows: Row[] = [];
  /** The top of each row, and the height of all. */
  private tops = new Float64Array(1);
  private arrangedFor = '';
  /** What the names were last shown for. */
  private named: { key: string; tops: Float64Array } | null = null;
  /** Pixels that the bars of a row take at least: more for a thumb. */
  private leastRow = 0;
  private scale = new TimeScale(0, 1, 0, 1);
  private isQueued = false;

  constructor(private readonly session: Session) {
    this.element = create(
      'section', { class: 'gantt', 'aria-label': 'Gantt chart' },
      create(
        'div', { class: 'chart-head' }, this.axis, create('label', {}, create('span', {}, 'Sort by'), this.order),
        this.legend),
      create('div', { class: 'gantt-chart' }, this.scroller, this.cursor, this.empty, this.tip));
    this.order.addEventListener('change', () => this.arrange(true));
    this.scroller.addEventListener('scroll', () => this.queue());
    listenToGestures(this.canvas, session, {
      scale: () => this.scale,
      tap: (event) => this.click(event),
      hover: (event) => (event === null ? (this.tip.hidden = true) : this.showTip(event)),
      scroll: (by) => (this.scroller.scrollTop -= by),
    });
    this.names.addEventListener('keydown', (event) => this.moveByKey(event));
  }

  update(changes: ReadonlySet<Change>): void {
    if (changes.has('runs') || changes.has('layout')) {
      this.legend.replaceChildren(...legendOf(this.session.runs));
      const least = parseFloat(getComputedStyle(this.element).getPropertyValue('--least-row')) || 0;
      if (changes.has('runs') || least !== this.leastRow) {
        this.leastRow = least;
        this.arrange(false);
      }
    }

    if (changes.has('selection')) {
      this.reveal();
    }

    if (['runs', 'selection', 'layout', 'span', 'difference'].some((change) => changes.has(change as Change))) {
      this.draw();
    }

    this.moveCursor();
  }

  /** Sorts the agents again where that is asked for or needed: rows of a run that goes on stay where they are. */
  private arrange(isAsked: boolean): void {
    const { runs } = this.session;
    const key = runs.map((run) => `${run.header.run.id} ${run.agentCount} ${run.header.run.state}`).join();
    if (runs.length === 0 || (key === this.arrangedFor && !isAsked)) {
      findPartings(this.rows, runs);
      this.measureRows();
      return;
    }

    if (key !== this.arrangedFor) {
      this.offerOrders();
    }

    this.arrangedFor = key;
    this.rows = listRows(runs);
    sortRows(this.rows, this.order.value as Order, runs);
    this.measureRows();
    this.draw();
  }

  private offerOrders(): void {
    const { runs } = this.session;
    const chosen = this.order.value;
    const orders = (Object.keys(ORDERS) as Order[]).filter((order) => order !== 'parting' || runs.length > 1);
    this.order.replaceChildren(...orders.map((order) => create('option', { value: order }, ORDERS[order])));
    this.order.value = orders.includes(chosen as Order) ? chosen : 'number';
  }

  private measureRows(): void {
    const { runs } = this.session;
    const tops = new Float64Array(this.rows.length + 1);
    this.rows.forEach((row, index) => {
      tops[index + 1] = tops[index]! + 4 + this.lanesIn(row).reduce((sum, { total }) => sum + total, 0);
    });
    this.tops = tops;
    this.sheet.style.height = `${tops[this.rows.length]}px`;
    const hasBars = runs.some((run) => barsOf(run).from.length > 0);
    this.empty.hidden = hasBars || runs.length === 0;
    this.empty.textContent = this.session.isLive ? 'No work has begun yet.'
      : 'No agent of this run works on tasks or fails: there is nothing to chart.';
    this.scroller.hidden = !hasBars;
  }

  /** Where the bars of each run lie in a row. */
  private lanesIn({ agents }: Row): Lanes[] {
    return lanesOf(this.session.runs, agents, this.leastRow);
  }

  private queue(): void {
    if (!this.isQueued) {
      this.isQueued = true;
      requestAnimationFrame(() => {
        this.isQueued = false;
        this.draw();
        this.moveCursor();
      });
    }
  }

  private draw(): void {
    const { clientWidth: width, clientHeight: height, scrollTop } = this.scroller;
    if (width === 0 || height === 0) {
      return;
    }

    this.scale = scaleAcross(this.element, this.session.view);
    const axis = fitCanvas(this.axis, width, AXIS);
    const ticks = drawTimeAxis(axis, this.scale, AXIS, this.session.clock);
    const context = fitCanvas(this.canvas, width, height);
    this.canvas.style.marginBottom = `${-height}px`;
    const start = Math.max(this.rowAt(scrollTop), 0);
    const end = Math.min(this.rowAt(scrollTop + height) + 1, this.rows.length);
    context.font = FONT;
    context.textBaseline = 'middle';
    this.drawLetters(context, start, end);
    context.save();
    context.beginPath();
    context.rect(this.scale.left, 0, this.scale.width, height);
    context.clip();
    context.textAlign = 'left';
    const painter = new RowPainter(context, this.scale, this.session.runs, this.selectedTasks());
    for (let row = start; row < end; row++) {
      this.drawRow(context, painter, this.rows[row]!, this.tops[row]! - scrollTop);
    }

    this.drawParting(context, height);
    context.restore();
    // Last, but behind everything: also behind the shade of closed shifts.
    context.globalCompositeOperation = 'destination-over';
    this.drawGrid(context, ticks, start, end, height);
    context.globalCompositeOperation = 'source-over';
    this.showNames(start, end);
  }

  private drawGrid(
    context: CanvasRenderingContext2D, ticks: number[], start: number, end: number, height: number): void {
    const { scrollTop, clientWidth } = this.scroller;
    context.strokeStyle = colour('--line');
    context.lineWidth = 1;
    context.beginPath();
    for (const x of ticks) {
      context.moveTo(x + 0.5, 0);
      context.lineTo(x + 0.5, height);
    }

    const { selection } = this.session;
    for (let row = start; row < end; row++) {
      const y = Math.round(this.tops[row + 1]! - scrollTop) - 0.5;
      if (selection?.kind === 'agent' && this.rows[row]!.agents[selection.run] === selection.index) {
        context.fillStyle = colour('--raised');
        context.fillRect(0, this.tops[row]! - scrollTop, clientWidth, this.tops[row + 1]! - this.tops[row]!);
      }

      context.moveTo(0, y);
      context.lineTo(clientWidth, y);
    }

    context.globalAlpha = 0.6;
    context.stroke();
    context.globalAlpha = 1;
  }

  /** Says beside each name which bars are of which run. */
  private drawLetters(context: CanvasRenderingContext2D, start: number, end: number): void {
    if (this.session.runs.length < 2) {
      return;
    }

    context.fillStyle = colour('--faint');
    context.textAlign = 'right';
    for (let row = start; row < end; row++) {
      let y = this.tops[row]! - this.scroller.scrollTop + 2;
      this.lanesIn(this.rows[row]!).forEach(({ total }, run) => {
        context.fillText(LETTERS[run]!, this.scale.left - 5, y + total / 2);
        y += total;
      });
    }
  }

  /** The number of the selected task in each run. */
  private selectedTasks(): (number | null)[] {
    const selected = selectedSubject(this.session);
    return this.session.runs.map((run) => (
      selected?.selection.kind === 'task' ? indexIn(run, selected.run, selected.selection) : null));
  }

  private drawRow(context: CanvasRenderingContext2D, painter: RowPainter, row: Row, top: number): void {
    let y = top + 2;
    this.lanesIn(row).forEach((lanes, run) => {
      if (row.agents[run]! >= 0) {
        painter.draw(run, row.agents[run]!, y, lanes);
      }

      y += lanes.total;
    });
    if (row.parting < Infinity) {
      const x = this.scale.x(row.parting);
      context.fillStyle = colour('--ink');
      context.beginPath();
      context.moveTo(x - 4, top);
      context.lineTo(x + 4, top);
      context.lineTo(x, top + 5);
      context.fill();
    }
  }

  /** A line where the two runs part. */
  private drawParting(context: CanvasRenderingContext2D, height: number): void {
    const at = this.session.runs.length > 1 ? this.session.difference?.event?.at : undefined;
    if (at !== undefined) {
      const x = Math.round(this.scale.x(at)) + 0.5;
      context.strokeStyle = colour('--ink');
      context.lineWidth = 1;
      context.setLineDash([4, 3]);
      context.beginPath();
      context.moveTo(x, 0);
      context.lineTo(x, height);
      context.stroke();
      context.setLineDash([]);
    }
  }

  /** Names are buttons, so that they can be reached by keyboard and read aloud; of very many only the visible ones. */
  private showNames(start: number, end: number): void {
    const isAll = this.rows.length <= MOST_NAMES;
    const [from, to] = isAll ? [0, this.rows.length] : [start, end];
    const { selection } = this.session;
    const key = [from, to, selection?.kind, selection?.run, selection?.index].join();
    if (this.named?.key === key && this.named.tops === this.tops) {
      return;
    }

    this.named = { key, tops: this.tops };
    const focused = Number((document.activeElement as HTMLElement | null)?.dataset['row'] ?? -1);
    while (this.names.childElementCount > to - from) {
      this.names.lastElementChild!.remove();
    }

    while (this.names.childElementCount < to - from) {
      this.names.append(button('', (event: MouseEvent) => this.choose(event.currentTarget as HTMLElement)));
    }

    [...this.names.children].forEach((child, offset) => {
      const element = child as HTMLElement;
      const index = from + offset;
      const { name, agents } = this.rows[index]!;
      const isSelected = selection?.kind === 'agent' && agents[selection.run] === selection.index;
      const top = this.tops[index]!;
      element.dataset['row'] = String(index);
      element.textContent = element.title = name;
      element.ariaPressed = String(isSelected);
      element.tabIndex = offset === 0 || isSelected ? 0 : -1;
      element.style.transform = `translateY(${top}px)`;
      element.style.height = `${this.tops[index + 1]! - top - 1}px`;
    });
    if (focused >= from && focused < to) {
      (this.names.children[focused - from] as HTMLElement).focus({ preventScroll: true });
    }
  }

  private choose(element: HTMLElement): void {
    const row = this.rows[Number(element.dataset['row'])]!;
    const run = row.agents.findIndex((agent) => agent >= 0);
    this.session.select({ run, kind: 'agent', index: row.agents[run]! });
  }

  /** Arrows go from agent to agent. */
  private moveByKey(event: KeyboardEvent): void {
    const step = { ArrowUp: -1, ArrowDown: 1, PageUp: -10, PageDown: 10 }[event.key];
    const row = Number((event.target as HTMLElement).dataset['row']);
    if (step === undefined || Number.isNaN(row)) {
      return;
    }

    event.preventDefault();
    event.stopPropagation();
    const next = Math.min(Math.max(row + step, 0), this.rows.length - 1);
    this.scrollTo(next);
    this.draw();
    this.names.querySelector<HTMLElement>(`[data-row='${next}']`)?.focus({ preventScroll: true });
  }

  private scrollTo(row: number): void {
    const { scrollTop, clientHeight } = this.scroller;
    const [top, bottom] = [this.tops[row]!, this.tops[row + 1]!];
    if (top < scrollTop || bottom > scrollTop + clientHeight) {
      this.scroller.scrollTop = top < scrollTop ? top : bottom - clientHeight;
    }
  }

  /** Scrolls to the selected agent, or to the one that works on the selected task. */
  private reveal(): void {
    const selected = selectedSubject(this.session);
    if (selected === null || this.scroller.contains(document.activeElement)) {
      return;
    }

    const { run, selection: { kind, index, run: number } } = selected;
    const agent = kind === 'agent' ? index : run.taskAt(index, this.session.time)?.agent ?? -1;
    const row = this.rows.findIndex(({ agents }) => agents[number] === agent);
    if (agent >= 0 && row >= 0) {
      this.scrollTo(row);
    }
  }

  private moveCursor(): void {
    this.scale.place(this.cursor, this.scroller.hidden ? NaN : this.session.time);
  }

  private rowAt(y: number): number {
    let low = 0;
    let high = this.rows.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.tops[middle + 1]! <= y) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }

    return low;
  }

  private hit(event: PointerEvent | MouseEvent): Hit | null {
    const box = this.scroller.getBoundingClientRect();
    const x = event.clientX - box.left;
    const y = event.clientY - box.top + this.scroller.scrollTop;
    const index = this.rowAt(y);
    const row = this.rows[index];
    if (row === undefined || x < this.scale.left) {
      return null;
    }

    let top = this.tops[index]! + 2;
    const lanes = this.lanesIn(row);
    let run = 0;
    for (; run < lanes.length - 1 && y >= top + lanes[run]!.total; run++) {
      top += lanes[run]!.total;
    }

    const time = this.scale.time(x);
    return { row, run, time, bar: this.barAt(row.agents[run]!, run, time, y - top, lanes[run]!) };
  }

  private barAt(agent: number, run: number, time: number, y: number, lanes: Lanes): number {
    if (agent < 0) {
      return -1;
    }

    const playback = this.session.runs[run]!;
    const bars = barsOf(playback);
    const lane = Math.floor(y / lanes.height);
    const reach = 2 * ((this.scale.to - this.scale.from) / this.scale.width);
    const [from, to] = visibleBars(bars, agent, playback.ticks(time - reach), playback.ticks(time + reach));
    let found = -1;
    for (let bar = to - 1; bar >= from; bar--) {
      const isAcross = (bars.lane[bar] === lane && !lanes.isCrowded) || bars.lane[bar] === WHOLE_ROW;
      // A short task between long drives is what the user aims at.
      if (isAcross && playback.seconds(bars.to[bar]!) >= time - reach && (found < 0 || bars.task[found]! < 0)) {
        found = found < 0 || bars.task[bar]! >= 0 ? bar : found;
      }
    }

    return found;
  }

  private click(event: PointerEvent): void {
    const hit = this.hit(event);
    if (hit === null) {
      return;
    }

    const { row, run, bar, time } = hit;
    const task = bar < 0 ? -1 : barsOf(this.session.runs[run]!).task[bar]!;
    if (task >= 0) {
      this.session.select({ run, kind: 'task', index: task });
    } else if (row.agents[run]! >= 0) {
      this.session.select({ run, kind: 'agent', index: row.agents[run]! });
    }

    this.session.seek(time);
  }

  private showTip(event: PointerEvent): void {
    const hit = this.hit(event);
    this.canvas.classList.toggle('on-bar', hit !== null && hit.bar >= 0);
    if (hit === null || hit.bar < 0) {
      this.tip.hidden = true;
      return;
    }

    const run = this.session.runs[hit.run]!;
    const bars = barsOf(run);
    const [from, to] = [run.seconds(bars.from[hit.bar]!), Math.min(run.seconds(bars.to[hit.bar]!), run.header.end)];
    const timeOf = (at: number) => formatTime(at, (to - from) / 20, this.session.clock);
    this.tip.replaceChildren(
      create('strong', {}, run.header.tasks[bars.task[hit.bar]!] ?? hit.row.name),
      ` ${bars.activities[bars.activity[hit.bar]!]!.name || 'work'} · ${hit.row.name}`,
      create('br'), `${timeOf(from)} to ${timeOf(to)}, ${formatSpan(to - from)}`);
    this.tip.hidden = false;
    const box = this.element.getBoundingClientRect();
    const chart = this.tip.offsetParent!.getBoundingClientRect();
    const left = Math.min(event.clientX - chart.left + 12, box.width - this.tip.offsetWidth - 8);
    const below = event.clientY - chart.top + 16;
    const top = below + this.tip.offsetHeight < chart.height ? below : below - this.tip.offsetHeight - 28;
    this.tip.style.transform = `translate(${Math.round(left)}px, ${Math.round(top)}px)`;
  }
}
