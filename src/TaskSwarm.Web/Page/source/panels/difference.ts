import type { Difference } from '../run/backend';
import { create } from '../common/dom';
import { tellForkChange } from '../run/forks';
import { formatCount, formatNumber } from '../common/format';
import { linkedText, timeLink } from './links';
import { messagesOf } from '../run/loader';
import { addedCrashes } from '../run/moments';
import type { Change, Panel, Session } from '../run/session';
import { LETTERS } from '../run/subjects';
import { tellTrouble, troubleOf } from '../run/troubles';
import { formatValue } from '../common/values';

type Metric = Difference['metrics'][number];

/** Changes below this share of the value are rounding. */
const LEAST_CHANGE = 1e-9;
const PAUSE = 5000;

/** Asks how the two runs that are shown differ, for all panels; again now and then while one of them goes on. */
export class DifferenceLoader {
  private key = '';
  private askedAt = 0;

  constructor(private readonly session: Session, private readonly failed: (messages: string[]) => void) {
    session.listen((changes) => changes.has('runs') && this.load());
  }

  private load(): void {
    const { runs, backend } = this.session;
    const pair = runs.map(({ header }) => header.run.id).join(' ');
    const key = `${pair} ${runs.map(({ header }) => header.end + header.run.state).join(' ')}`;
    const isSamePair = this.key.startsWith(`${pair} `);
    if (key === this.key || (isSamePair && this.session.isLive && performance.now() < this.askedAt + PAUSE)) {
      return;
    }

    this.key = key;
    this.askedAt = performance.now();
    if (!isSamePair) {
      this.session.setDifference(null);
    }

    if (runs.length > 1) {
      backend.difference(runs[0]!.header.run.id, runs[1]!.header.run.id).then(
        (difference) => key === this.key && this.session.setDifference(difference),
        (error: unknown) => key === this.key && this.failed(messagesOf(error)));
    }
  }
}

/** Where two runs part, and what became of it: metrics of both, the most telling first. */
export class DifferencePanel implements Panel {
  readonly element = create('section', { class: 'difference', 'aria-label': 'Difference' });
  private messages: string[] = [];

  constructor(private readonly session: Session) {
    new DifferenceLoader(session, (messages) => {
      this.messages = messages;
      session.changed('difference');
    });
  }

  update(changes: ReadonlySet<Change>): void {
    if (changes.has('difference') || changes.has('runs')) {
      this.show();
    }
  }

  private show(): void {
    const { runs, difference } = this.session;
    if (runs.length < 2) {
      this.element.replaceChildren(create(
        'p', { class: 'empty' },
        'Two runs are compared here: fork this one under “What if”, or open another beside it from “Runs”.'));
      return;
    }

    if (difference === null) {
      this.element.replaceChildren(create(
        'p', { class: 'empty' }, this.messages.length > 0 ? this.messages.join(' ') : 'Comparing the two runs…'));
      return;
    }

    this.messages = [];
    const isOpen = (part: string) => this.element.querySelector(`.${part} details[open]`) !== null;
    this.element.replaceChildren(
      create(
        'div', { class: 'parting' }, ...describeVersions(difference), ...this.describeChanges(difference),
        ...this.describeEvent(difference, isOpen('parting'))),
      this.listMetrics(difference.metrics, isOpen('metrics')));
  }

  /** Of a run and its fork only the fork is told; of two forks each. */
  private describeChanges({ versionWarning }: Difference): Node[] {
    const runs = this.session.runs.map(({ header }) => header.run);
    return runs.flatMap(({ id, fork }, run) => {
      const other = runs[1 - run]!;
      if (fork === null || other.fork?.parent === id) {
        return [];
      }

      const parent = fork.parent === other.id ? LETTERS[1 - run] : `run ${fork.parent}`;
      return [
        create('h3', {}, `What was changed in ${LETTERS[run]}`),
        create('ul', { class: 'changes' }, ...fork.changes.map((change) => create(
          'li', { title: `${change.path}=${change.after}` },
          ...linkedText(this.session, run, tellForkChange(change))))),
        create(
          'p', { class: 'faint' }, fork.changes.length === 0 ? 'Nothing. ' : '', 'Until ',
          timeLink(this.session, fork.at),
          ` it ${versionWarning ? 'has the same scenario' : 'is the same'} as ${parent}.`),
      ];
    });
  }

