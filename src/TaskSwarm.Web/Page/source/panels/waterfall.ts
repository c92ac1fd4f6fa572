import type { Job } from '../run/backend';
import { button, create } from '../common/dom';
import { formatCount, formatSpan } from '../common/format';
import { linkedText } from './links';
import type { Session } from '../run/session';
import { findSubject } from '../run/subjects';

/** A job with a row for each step, and a line along its critical path. The step `own` is marked. */
export function waterfall(session: Session, run: number, job: Job, own: string): HTMLElement {
  const labels = new Map(job.parts.map(({ use, label }) => [use, label]));
  const bar = (kind: string, from: number, until: number, title: string): HTMLElement => {
    const element = create('i', { class: kind, title });
    const length = job.until - job.from || 1;
    element.style.left = `${100 * (from - job.from) / length}%`;
    element.style.width = `${100 * (until - from) / length}%`;
    return element;
  };
  const rows = job.spans.map(({ name, step, remark, intervals, critical }) => {
    const subject = findSubject(session.runs[run], name);
    const title = [step, remark].filter(Boolean).join(': ');
    const head = subject === null ? step
      : button(step, () => session.select({ run, ...subject }), { class: 'link task' });
    const bars = intervals.map(({ use, from, until }) => bar(
      use, from, until, `${title}; ${labels.get(use) ?? use} ${formatSpan(until - from)}`));
    const took = intervals.reduce((sum, { from, until }) => sum + until - from, 0);
    return create(
      'tr', { 'aria-current': name === own && 'true' }, create('th', { scope: 'row', title }, head),
      create('td', { class: 'bars' }, ...bars, ...(critical ? [bar('critical', ...critical, 'critical path')] : [])),
      create('td', {}, formatSpan(took)));
  });
  const key = job.parts.map(({ use, label, seconds }) => create(
    'li', {}, create('i', { class: use }), `${label} ${formatSpan(seconds)}`));
  return create(
    'section', { class: 'waterfall', 'aria-label': 'Steps of the session' },
    create('p', {}, ...linkedText(session, run, `${job.outcome}.`)),
    create('ul', {}, create('li', {}, create('i', { class: 'critical' }), 'critical path:'), ...key),
    create('table', {}, create('tbody', {}, ...rows)),
    ...(job.leftOut > 0 ? [create('p', { class: 'faint' }, `and ${formatCount(job.leftOut, 'shorter step')}`)] : []));
}
