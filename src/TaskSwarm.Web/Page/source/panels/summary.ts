import { type Clock, formatDate } from '../common/clock';
import { create } from '../common/dom';
import { shortfallLines } from '../run/figures';
import { formatInstant, formatNumber, formatSpan } from '../common/format';
import type { Header, Playback } from '../run/playback';
import type { Change, Panel, Session } from '../run/session';
import { LETTERS } from '../run/subjects';
import { formatValue } from '../common/values';

/** Groups of metrics that every run has; they come last. */
const COMMON = ['failures', 'kernel', 'negotiation', 'network'];

/** What came out of each run: how it ended, the command that repeats it, and its metrics. */
export class SummaryPanel implements Panel {
  readonly element = create('section', { class: 'summary', 'aria-label': 'Summary', tabindex: 0 });

  constructor(private readonly session: Session) {}

  update(changes: ReadonlySet<Change>): void {
    if (changes.has('runs')) {
      const { runs } = this.session;
      this.element.replaceChildren(...runs.map((run, index) => create(
        'div', {}, describeRun(run, runs.length > 1 ? `${LETTERS[index]}: ` : ''), ...listMetrics(run))));
    }
  }
}

function localTimes(clock: Clock, { begin, end }: Header): string {
  return `${formatDate(clock, begin)} to ${formatInstant({ clock }, end)}`;
}

function describeRun(playback: Playback, prefix: string): HTMLElement {
  const { header } = playback;
  const { run, end } = header;
  const facts: [string, string][] = [
    ['run', run.id], ['kind', run.kind], ['strategy', run.strategy], ['seed', run.seed],
    ...(header.clock === undefined ? [] : [['local time', localTimes(header.clock, header)] as [string, string]]),
    ['simulated', `${formatSpan(end)} of ${formatSpan(header.planned)}`],
    [run.state === 'completed' && run.shortfall !== '' ? 'ended' : run.state, run.endReason || 'so far'],
    ['agents', formatNumber(header.agentCount - playback.column('environment').filter(Boolean).length)],
  ];
  return create(
    'div', { class: 'facts' }, create('h3', {}, prefix + run.name),
    ...(run.shortfall === '' ? [] : [create('p', { class: 'shortfall' }, create('strong', {}, run.shortfall)),
      create('ul', {}, ...shortfallLines(run).map((line) => create('li', {}, line)))]),
    create('dl', {}, ...facts.flatMap(([name, text]) => [create('dt', {}, name), create('dd', {}, text)])),
    ...(run.reproduce === '' ? [] : [create('p', { class: 'faint' }, 'The command that repeats it:'),
      create('code', {}, run.reproduce)]));
}

/** A table for each group of metrics, such as `tasks`, with their last values. */
function listMetrics(run: Playback): HTMLElement[] {
  const groups = new Map<string, Header['metrics']>();
  for (const metric of run.header.metrics) {
    groups.set(metric.group, [...groups.get(metric.group) ?? [], metric]);
  }

  const place = (group: string) => group === 'tasks' ? -2 : COMMON.indexOf(group);
  return [...groups].sort(([a], [b]) => place(a) - place(b) || a.localeCompare(b)).map(([group, metrics]) => create(
    'table', {}, create('caption', {}, group),
    create('tbody', {}, ...metrics.map(({ name, label, unit, column }) => create(
      'tr', {}, create('th', { scope: 'row', title: name }, label),
      create('td', {}, formatValue(run.column(column).at(-1), unit)))))));
}
