import { write } from './dom';
import { formatNumber, formatTime } from './format';
import { legendSign } from './glyphs';
import type { Picture } from './picture';
import { marksOf, tell, type Moment } from './moments';
import { Status, type Playback } from './playback';
import type { Session } from './session';
import { hasWork, type TaskState } from './snapshot';
import { LETTERS } from './subjects';
import type { Item, View } from './view';

const AGENTS = [Status.Busy, Status.Idle, Status.Down] as const;
const TASKS: TaskState[] = ['open', 'awarded', 'started', 'done', 'lost'];

/** How long a line about a fault stays, in seconds of real time at the speed of playing. */
const LINE_SECONDS = 6;
const LINES = 3;

/**
 * The texts over one run's world: counts that are the legend of the signs at the same time, lines about what has just
 * gone wrong, the scale, and what is under the pointer.
 */
export class Hud {
  private readonly counts = new Map<Status | TaskState, HTMLElement>();
  private readonly legend = add(null, 'div', 'legend');
  private readonly lines = add(null, 'div', 'lines');
  private readonly scale = add(null, 'div', 'scale');
  private readonly hint = add(null, 'div', 'hint');
  private readonly letter = add(this.legend, 'b', 'letter');
  /** Says that the cursor is beyond what has been simulated. */
  private readonly behind = add(null, 'div', 'behind');
  private shown = '';

  constructor(pane: HTMLElement, private readonly session: Session, private readonly run: number) {
    pane.append(this.legend, this.lines, this.scale, this.hint, this.behind);
    const isWork = hasWork(session.runs[run]!);
    for (const status of AGENTS) {
      // Those of a flock are never busy: it is enough that they are up.
      const name = status === Status.Busy ? 'busy' : status === Status.Down ? 'down' : isWork ? 'idle' : 'up';
      this.counts.set(status, this.addCount(`agent-${name}`, name));
    }

    for (const state of TASKS) {
      this.counts.set(state, this.addCount(`task-${state}`, state));
    }
  }

  update(picture: Picture, view: View, scale: { pixels: number; text: string } | null): void {
    this.updateCounts(picture);
    this.updateLines(picture, view);
    this.updateHint(picture, view);
    write(this.letter, this.session.runs.length > 1 ? LETTERS[this.run]! : '');
    const { end, run } = picture.run.header;
    const isBehind = run.state === 'running' && view.time > end;
    write(this.behind, isBehind ? `Simulated up to ${formatTime(end, 1, this.session.clock)} so far` : '');
    this.scale.hidden = scale === null;
    if (scale !== null) {
      write(this.scale, scale.text);
      this.scale.style.width = `${Math.round(scale.pixels)}px`;
    }
  }

  private addCount(sign: string, name: string): HTMLElement {
    const entry = add(this.legend, 'span', sign);
    entry.append(legendSign(sign));
    const count = add(entry, 'b', '');
    entry.append(` ${name}`);
    return count;
  }

  private updateCounts({ run, world }: Picture): void {
    // Agents that are too many to be told apart all count as up.
    const agents = [run.agentCount - world.status.length, 0, 0, 0];
    for (const status of world.status) {
      agents[status]!++;
    }

    const tasks: Partial<Record<TaskState, number>> = {};
    for (const state of world.taskStates) {
      tasks[state] = (tasks[state] ?? 0) + 1;
    }

    for (const [key, element] of this.counts) {
      const isTask = typeof key === 'string';
      const count = isTask ? tasks[key] ?? 0 : agents[key]!;
      const isUnused = isTask ? world.taskStates.length === 0 : !world.isWork && key === Status.Busy;
      if (write(element, formatNumber(count))) {
        element.parentElement!.classList.toggle('none', count === 0);
      }

      element.parentElement!.hidden = isUnused;
    }
  }

  /** The last faults and losses before the cursor; a click selects whom they concern. */
  private updateLines({ run }: Picture, view: View): void {
    const marks = marksOf(run);
    const since = view.time - LINE_SECONDS * view.speed;
    const lines: { mark: Moment; count: number }[] = [];
    for (let at = lastMark(marks, view.time); at >= 0 && marks[at]!.time > since; at--) {
      const mark = marks[at]!;
      // Tasks that are lost together or late one after another are one line.
      const same = lines.find((line) => mark.task >= 0 && line.mark.kind === mark.kind
        && (line.mark.time - mark.time < 0.1 * view.speed || mark.kind === 'late'));
      if (same !== undefined) {
        same.count++;
      } else if (lines.length < LINES) {
        lines.push({ mark, count: 1 });
      }
    }

    const key = lines.map(({ mark, count }) => `${mark.time}${mark.kind}${mark.agent}x${count}`).join();
    if (key !== this.shown) {
      this.shown = key;
      this.lines.replaceChildren(...lines.map(({ mark, count }) => this.makeLine(run, mark, count)));
    }
  }

  private makeLine(run: Playback, mark: Moment, count: number): HTMLElement {
    const line = add(null, 'button', mark.kind) as HTMLButtonElement;
    line.type = 'button';
    add(line, 'time', '').textContent = formatTime(mark.time, run.header.planned / 1000, this.session.clock);
    line.append(` ${tell(run, mark, count)}`);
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
    return `${header.tasks[index]} · ${state === 'future' ? 'not yet announced' : state}`;
  }

  const squad = header.squads[run.column('squad')[index] ?? -1];
  const status = ['idle', 'busy', 'down', 'gone'][world.status[index]!]!;
  const held = world.held[index]!;
  return [
    header.agents[index] ?? `agent ${index + 1}`,
    header.squads.length > 1 ? squad : '',
    world.isWork || status !== 'idle' ? status : '',
    held > 0 ? `${held} ${held === 1 ? 'task' : 'tasks'}` : '',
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
