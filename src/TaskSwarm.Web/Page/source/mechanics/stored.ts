/** The lines of a sequence diagram that a playback holds. */

import { formatNumber } from '../common/format';
import type { Sequence, SequenceLine } from '../run/mechanics';
import { momentsOf } from '../run/moments';
import { Fate, lastUpTo, type MessageRole, type Playback } from '../run/playback';
import { tellMoment } from '../run/troubles';
import type { Item } from '../world/view';

/** The messages on each side of the cursor. */
const SIDE = 150;
const MOST_NOTES = 200;

const WORDS: Record<MessageRole, string> = {
  call: 'call for', refusal: 'no bid for', award: 'award of', rejection: 'rejection for',
};

const OF_AGENTS = new Set(['crash', 'recovery', 'stop', 'detection', 'suspicion', 'lead']);
const OF_TASKS = new Set(['return', 'wait', 'loss', 'repetition']);
const TIMEOUTS = new Set(['detection', 'suspicion']);

/** Some of the negotiation's messages around an instant. */
export function storedSequence(run: Playback, subject: Item | null, time: number): Sequence {
  const cell = (name: string, row: number): number => run.column(`message.${name}`)[row];
  const columns = subject?.kind === 'task' ? ['task'] : ['from', 'to'];
  const rows = [...run.column('message.sent').keys()].filter((row) => Math.min(cell('from', row), cell('to', row)) >= 0
    && (subject === null || columns.some((name) => cell(name, row) === subject.index)));
  const times = rows.map((row) => run.seconds(cell('sent', row)));
  const first = Math.max(lastUpTo(times, 0, times.length, time) - SIDE, 0);
  const lines = rows.slice(first, first + 2 * SIDE).map((row): SequenceLine => {
    const role = run.header.messageRoles[cell('kind', row)];
    const words = role === null ? run.header.messageKinds[cell('kind', row)] : WORDS[role];
    const bid = cell('bid', row);
    const what = Number.isFinite(bid) ? `bid of ${formatNumber(bid)} for` : words;
    const text = `${what} ${run.header.tasks[cell('task', row)] ?? ''}`.trim();
    const ends = { at: run.seconds(cell('sent', row)), from: cell('from', row), to: cell('to', row) };
    const fate = run.fateOf(row);
    const told = fate === Fate.OnItsWay ? `${text}; still on its way at the end` : text;
    return fate === Fate.Lost
      ? { ...ends, text: `${text}; lost`, kind: 'lost' }
      : { ...ends, text: told, kind: role === 'award' ? 'award' : 'message' };
  });
  const until = times[first + 2 * SIDE] ?? null;
  return { from: first === 0 ? 0 : times[first], until, lines, folded: 0, foldedLost: 0 };
}

/** The cuts, crashes, timeouts and setbacks that explain a sequence. Of a task, those of its holders count. */
export function notesOn(run: Playback, subject: Item | null, { from, until, lines }: Sequence): SequenceLine[] {
  const isTask = subject?.kind === 'task';
  const telling = lines.filter(({ kind }) => !isTask || kind !== 'message');
  const parties = new Set(telling.flatMap((one) => [one.from, one.to]));
  const [first, last] = isTask ? [lines[0]?.at ?? from, lines.at(-1)?.at ?? from] : [from, until ?? Infinity];
  return momentsOf(run)
    .filter(({ time, kind, agent, task }) => OF_TASKS.has(kind)
      ? from <= time && time <= (until ?? Infinity) && (subject === null || subject.index === (isTask ? task : agent))
      : first <= time && time <= last && (kind === 'cut' || (OF_AGENTS.has(kind) && parties.has(agent))))
    .slice(0, MOST_NOTES)
    .map((moment) => {
      const ends = { at: moment.time, from: moment.agent, to: moment.agent };
      const text = tellMoment(run, moment);
      return TIMEOUTS.has(moment.kind)
        ? { ...ends, text: `timeout: ${text}`, kind: 'timeout' }
        : { ...ends, text, kind: 'note' };
    });
}
