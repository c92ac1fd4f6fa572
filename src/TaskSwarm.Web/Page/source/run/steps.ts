/** Where the step keys stop while something is selected. */

import { marksOf, type Moment } from './moments';
import type { Playback } from './playback';
import type { Session } from './session';
import { selectedSubject } from './subjects';

/** The instants of the selection's history, in seconds; none without a selection. */
export async function instantsOfSelection(session: Session): Promise<number[]> {
  const selected = selectedSubject(session);
  if (selected === null) {
    return [];
  }

  const { run, selection } = selected;
  const [told] = await Promise.allSettled([session.stories.ask(run, selection)]);
  if (told.status === 'fulfilled') {
    return told.value.lines.map(({ at }) => at);
  }

  // A report does not have the history of everything.
  const columns = selection.kind === 'task' ? 'change' : 'status';
  const ticks = run.column<Uint32Array>(`${columns}.time`).subarray(...run.rows(columns, selection.index));
  return Array.from(ticks, (tick) => run.seconds(tick));
}

/** The faults and setbacks of the selection; for a task, also the crashes of whoever held it then. */
export function marksOfSelection(session: Session): Moment[] {
  const selected = selectedSubject(session);
  if (selected === null) {
    return [];
  }

  const { run, selection: { kind, index } } = selected;
  return marksOf(run).filter((mark) => kind === 'agent' ? mark.agent === index : concerns(run, mark, index));
}

function concerns(run: Playback, mark: Moment, task: number): boolean {
  const change = mark.kind === 'crash' ? run.taskAt(task, mark.time) : null;
  return mark.task === task || (change?.agent === mark.agent && change.kind !== 'completed');
}
