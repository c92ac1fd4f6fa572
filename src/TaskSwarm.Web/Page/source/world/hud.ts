import { write } from '../common/dom';
import { formatCount, formatInstant, formatNumber, formatSpan } from '../common/format';
import { legendSign, type Outline } from './glyphs';
import { marksOf, type Moment } from '../run/moments';
import type { Picture } from './picture';
import { Status, type Playback } from '../run/playback';
import type { Session } from '../run/session';
import { PHONE } from '../shell/docks';
import { hasWork, type TaskState } from './snapshot';
import { AGENT_WORDS, TASK_WORDS } from '../run/states';
import { LETTERS } from '../run/subjects';
import { groupsOf, tellTrouble, troubleOf } from '../run/troubles';
import type { Item, View } from './view';

const AGENTS = [Status.Busy, Status.Transferring, Status.Loading, Status.Waiting, Status.Idle, Status.Down] as const;
const TASKS = ['open', 'awarded', 'started', 'done', 'late', 'lost', 'dropped'] as const;
/** States that most runs never have, and that are named only while something is in them. */
const RARE = new Set<Status | string>([Status.Transferring, Status.Loading, Status.Waiting, 'dropped']);
const DISC: Outline = { shape: 0, moves: false };

/** How long a line about a fault stays, in seconds of real time at the speed of playing. */
const LINE_SECONDS = 6;
const LINES = 3;

/**
 * The texts over one run's world: counts that are the legend of the signs at the same time, lines about what has just
 * gone wrong, the scale, and what is under the pointer.
 */
export class Hud {
  private readonly counts = new Map<Status | TaskState | 'late', HTMLElement>();
  private readonly signs = new Map<SVGElement, string>();
  /** The picture whose markers the signs match. */
  private matched: Picture | null = null;
  private readonly legend = add(null, 'div', 'legend');
  private readonly lines = add(null, 'div', 'lines');
  private readonly phone = matchMedia(PHONE);
  private readonly scale = add(null, 'div', 'scale');
  private readonly hint = add(null, 'div', 'hint');
  private readonly letter = add(this.legend, 'b', 'letter');
  /** Says that the cursor is beyond what has been simulated. */
  private readonly behind = add(null, 'div', 'behind');
  /** The marks of which the lines tell: the first that is too old, and the last. */
  private shown = { marks: [] as Moment[], old: -1, last: -1 };

  constructor(private readonly pane: HTMLElement, private readonly session: Session, private readonly run: number) {
    pane.append(this.legend, this.lines, this.scale, this.hint, this.behind);
    const credit = session.runs[run]!.header.scenery?.credit;
    if (credit) {
      add(pane, 'div', 'credit').textContent = credit;
    }

    const isWork = hasWork(session.runs[run]!);
    for (const status of AGENTS) {
      // Those of a flock are never busy: it is enough that they are up.
      const name = status === Status.Idle && !isWork ? 'up' : AGENT_WORDS[status]!;
      this.counts.set(status, this.addCount(`agent-${name}`, name));
    }

    for (const state of TASKS) {
      this.counts.set(state, this.addCount(`task-${state}`, state === 'late' ? state : TASK_WORDS[state]));
    }
  }

  update(picture: Picture, view: View, scale: { pixels: number; text: string } | null): void {
    this.matchSigns(picture);
    this.updateCounts(picture);
    this.placeLines();
    this.updateLines(picture, view);
    this.updateHint(picture, view);
    write(this.letter, this.session.runs.length > 1 ? LETTERS[this.run]! : '');
    const { end, run } = picture.run.header;
    const isBehind = run.state === 'running' && view.time > end;
    write(this.behind, isBehind ? `Simulated up to ${formatInstant(this.session, end)} so far` : '');
    this.scale.hidden = scale === null;
    if (scale !== null) {
      write(this.scale, scale.text);
      this.scale.style.width = `${Math.round(scale.pixels)}px`;
    }
  }

  private addCount(sign: string, name: string): HTMLElement {
    const entry = add(this.legend, 'span', sign);
    this.signs.set(entry.appendChild(legendSign(sign, DISC)), sign);
    const count = add(entry, 'b', '');
    entry.append(` ${name}`);
    return count;
  }

  /** Gives the signs the most frequent silhouette, which can change while a run goes on. */
  private matchSigns(picture: Picture): void {
    if (picture === this.matched) {
      return;
    }

    this.matched = picture;
    const { run, looks, world } = picture;
    const types = looks.types();
    const outline = run.hasLights ? DISC : types[0] ?? DISC;
    this.signs.forEach((name, sign) => sign.replaceChildren(...legendSign(name, outline).children));
    this.legend.classList.toggle('own-colours', run.isFleet || run.hasLights || (!world.isWork && types.length > 1));
  }

