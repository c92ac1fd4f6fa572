import { BackendError } from '../run/backend';
import { button, create } from '../common/dom';
import { formatNumber } from '../common/format';
import type { Header } from '../run/playback';
import { BY_NAME, BY_OUTCOME, BY_START, figureColumns, type Order, type RunRow, sortRuns } from './runcolumns';
import { formatDate } from '../panels/runs';
import { addressOf, type Outcome, program } from './startbackend';
import { badgeOf } from '../shell/top';
import { formatValue } from '../common/values';

/** The latest runs that are sorted: the figures of each take a question. */
const MOST_RUNS = 50;

/** Rows until all are asked for, so that the gallery begins on the first screen. */
const FEW_ROWS = 5;

/** Time between two looks at runs that go on, in milliseconds. */
const RUNNING_MS = 3000;

/** The latest runs of the store with their figures. They are listed at once; the figures follow one by one. */
export class RecentRuns {
  private readonly note = create('p');
  private readonly filter = create('select', { 'aria-label': 'Runs of' });
  private readonly head = create('tr');
  private readonly body = create('tbody');
  private readonly more = button('', () => {
    this.isOpen = !this.isOpen;
    this.show();
  });
  /** By id and state: a run that has ended since has another outcome. */
  private readonly outcomes = new Map<string, Outcome>();
  private runs: RunRow[] = [];
  private order = BY_START;
  private descends = true;
  private isOpen = false;
  private isAsking = false;
  private timer = 0;

  constructor(private readonly element: HTMLElement, private readonly tell: (error: unknown) => void) {
    element.append(
      create('header', {}, create('h2', {}, 'Your runs'), this.note, this.filter),
      create('div', { class: 'scroll' }, create('table', {}, create('thead', {}, this.head), this.body)), this.more);
    this.filter.addEventListener('change', () => {
      [this.order, this.descends] = [BY_START, true];
      this.show();
    });
  }

  /** Reads the list again. */
  async update(): Promise<void> {
    try {
      this.runs = await program.runs();
    } catch (error) {
      return this.tell(error);
    }

    const names = ['', ...[...new Set(this.runs.map(({ name }) => name))].sort()];
    if (names.join() !== [...this.filter.options].map(({ value }) => value).join()) {
      const chosen = this.filter.value;
      this.filter.replaceChildren(
        ...names.map((name) => create('option', { value: name, selected: name === chosen }, name || 'all scenarios')));
    }

    this.element.hidden = this.runs.length === 0;
    this.show();
    clearTimeout(this.timer);
    if (this.runs.slice(0, MOST_RUNS).some(({ state }) => state === 'running')) {
      this.timer = setTimeout(() => document.hidden || void this.update(), RUNNING_MS);
    }
  }

  private show(): void {
    const found = this.runs.filter(({ name }) => this.filter.value === '' || name === this.filter.value);
    const latest = found.slice(0, MOST_RUNS).map((run) => ({ ...run, outcome: this.outcomes.get(keyOf(run)) }));
    const figures = figureColumns(latest);
    const isMixed = latest.some(({ kind }) => kind !== latest[0]!.kind);
    const rows = sortRuns(latest, this.order, this.descends).slice(0, this.isOpen ? MOST_RUNS : FEW_ROWS);
    const focused = this.element.querySelector<HTMLElement>('table :focus')?.dataset['key'];
    this.head.replaceChildren(
      this.heading(BY_NAME), this.heading(BY_OUTCOME), ...figures.map((figure) => this.heading(figure, 'number')),
      ...isMixed ? [create('th', { scope: 'col' }, 'figures')] : [], this.heading(BY_START, 'number'));
    this.body.replaceChildren(...rows.map((run) => rowOf(run, [
      ...figures.map(({ text }) => create('td', { class: 'number' }, text(run))),
      ...isMixed ? [create('td', { class: 'quiet' }, measuresOf(run))] : [],
    ])));
    [...this.element.querySelectorAll<HTMLElement>('[data-key]')].find(({ dataset }) => dataset['key'] === focused)
      ?.focus();
    this.note.textContent = found.length > MOST_RUNS ? `the latest ${MOST_RUNS} of ${formatNumber(found.length)}` : '';
    this.more.textContent = this.isOpen ? 'Show fewer' : `Show all ${latest.length}`;
    this.more.hidden = latest.length <= FEW_ROWS;
    void this.complete((this.order === BY_START ? rows : latest).find(({ outcome }) => outcome === undefined));
  }

  /** One question at a time, so that a click on a run or a scenario does not wait behind them. */
  private async complete(run: RunRow | undefined): Promise<void> {
    if (run === undefined || this.isAsking) {
      return;
    }

    this.isAsking = true;
    const outcome = await program.outcome(run.id).catch((error: unknown) => {
      if (error instanceof BackendError && error.isGone) {
        this.tell(error);
      }

      // A run that cannot be read says why when it is opened.
      return { shortfall: '', undone: 0, figures: [] };
    });
    this.outcomes.set(keyOf(run), outcome);
    this.isAsking = false;
    this.show();
  }

  private heading(order: Order, style: string | null = null): HTMLElement {
    const isCurrent = order.title === this.order.title;
    const sort = () => {
      [this.order, this.descends] = [order, isCurrent ? !this.descends : order.descends];
      this.show();
    };
    return create(
      'th', { scope: 'col', class: style, 'aria-sort': isCurrent && (this.descends ? 'descending' : 'ascending') },
      button(order.title, sort, { 'data-key': order.title }));
  }
}

function keyOf({ id, state }: RunRow): string {
  return `${id} ${state}`;
}

function rowOf(run: RunRow, figures: HTMLElement[]): HTMLElement {
  const link = create('a', { href: addressOf(run.id), title: `Run ${run.id}`, 'data-key': run.id }, run.name);
  const { kind, text } = badgeOf({
    state: run.state as Header['run']['state'], shortfall: run.outcome?.shortfall ?? '',
  });
  // "Completed" would be a false relief while it is unknown what is undone.
  const isKnown = run.state !== 'completed' || run.outcome !== undefined;
  return create(
    'tr', { click: ({ target }: Event) => target === link || link.click() },
    create('th', { scope: 'row' }, link, create('small', {}, `${run.strategy} · seed ${run.seed}`)),
    create('td', {}, isKnown ? create('span', { class: `state ${kind}`, title: text }, text) : '…'),
    ...figures, create('td', { class: 'number quiet' }, formatDate(run.started)));
}

/** The first figures that only the run's kind has. */
function measuresOf({ outcome }: RunRow): string {
  return (outcome?.figures ?? []).filter(({ role }) => role === 'measure').slice(0, 2)
    .map(({ value, unit, label }) => `${formatValue(value, unit)} ${label}`).join(' · ');
}
