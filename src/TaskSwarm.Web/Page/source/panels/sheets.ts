import { DOWN_KIND } from '../charts/activities';
import { barsOf, isWork } from '../charts/bars';
import { marksOf } from '../run/moments';
import type { Playback } from '../run/playback';
import { stateAfter, TASK_WORDS } from '../run/states';
import { agentName, listedAgents } from '../run/subjects';

/** A text, a number in the unit of its column, or nothing. */
export type Cell = string | number | null;

/** The agents or the tasks of a run as they are at its end. The first column has the names. */
export interface Sheet {
  /** Instants and spans are in seconds, shares from 0 to 1. Files have the title, the page prefers the label. */
  columns: { title: string; label?: string; type: 'text' | 'count' | 'share' | 'span' | 'instant' }[];
  /** In the order of their numbers in the run. */
  rows: Cell[][];
  /** Those numbers. */
  numbers: number[];
}

export function taskSheet(run: Playback): Sheet {
  const [times, kinds, due] = [run.column('change.time'), run.column('change.kind'), run.column('task.due')];
  const reasons = new Map(marksOf(run).filter(({ kind }) => kind === 'loss').map(({ task, text }) => [task, text]));
  const rows = run.header.tasks.map((name, task) => {
    const [from, to] = run.rows('change', task);
    const steps = Array.from(kinds.subarray(from, to), (kind) => run.header.changeKinds[kind]!);
    const when = (step: number) => step < 0 ? null : run.seconds(times[from + step]!);
    const last = run.taskAt(task, Infinity);
    const ended = last?.kind === 'completed' ? last.since : null;
    const dueAt = Number.isFinite(run.seconds(due[task]!)) ? run.seconds(due[task]!) : null;
    const late = Number(run.column('task.late')[task]!.toPrecision(7)) || null;
    const state = stateAfter(last?.kind ?? 'announced');
    return [
      name, late === null ? TASK_WORDS[state] : 'late',
      last === null || last.agent < 0 ? null : agentName(run, last.agent),
      when(steps.indexOf('announced')), when(steps.lastIndexOf('started')), ended, dueAt, late,
      steps.filter((step) => step === 'reannounced').length,
      state === 'lost' ? reasons.get(task) ?? null : null,
    ];
  });
  return {
    columns: [
      { title: 'task', label: run.header.run.noun, type: 'text' },
      { title: 'state', type: 'text' }, { title: 'agent', type: 'text' },
      { title: 'announced', type: 'instant' }, { title: 'started', type: 'instant' },
      { title: 'done', type: 'instant' }, { title: 'due', type: 'instant' }, { title: 'late by', type: 'span' },
      { title: 'taken back', type: 'count' }, { title: 'reason', type: 'text' },
    ],
    rows,
    numbers: [...rows.keys()],
  };
}

export function agentSheet(run: Playback): Sheet {
  const { agents, squads, end } = run.header;
  const done = new Uint32Array(agents.length);
  run.header.tasks.forEach((_, task) => {
    const last = run.taskAt(task, Infinity);
    if (last?.kind === 'completed' && last.agent >= 0 && last.agent < agents.length) {
      done[last.agent]!++;
    }
  });
  const bars = barsOf(run);
  const rows = listedAgents(run).map((agent) => {
    let [busy, down, faults, until] = [0, 0, 0, 0];
    for (let bar = bars.first[agent]!; bar < bars.first[agent + 1]!; bar++) {
      const [from, to] = [run.seconds(bars.from[bar]!), Math.min(run.seconds(bars.to[bar]!), end)];
      if (bars.kind[bar] === DOWN_KIND) {
        [down, faults] = [down + to - from, faults + 1];
      } else if (isWork(bars, bar)) {
        // Bars of one agent may overlap; they are in order of their starts.
        busy += Math.max(to - Math.max(from, until), 0);
        until = Math.max(until, to);
      }
    }

    const squad = squads[run.column('squad')[agent]!] ?? null;
    return [agents[agent], squad, done[agent]!, busy, end > 0 ? busy / end : 0, faults, down];
  });
  return {
    columns: [
      { title: 'agent', type: 'text' }, { title: 'squad', type: 'text' },
      { title: 'tasks done', label: `${run.header.run.noun}s done`, type: 'count' },
      { title: 'busy', type: 'span' }, { title: 'busy share', type: 'share' },
      { title: 'faults', label: 'failures', type: 'count' }, { title: 'down', type: 'span' },
    ],
    rows,
    numbers: listedAgents(run),
  };
}

/** Rows as CSV (RFC 4180) with units in the titles. A text that a spreadsheet would take for a formula stays text. */
export function toCsv(columns: Sheet['columns'], rows: Cell[][]): string {
  const field = (cell: Cell) => {
    if (typeof cell !== 'string') {
      return cell === null ? '' : String(Number(cell.toPrecision(9)));
    }

    const text = /^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell;
    return /[",;\n\r]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  const titles = columns.map(({ title, type }) => type === 'span' || type === 'instant' ? `${title} (s)` : title);
  return [titles, ...rows].map((row) => `${row.map(field).join(',')}\r\n`).join('');
}
