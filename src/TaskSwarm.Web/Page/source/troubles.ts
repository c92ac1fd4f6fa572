import { marksOf } from './moments';
import type { Playback } from './playback';
import { agentName } from './subjects';

/** What went wrong at one instant, for one reason: agents or tasks by name. */
export interface Trouble {
  at: number;
  kind: 'crash' | 'loss' | 'late';
  names: string[];
  reason: string;
}

/** Deadlines are missed one after another: those within this part of the run are told together. */
const TOGETHER = { crash: 1e-6, loss: 1e-3, late: 2e-2 };

const known = new WeakMap<Playback, Trouble[]>();

/** Crashes, lost and late tasks of a run, grouped by reason. */
export function troublesOf(run: Playback): Trouble[] {
  let troubles = known.get(run);
  if (troubles === undefined) {
    troubles = listTroubles(run);
    known.set(run, troubles);
  }

  return troubles;
}

/** A trouble as a sentence without links. */
export function tellTrouble({ kind, names, reason }: Trouble): string {
  const more = names.length > 3 ? ` and ${names.length - 3} more` : '';
  return `${names.slice(0, 3).join(', ')}${more} ${{ crash: 'crashed', loss: 'lost', late: 'late' }[kind]}${reason}`;
}

function listTroubles(run: Playback): Trouble[] {
  const troubles: Trouble[] = [];
  const last = new Map<string, Trouble>();
  for (const { time: at, kind, agent, task, text } of marksOf(run)) {
    const name = kind === 'crash' ? agentName(run, agent) : run.header.tasks[task];
    if ((kind !== 'crash' && kind !== 'loss' && kind !== 'late') || name === undefined) {
      continue;
    }

    // The times by which several tasks are late are not one reason.
    const cause = causeIn(text, name);
    const reason = kind === 'late' ? 'late' : kind + cause;
    const before = last.get(reason);
    if (before === undefined || at - before.at > TOGETHER[kind] * run.header.planned) {
      const told = cause === '' ? '' : kind === 'late' ? ` by ${cause}` : `: ${cause}`;
      const trouble: Trouble = { at, kind, names: [name], reason: told };
      troubles.push(trouble);
      last.set(reason, trouble);
    } else if (!before.names.includes(name)) {
      before.names.push(name);
      before.reason = kind === 'late' ? '' : before.reason;
    }
  }

  return troubles;
}

/** What a moment's text says beyond who and what: `holder unheard` of `order-7 is announced again: holder unheard`. */
function causeIn(text: string, name: string): string {
  const cause = text.startsWith(`${name} `) ? /(?: is done |: )(.*?)(?: late)?$/.exec(text)?.[1] ?? '' : text;
  return cause === 'crash in the scenario' ? '' : cause;
}