  private updateCounts({ run, world }: Picture): void {
    // Agents that are too many to be told apart all count as up.
    const agents = AGENT_WORDS.map(() => 0);
    agents[Status.Idle] = run.agentCount - world.status.length;
    world.status.forEach((status, agent) => {
      const isCounted = status === Status.Down || !(run.coordinates(agent) || run.isEnvironment(agent));
      agents[status] += Number(isCounted);
    });

    const tasks: Partial<Record<TaskState, number>> & { late: number } = { late: 0 };
    world.taskStates.forEach((state, task) => {
      tasks[state] = (tasks[state] ?? 0) + 1;
      tasks.late += Number(world.isLate(task));
    });

    for (const [key, element] of this.counts) {
      const isTask = typeof key === 'string';
      const count = isTask ? tasks[key] ?? 0 : agents[key]!;
      const isUnused = isTask ? world.taskStates.length === 0 : !world.isWork && key === Status.Busy;
      if (write(element, formatNumber(count))) {
        element.parentElement!.classList.toggle('none', count === 0);
      }

      element.parentElement!.hidden = isUnused || (RARE.has(key) && count === 0)
        || (key === 'late' && (count === 0 || world.placedTasks.length === 0));
    }
  }

  /** On a phone the lines would cover much of the world, so they stand above it; of two runs, those of the last. */
  private placeLines(): void {
    const notices = document.getElementById('notices');
    if (!this.phone.matches && this.lines.parentElement !== this.pane) {
      this.pane.append(this.lines);
    } else if (this.phone.matches && this.run < this.session.runs.length - 1) {
      this.lines.remove();
    } else if (this.phone.matches && this.lines.parentElement !== notices) {
      notices?.replaceChildren(this.lines);
    }
  }

  /** The last faults and setbacks before the cursor; a click selects whom they concern. */
  private updateLines({ run }: Picture, view: View): void {
    const marks = marksOf(run);
    const [old, last] = [lastMark(marks, view.time - LINE_SECONDS * view.speed), lastMark(marks, view.time)];
    if (marks === this.shown.marks && old === this.shown.old && last === this.shown.last) {
      return;
    }

    this.shown = { marks, old, last };
    const groups = new Set<Moment[]>();
    for (let at = last; at > old && groups.size < LINES; at--) {
      const group = groupsOf(run).get(marks[at]!);
      if (group !== undefined) {
        groups.add(group);
      }
    }

    const lines = [...groups].map((group) => this.makeLine(run, group.filter(({ time }) => time <= view.time)));
    // A line that stays must stay the same element, or a click on it would be lost.
    this.lines.replaceChildren(...lines.map(
      (line) => [...this.lines.children].find((before) => before.isEqualNode(line)) ?? line));
  }

  private makeLine(run: Playback, group: Moment[]): HTMLElement {
    const mark = group[0]!;
    const trouble = troubleOf(run, group);
    const line = add(null, 'button', mark.kind) as HTMLButtonElement;
    line.type = 'button';
    line.title = tellTrouble(trouble);
    add(line, 'time', '').textContent = formatInstant(this.session, mark.time);
    line.append(` ${tellTrouble(trouble, true)}`);
    line.addEventListener('click', () => this.session.select(mark.task >= 0
      ? { run: this.run, kind: 'task', index: mark.task } : { run: this.run, kind: 'agent', index: mark.agent }));
    return line;
  }

  private updateHint(picture: Picture, view: View): void {
    const item = view.hovered;
    const at = item === null ? null : picture.locate(item, view);
    this.hint.hidden = at === null;
    if (item !== null && at !== null) {
      write(this.hint, describe(picture, item));
      const left = Math.min(at.x + 16, view.width - this.hint.offsetWidth - 8);
      this.hint.style.transform = `translate(${Math.round(left)}px, ${Math.round(at.y + 12)}px)`;
    }
  }
}

/** A name with its state, as one line. */
function describe({ run, world }: Picture, { kind, index }: Item): string {
  const { header } = run;
  if (kind === 'task') {
    const state = world.taskStates[index]!;
    const delay = world.isLate(index) ? `, ${formatSpan(run.column('task.late')[index]!)} late` : '';
    return `${header.tasks[index]} · ${TASK_WORDS[state]}${delay}`;
  }

  const squad = header.squads[run.column('squad')[index] ?? -1];
  const status = AGENT_WORDS[world.status[index]!]!;
  const held = world.held[index]!;
  return [
    header.agents[index] ?? `agent ${index + 1}`,
    header.squads.length > 1 ? squad : '',
    world.isWork || status !== 'idle' ? status : '',
    held > 0 ? formatCount(held, header.run.noun) : '',
  ].filter((part) => part).join(' · ');
}

/** The last mark at or before a time; -1 if there is none. */
function lastMark(marks: Moment[], time: number): number {
  let [low, high] = [0, marks.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    [low, high] = marks[middle]!.time <= time ? [middle + 1, high] : [low, middle];
  }

  return low - 1;
}

function add(parent: HTMLElement | null, tag: string, className: string): HTMLElement {
  const element = document.createElement(tag);
  element.className = className;
  parent?.append(element);
  return element;
}
