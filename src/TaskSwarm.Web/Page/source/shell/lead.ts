import { button, create, write } from '../common/dom';
import { comparisonOf, counterpart, labelFor, textOf, valueOf, verdictOf, type Verdict } from '../run/figures';
import { formatNumber } from '../common/format';
import type { Figure, Playback } from '../run/playback';
import type { Change, Panel, Session } from '../run/session';
import { LETTERS } from '../run/subjects';
import { formatValue } from '../common/values';

/** Milliseconds between two changes of the figures while a run plays: faster ones cannot be read. */
const PAUSE = 125;

/** The key figures of the runs as a list, and a function that shows them at an instant. */
export function listFigures(runs: Playback[]): { element: HTMLElement; show: (time: number) => void } {
  const cells = (runs[0]?.header.figures ?? []).map((figure) => ({
    figure, label: create('dt'), values: runs.map(() => create('b')),
  }));
  const element = create('dl', { class: 'figures', 'aria-label': 'Key figures' }, ...cells.map(
    ({ figure, label, values }) => create('div', { class: figure.role }, label, ...values.map((value, run) => create(
      'dd', {}, ...(runs.length > 1 ? [create('small', {}, LETTERS[run]!), ' '] : []), value,
      ...totalOf(runs.length > 1 ? null : figure))))));
  element.classList.toggle('pair', runs.length > 1);
  const show = (time: number) => cells.forEach(({ figure, label, values }) => values.forEach((cell, index) => {
    const own = counterpart(runs[index]!, figure);
    const value = own === undefined ? NaN : valueOf(runs[index]!, own, time);
    if (write(cell, own === undefined ? formatValue(value, figure.unit) : textOf(runs[index], own, time))) {
      cell.classList.toggle('some', value > 0);
    }

    write(label, runs.length > 1 || figure.total !== null ? figure.label : labelFor(figure, value));
  }));
  return { element, show };
}

/** The verdict on one run, or on the second of two. */
export function verdictOn([first, second]: Playback[]): Verdict | null {
  return first === undefined ? null : second === undefined ? verdictOf(first) : comparisonOf(first, second);
}

function totalOf(figure: Figure | null): (Node | string)[] {
  return figure?.total == null ? [] : [' ', create('small', {}, `of ${formatNumber(figure.total)}`)];
}

/** What is seen first: the key figures at the cursor, what the scenario is about, and how the run went. */
export class Lead implements Panel {
  readonly element = document.getElementById('lead')!;
  private readonly description = create('p', { class: 'description' });
  private readonly verdict = create('p', { class: 'verdict', role: 'status' });
  /** On a phone, the world's notices stand here. */
  private readonly notices = create('div', { id: 'notices' });
  private figures = listFigures([]);
  private found: Verdict | null = null;
  private hasEnded = false;
  private shownAt = 0;

  /** @param tryAnother opens "What if"; null where runs cannot be forked */
  constructor(private readonly session: Session, private readonly tryAnother: (() => void) | null) {}

  update(changes: ReadonlySet<Change>): void {
    const { runs, time, end, isPlaying } = this.session;
    if (changes.has('runs')) {
      this.arrange(runs);
    }

    if (changes.has('runs') || !isPlaying || time >= end || performance.now() > this.shownAt + PAUSE) {
      this.shownAt = performance.now();
      this.figures.show(time);
      // One run keeps its ending until it has been seen, unless its audit objects; two are there to be compared.
      this.hasEnded = time >= end || (this.hasEnded && !changes.has('runs'));
      const shown = runs.length > 1 || this.hasEnded || runs[0]?.header.run.findings.length ? this.found : null;
      if (write(this.verdict, shown?.sentence ?? '')) {
        this.verdict.className = `verdict ${shown?.tone ?? ''}`;
        this.verdict.title = shown?.sentence ?? '';
      }
    }
  }

  private arrange(runs: Playback[]): void {
    this.figures = listFigures(runs);
    this.found = verdictOn(runs);
    this.description.textContent = this.description.title = runs[0]?.header.run.description ?? '';
    const fork = runs[1]?.header.run.fork;
    const again = fork == null || this.tryAnother === null ? [] : [button('Try another', () => {
      this.session.play(false);
      this.session.seek(fork.at);
      this.tryAnother!();
    }, { title: 'Make another change at the same instant' })];
    this.element.hidden = runs.length === 0;
    this.element.replaceChildren(
      this.figures.element, create('div', { class: 'words' }, this.verdict, this.description, this.notices),
      ...again);
  }
}