  private describeEvent({ event }: Difference, isOpen: boolean): Node[] {
    if (event === null) {
      return [create('h3', {}, 'No event differs'), create(
        'p', {}, this.session.isLive ? 'The two runs are alike so far.' : 'The two runs are alike from start to end.')];
    }

    const { at, first, second, firstSentence, secondSentence, areCrashes } = event;
    const sentences = [firstSentence, secondSentence]
      .map((sentence, run) => areCrashes[run] ? sentence : this.tellCrashes(run, at) ?? sentence);
    const told = sentences.map((sentence, run) => create(
      'dd', { class: sentence === null ? 'faint' : null },
      ...(sentence === null ? ['this does not happen'] : linkedText(this.session, run, sentence))));
    const lines = (texts: HTMLElement[]) => create(
      'dl', {}, ...texts.flatMap((text, run) => [create('dt', {}, LETTERS[run]!), text]));
    // Sentences are rounded and leave fields out: then only the record shows what differs.
    const isAlike = told[0]!.textContent === told[1]!.textContent;
    return [
      create('h3', {}, 'First difference, at ', timeLink(this.session, at)), lines(told),
      create(
        'details', { open: isAlike || isOpen }, create('summary', {}, isAlike ? 'They differ in a detail' : 'Raw'),
        lines([first, second].map((text) => create('dd', {}, create('code', {}, text ?? '–'))))),
    ];
  }

  /** The first event of a crash can be a side effect, such as the distance driven until then. Null without a crash. */
  private tellCrashes(run: number, at: number): string | null {
    const { runs } = this.session;
    const crashes = addedCrashes(runs[run]!, runs[1 - run]!, at);
    return crashes.length === 0 ? null : tellTrouble(troubleOf(runs[run]!, crashes));
  }

  private listMetrics(metrics: Metric[], isOpen: boolean): HTMLElement {
    const differing = metrics.filter((metric) => changeOf(metric) !== 0);
    const equal = metrics.filter((metric) => changeOf(metric) === 0);
    const isShared = ({ first, second }: Metric) => first !== null && second !== null;
    // The key figures come first, then what is better or worse, and last the figures of single agents.
    const { figures, metrics: curves } = this.session.runs[0]!.header;
    const keys = figures.map(({ values }) => curves.find(({ column }) => column === values)?.name);
    const weight = ({ name, better, isOfAgent }: Metric) =>
      isOfAgent ? -1 : 2 * Number(keys.includes(name)) + Number(better != null);
    differing.sort((a, b) => Number(isShared(b)) - Number(isShared(a)) || weight(b) - weight(a)
      || Math.abs(changeOf(b)) - Math.abs(changeOf(a)) || a.name.localeCompare(b.name));
    const head = create('thead', {}, create(
      'tr', {}, create('th', { scope: 'col' }, 'metric'),
      ...this.session.runs.map(({ header }, index) => create(
        'th', { scope: 'col', title: `Run ${header.run.id}` }, LETTERS[index]!)),
      create('th', { scope: 'col' }, 'change'), create('th', { scope: 'col' }, '')));
    const details = create(
      'details', { open: isOpen }, create('summary', {}, formatCount(equal.length, 'equal metric')),
      create('ul', { class: 'equal' }, ...equal.map(({ name, label, unit, first: value }) => create(
        'li', { title: name }, `${label} `, create('span', {}, formatValue(value, unit))))));
    return create(
      'div', { class: 'metrics' },
      ...(differing.length === 0 ? [create('p', {}, 'All metrics are equal.')]
        : [create('table', {}, head, create('tbody', {}, ...differing.map(metricRow)))]),
      ...(equal.length === 0 ? [] : [details]));
  }
}

function describeVersions({ versionWarning }: Difference): Node[] {
  return !versionWarning ? [] : [
    create('h3', {}, 'Made by two versions'), create('p', { class: 'warning' }, versionWarning.message),
    create(
      'p', {}, 'For a fair comparison, repeat the earlier run, and compare with that: ',
      create('code', {}, versionWarning.command), '. Add --store if the runs are not in your default store.'),
  ];
}

/** The change of a metric in relation to its first value; Infinity if that is 0 or missing. */
export function changeOf({ first, second }: Metric): number {
  if (first === null || second === null) {
    return first === second ? 0 : Infinity;
  }

  const change = second - first;
  return Math.abs(change) <= LEAST_CHANGE * Math.max(Math.abs(first), Math.abs(second)) ? 0
    : first === 0 ? Math.sign(change) * Infinity : change / Math.abs(first);
}

/** A change needs no more digits than tell that there is one. From three times as much on, it is a factor. */
function formatChange(change: number, first: number): string {
  if (change >= 2 && first > 0) {
    return `× ${formatNumber(Number((1 + change).toPrecision(2)))}`;
  }

  const share = Math.abs(change);
  return `${change > 0 ? '+' : '−'}${share < 1e-3 ? '<0.1' : formatNumber(Math.round(1000 * share) / 10)} %`;
}

function metricRow(metric: Metric): HTMLElement {
  const { name, label, unit, first, second, better } = metric;
  const change = changeOf(metric);
  const isHigher = change > 0;
  const verdict = better == null || first === null || second === null ? ''
    : (better === 'higher') === isHigher ? 'better' : 'worse';
  const share = Number.isFinite(change) ? formatChange(change, first ?? 0)
    : first === null ? 'new' : second === null ? 'gone' : `from 0`;
  return create(
    'tr', { class: verdict }, create('th', { scope: 'row', title: name }, label),
    create('td', {}, formatValue(first, unit)), create('td', {}, formatValue(second, unit)),
    create('td', {}, share), create('td', { class: 'verdict' }, verdict));
}
