import { button, create } from '../common/dom';
import { formatInstant, formatNumber } from '../common/format';
import { runChoice } from './links';
import { download } from '../shell/saving';
import { capital } from '../run/figures';
import type { Change, Panel, Session } from '../run/session';
import { agentSheet, taskSheet, toCsv, type Cell, type Sheet } from './sheets';
import { formatValue } from '../common/values';

/** Rows on the page; the file has all. */
const MOST_ROWS = 500;

const SHEETS = { task: taskSheet, agent: agentSheet };
const UNITS = { count: '', share: '1', span: 's' };
const BY_NAME = new Intl.Collator('en', { numeric: true });

type Kind = keyof typeof SHEETS;

/** The agents or the tasks of a run at its end, to sort, filter and save. */
export class TablePanel implements Panel {
  readonly element: HTMLElement;
  private readonly kinds = create('div', { class: 'choice', role: 'group', 'aria-label': 'Rows' });
  private readonly choice = create('div');
  private readonly filter = create('input', {
    type: 'search', placeholder: 'Filter: late, van-2', 'aria-label': 'Filter rows', input: () => this.show(),
  });
  private readonly table = create('table');
  private readonly note = create('p', { class: 'empty' });

  private chosen: Kind | null = null;
  private run = 0;
  private sheet: Sheet = { columns: [], rows: [], numbers: [] };
  private order = { column: -1, sign: 1 };

  constructor(private readonly session: Session) {
    this.element = create(
      'section', { class: 'sheet', 'aria-label': 'Table' },
      create(
        'div', { class: 'bar-of-tools' }, this.kinds, this.choice, this.filter, button('Save CSV', () => this.save())),
      create('div', { class: 'rows', tabindex: 0 }, this.table, this.note));
  }

  update(changes: ReadonlySet<Change>): void {
    if (changes.has('runs')) {
      this.read();
    }
  }

  private get kind(): Kind {
    return this.chosen ?? (this.session.runs[this.run]!.taskCount > 0 ? 'task' : 'agent');
  }

  private read(): void {
    const { runs } = this.session;
    this.run = Math.max(Math.min(this.run, runs.length - 1), 0);
    if (runs.length === 0) {
      return;
    }

    this.kinds.replaceChildren(...(['task', 'agent'] as const).map((kind) => button(
      kind === 'task' ? capital(`${runs[this.run]!.header.run.noun}s`) : 'Agents', () => {
        [this.chosen, this.order] = [kind, { column: -1, sign: 1 }];
        this.read();
      }, { 'aria-pressed': String(kind === this.kind) })));
    this.choice.replaceChildren(runChoice(this.session, this.run, (run) => {
      this.run = run;
      this.read();
    }));
    this.sheet = SHEETS[this.kind](runs[this.run]!);
    this.show();
  }

  /** The numbers of the rows that pass the filter, in the chosen order; empty cells come last. */
  private select(): number[] {
    const { rows } = this.sheet;
    const words = this.filter.value.toLowerCase().split(/[\s,]+/);
    const found = [...rows.keys()].filter((row) => {
      const text = rows[row]!.filter((cell) => typeof cell === 'string').join('\n').toLowerCase();
      return words.every((word) => text.includes(word));
    });
    const { column, sign } = this.order;
    return column < 0 ? found : found.sort((first, second) => {
      const [a, b] = [rows[first]![column] ?? null, rows[second]![column] ?? null];
      return a === null || b === null ? Number(a === null) - Number(b === null)
        : sign * (typeof a === 'string' ? BY_NAME.compare(a, b as string) : a - (b as number));
    });
  }

  private show(): void {
    const { columns, rows, numbers } = this.sheet;
    const found = this.select();
    const used = [...columns.keys()].filter((column) => rows.some((row) => row[column] !== null));
    this.table.replaceChildren(
      create('thead', {}, create('tr', {}, ...used.map((column) => this.makeTitle(column)))),
      create('tbody', {}, ...found.slice(0, MOST_ROWS).map((index) => create(
        'tr', {}, create('th', { scope: 'row' }, button(
          String(rows[index]![0]), () => this.session.select({ run: this.run, kind: this.kind, index: numbers[index] }),
          { class: 'link' })),
        ...used.slice(1).map((column) => create(
          'td', { class: columns[column]!.type }, this.format(rows[index]![column] ?? null, column)))))));
    const noun = this.kind === 'task' ? this.session.runs[this.run]?.header.run.noun : this.kind;
    this.note.textContent = found.length === 0 ? `No ${noun} ${rows.length === 0 ? 'to list' : 'matches'}.`
      : found.length <= MOST_ROWS ? ''
      : `${formatNumber(found.length - MOST_ROWS)} more rows: filter, sort or save them.`;
  }

  private makeTitle(column: number): HTMLElement {
    const { title, label, type } = this.sheet.columns[column]!;
    const isChosen = this.order.column === column;
    const sort = () => {
      this.order = { column, sign: isChosen ? -this.order.sign : type === 'text' || type === 'instant' ? 1 : -1 };
      this.show();
      this.table.querySelector<HTMLElement>('[aria-sort] button')?.focus();
    };
    return create(
      'th', { scope: 'col', class: type, 'aria-sort': isChosen && (this.order.sign > 0 ? 'ascending' : 'descending') },
      button(label ?? title, sort, { class: 'link quiet' }));
  }

  private format(cell: Cell, column: number): string {
    const { type } = this.sheet.columns[column]!;
    return typeof cell !== 'number' || type === 'text' ? String(cell ?? '')
      : type === 'instant' ? formatInstant(this.session, cell) : formatValue(cell, UNITS[type]);
  }

  private save(): void {
    const { columns, rows } = this.sheet;
    const text = toCsv(columns, this.select().map((row) => rows[row]!));
    // Excel needs the mark to read UTF-8.
    download(new Blob(['\uFEFF', text], { type: 'text/csv' }), this.session.runs[this.run]!, `-${this.kind}s.csv`);
  }
}
