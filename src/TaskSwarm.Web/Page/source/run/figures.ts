import { formatCount, formatNumber } from '../common/format';
import { type Figure, type Header, lastUpTo, type Playback } from './playback';
import { formatValue } from '../common/values';

/** Changes below this share of a figure are not worth a word. */
const LEAST_CHANGE = 1e-3;

/** How a run went, or how two differ. */
export interface Verdict {
  sentence: string;
  tone: 'good' | 'mixed' | 'bad' | 'same';
}

/** A key figure at an instant, by default the end; NaN before it is known. */
export function valueOf(run: Playback, figure: Figure, time = Infinity): number {
  return run.column(figure.values)[stepAt(run, run.column(figure.times), time)] ?? NaN;
}

/** The same as text; at the end of the run, that of its summary in the terminal. */
export function textOf(run: Playback, figure: Figure, time = Infinity): string {
  return (time >= run.header.end ? figure.final : null) ?? formatValue(valueOf(run, figure, time), figure.unit);
}

/** The index of the last of some ticks that has passed at a second; at the end of the run, all have. */
export function stepAt(run: Playback, times: ArrayLike<number>, time: number): number {
  return time >= run.header.end ? times.length - 1 : lastUpTo(times, 0, times.length, time / run.header.tick);
}

/** The figure of the same meaning in another run. */
export function counterpart(run: Playback, { label }: Figure): Figure | undefined {
  return run.header.figures.find((other) => other.label === label);
}

/** A figure's label after a number: `1 late order`, `2 late orders`. */
export function labelFor({ label, unit }: Figure, value: number): string {
  return unit === '' && value === 1 ? label.replace(/(?<=[a-z][^s\W])s\b/, '') : label;
}

/** What the audit of a run has found, and why tasks are not done. */
export function shortfallLines({ findings, undone, noun }: Header['run']): string[] {
  return [...findings, ...undone.map(({ reason, count }) => `${formatCount(count, noun)}: ${reason}`)];
}

/** How a run went, in one sentence that begins with what it did not achieve; null while it goes on. */
export function verdictOf(run: Playback): Verdict | null {
  const { figures, run: { state, endReason, shortfall, findings, undone } } = run.header;
  if (state === 'running') {
    return null;
  }

  const known = figures.filter((figure) => !Number.isNaN(valueOf(run, figure)));
  const [done, late, faults] = ['done', 'late', 'faults'].map((role) => known.find((figure) => figure.role === role));
  const count = (figure?: Figure) => figure === undefined ? 0 : valueOf(run, figure);
  const say = (figure: Figure) => `${textOf(run, figure)} ${labelFor(figure, count(figure))}`;
  const measures = known.filter(({ role }) => role === 'measure');
  const told = done === undefined ? measures.slice(0, 3) : [done];
  const facts = listOf([...told, ...[late, faults].filter((figure) => count(figure) > 0) as Figure[]].map(say));
  const rest = facts === '' ? '' : `; ${facts}`;
  if (state !== 'completed') {
    const lead = state === 'failed' ? `The run failed: ${endReason}` : 'The run was interrupted';
    return { sentence: `${lead}${rest}.`, tone: state === 'failed' ? 'bad' : 'mixed' };
  }

  if (shortfall !== '') {
    const reason = undone[0] === undefined ? '' : ` (${undone.length > 1 ? 'most often: ' : ''}${undone[0].reason})`;
    const finding = findings[0] === undefined ? '' : `${findings[0]}. `;
    return { sentence: `${finding}${capital(shortfall)}${reason}${rest}.`, tone: 'bad' };
  }

  if (done === undefined) {
    return { sentence: facts === '' ? `${capital(endReason)}.` : `Ended with ${facts}.`, tone: 'same' };
  }

  const lateness = count(late) > 0 ? `, ${formatNumber(count(late))} of them late`
    : late === undefined ? '' : ' in time';
  const despite = count(faults) > 0 ? `, ${count(late) > 0 ? 'with' : 'despite'} ${say(faults!)}` : '';
  // Where nothing is due, that all was done says little.
  const measure = late === undefined && measures[0] !== undefined ? `; ${say(measures[0])}` : '';
  return {
    sentence: `${count(done) === 1 ? '' : 'All '}${say(done)}${lateness}${despite}${measure}.`,
    tone: count(late) > 0 ? 'mixed' : 'good',
  };
}

/** What became of the second run compared with the first, the worse first; null while one of them goes on. */
export function comparisonOf(first: Playback, second: Playback): Verdict | null {
  const [a, b] = [first.header.run, second.header.run];
  if (a.state === 'running' || b.state === 'running') {
    return null;
  }

  const changes = first.header.figures.flatMap((figure) => {
    const other = counterpart(second, figure);
    const before = valueOf(first, figure);
    const change = (other === undefined ? NaN : valueOf(second, other)) - before;
    const isCount = figure.role !== 'measure';
    return Math.abs(change) > (isCount ? 0 : LEAST_CHANGE * Math.abs(before)) ? [{ figure, change }] : [];
  });
  // A fault is mostly the change itself, not what came of it.
  const judged = changes.filter(({ figure }) => figure.better !== null && figure.role !== 'faults');
  const worse = judged.filter(({ figure, change }) => (figure.better === 'lower') === (change > 0));
  const parts = [...new Set([...worse, ...judged, ...changes])].map(({ figure, change }) => tellChange(figure, change));
  const lack = b.state !== 'completed' ? `${b.state} before its end` : b.shortfall !== a.shortfall ? b.shortfall : '';
  const sentence = [lack, parts.join(', ')].filter((part) => part !== '').join('; ');
  const isWorse = worse.length > 0 || lack !== '';
  return {
    sentence: `B: ${sentence || `the same figures as A${b.shortfall === '' ? '' : `, ${b.shortfall}`}`}.`,
    tone: judged.length > worse.length ? (isWorse ? 'mixed' : 'good') : isWorse ? 'bad' : 'same',
  };
}

/** `2 more late orders`, `1 h 11 min more delay`, `3 points less accuracy`. */
function tellChange(figure: Figure, change: number): string {
  const size = Math.abs(change);
  const amount = figure.unit === '1' ? `${formatNumber(100 * size)} points` : formatValue(size, figure.unit);
  const isCounted = figure.unit === '' && labelFor(figure, 1) !== figure.label;
  return `${amount} ${change > 0 ? 'more' : isCounted ? 'fewer' : 'less'} ${labelFor(figure, size)}`;
}

function listOf(parts: string[]): string {
  return parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
}

export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
