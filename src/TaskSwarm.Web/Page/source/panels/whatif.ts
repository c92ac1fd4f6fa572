import { barsOf } from '../charts/bars';
import { formatInstant } from '../common/format';
import { CHANGES, commandOf, FieldError, type Change as Edit, type Choices } from './changes';
import { readClock } from '../common/clock';
import { findTaskLists, listSettings } from './document';
import { button, create } from '../common/dom';
import { runChoice } from './links';
import { messagesOf } from '../run/loader';
import { isUp } from '../run/mechanics';
import type { Playback } from '../run/playback';
import { ALL_CHANGES, type Change, type Panel, type Selection, type Session } from '../run/session';
import { listedAgents, selectedSubject } from '../run/subjects';

/** Names beyond these are not listed, but can be written. */
const MOST_NAMES = 2000;

const INTRODUCTION = 'Add what is to change here. The run is then simulated anew from this instant, beside this one.';

interface Item {
  edit: Edit;
  element: HTMLElement;
  error: HTMLElement;
}

/** Forks the run at the cursor with changes; the fork then plays beside it. */
export class WhatIfPanel implements Panel {
  readonly element: HTMLElement;
  private readonly title = create('h2');
  private readonly choice = create('div');
  private readonly when = create('input', {
    type: 'text', class: 'wide', 'aria-label': 'Clock time of the change', placeholder: 'another time, such as 11:00',
    change: () => this.goToTime(),
  });

  private readonly timing = create('div', { class: 'fields' });
  private readonly names = create('datalist', { id: 'agent-names' });
  private readonly adders = create('div', { class: 'adders', role: 'group', 'aria-label': 'Add a change' });
  private readonly list = create('ol', { class: 'edits', 'aria-label': 'Changes' });
  private readonly problem = create('p', { class: 'problem', role: 'alert' });
  private readonly simulate = button('Simulate', () => void this.fork(), { class: 'primary' });
  private readonly summary = create('p', { class: 'summary' });
  private readonly command = create('code');
  private readonly details = create(
    'details', { toggle: () => this.showCommand() }, create('summary', {}, 'As a command'), this.command);

  private items: Item[] = [];
  private run = 0;
  private readFor = '';
  /** The instant of the fork, in simulated seconds. */
  private at = 0;
  private instant = '';
  private seen: Selection | null = null;
  private scenario: Pick<Choices, 'settings' | 'tasks' | 'strategies'> = { settings: [], tasks: [], strategies: [] };

  constructor(private readonly session: Session) {
    this.element = create(
      'section', { class: 'what-if', 'aria-label': 'What if' },
      create('header', {}, this.title, this.choice), this.timing, this.adders, this.list,
      this.summary, this.problem, this.simulate, this.details, this.names);
    this.element.addEventListener('input', () => this.showCommand());
  }

  update(changes: ReadonlySet<Change>): void {
    // The instant stands while it is thought about: opening the panel pauses, and playing on does not move it.
    if (changes === ALL_CHANGES) {
      this.session.play(false);
    }

    this.at = this.session.isPlaying ? this.at : this.session.time;
    const instant = formatInstant(this.session, this.at);
    if (this.instant !== instant) {
      this.instant = instant;
      this.title.textContent = `What if, at ${instant}`;
      this.showSummary();
    }

    if (changes.has('runs')) {
      this.read();
    }

    if (changes.has('selection')) {
      this.takeSelection();
    }

    if (this.details.open && changes.has('time')) {
      this.showCommand();
    }
  }

  private get parent(): Playback | undefined {
    return this.session.runs[Math.min(this.run, this.session.runs.length - 1)];
  }

  /** Moves the cursor, and with it the fork, to the clock time that was written. */
  private goToTime(): void {
    const { session, when } = this;
    const at = readClock(session.clock!, when.value, session.time, session.end);
    this.problem.textContent = at !== null || when.value === '' ? ''
      : `Write a clock time from ${formatInstant(session, session.begin)} to ${formatInstant(session, session.end)}.`;
    if (at !== null) {
      when.value = '';
      this.at = at;
      session.play(false);
      session.seek(at);
    }
  }

  /** Reads the scenario of the run that is to be forked. */
  private read(): void {
    const run = this.parent;
    const key = this.session.runs.map(({ header }) => header.run.id).join(' ') + this.run;
    if (run === undefined || key === this.readFor) {
      return;
    }

    this.readFor = key;
    this.timing.replaceChildren(...(this.session.clock === undefined ? [] : [this.when]));
    this.choice.replaceChildren(runChoice(this.session, this.run, (index) => {
      this.run = index;
      this.read();
    }));
    this.session.backend.scenario(run.header.run.id).then(
      ({ document, strategies }) => {
        this.scenario = { settings: listSettings(document), tasks: findTaskLists(document, run), strategies };
        this.offer();
      },
      (error: unknown) => {
        this.problem.textContent = messagesOf(error).join('\n');
        this.offer();
      });
  }

  private offer(): void {
    const choices = this.choices();
    const possible = CHANGES.filter(({ isPossible }) => isPossible(choices));
    this.adders.replaceChildren(...possible.map(({ title, make }) => button(
      title, () => this.add(make(this.choices())), { 'aria-label': `Add: ${title}` })));
    this.showCommand();
  }

  private choices(): Choices {
    const run = this.parent!;
    const selected = selectedSubject(this.session);
    const isUsable = selected?.selection.kind === 'agent' && !isDown(run, selected.name, this.at);
    const agent = isUsable ? selected.name : busiest(run, this.at);
    const names = listedAgents(run).slice(0, MOST_NAMES).map((agent) => run.header.agents[agent])
      .filter((name) => !isDown(run, name, this.at));
    this.names.replaceChildren(...names.map((name) => create('option', { value: name })));
    return {
      ...this.scenario,
      agentCount: run.agentCount,
      agent,
      span: run.header.planned / 40,
      taskNames: new Set(run.header.tasks),
      task: selected?.selection.kind === 'task' ? selected.name : null,
      isDown: (name, at) => isDown(this.parent!, name, at),
    };
  }

  private add(edit: Edit): void {
    const error = create('p', { class: 'problem', role: 'alert' });
    const item: Item = {
      edit, error,
      element: create(
        'li', {}, create('strong', {}, edit.title),
        button('×', () => this.remove(item), { class: 'link quiet', 'aria-label': `Remove: ${edit.title}` }),
        edit.element, error),
    };
    this.items.push(item);
    this.list.append(item.element);
    edit.element.querySelector<HTMLElement>('input, select')?.focus();
    this.showCommand();
  }

  private remove(item: Item): void {
    this.items = this.items.filter((other) => other !== item);
    item.element.remove();
    this.showCommand();
  }

  /** An agent that is selected in the world or the chart is the one that the last change is about. */
  private takeSelection(): void {
    const selected = selectedSubject(this.session);
    if (this.session.selection === this.seen) {
      return;
    }

    this.seen = this.session.selection;
    const field = this.items.at(-1)?.element.querySelector<HTMLInputElement>('[data-agent]');
    if (selected?.selection.kind === 'agent' && field) {
      field.value = selected.name;
      this.showCommand();
    }
  }

  private showCommand(): void {
    this.simulate.disabled = this.items.length === 0;
    this.details.hidden = this.items.length === 0;
    this.showSummary();
    if (this.parent !== undefined && this.details.open) {
      const set = this.items.flatMap(({ edit }) => {
        try {
          return edit.lines(this.at);
        } catch {
          return [];
        }
      });
      this.command.textContent = commandOf(this.parent.header.run.id, this.at, set);
    }
  }

  private showSummary(): void {
    const sentence = this.items.map(({ edit }) => edit.summary()).join(', and ');
    this.summary.textContent = sentence === '' ? INTRODUCTION : `At ${this.instant}, ${sentence}.`;
  }

  private async fork(): Promise<void> {
    const run = this.parent;
    const { at } = this;
    const lines = this.collect(at);
    if (run === undefined || lines === null) {
      return;
    }

    this.simulate.disabled = true;
    this.simulate.textContent = 'Starting…';
    try {
      const id = await this.session.backend.fork(run.header.run.id, at, lines.flat());
      this.run = 0;
      this.session.open([run.header.run.id, id]);
      this.session.seek(at);
      this.session.play(true);
    } catch (error) {
      this.showProblems(messagesOf(error), lines);
    } finally {
      this.simulate.disabled = false;
      this.simulate.textContent = 'Simulate';
    }
  }

  /** The `--set` values of each change; null if a field is not filled in. */
  private collect(at: number): string[][] | null {
    this.problem.textContent = '';
    let isComplete = true;
    const lines = this.items.map(({ edit, error }) => {
      error.textContent = '';
      try {
        return edit.lines(at);
      } catch (problem) {
        if (!(problem instanceof FieldError)) {
          throw problem;
        }

        error.textContent = problem.message;
        isComplete = false;
        return [];
      }
    });
    return isComplete ? lines : null;
  }

  /** Puts each message beside the change that it is about: messages name the value or its path. */
  private showProblems(messages: string[], lines: string[][]): void {
    const others = [];
    for (const message of messages) {
      const find = (textOf: (line: string) => string) => lines.findIndex(
        (own) => own.some((line) => message.includes(textOf(line))));
      const exact = find((line) => line);
      const index = exact >= 0 ? exact : find((line) => line.slice(0, line.indexOf('=')).replace('[]', '['));
      const own = lines.length === 1 ? 0 : index;
      const item = this.items[own];
      if (item === undefined) {
        others.push(message);
      } else {
        const text = lines[own]!.reduce((rest, line) => rest.replace(`--set ${line}: `, ''), message);
        item.error.textContent = [item.error.textContent, text].filter(Boolean).join('\n');
      }
    }

    this.problem.textContent = others.join('\n');
  }
}

/** A vehicle that has yet to enter the world is not down. */
function isDown(run: Playback, name: string, at: number): boolean {
  const agent = run.header.agents.indexOf(name);
  return agent >= 0 && !isUp(run, agent, at) && !run.isAbsent(agent, at);
}

/** Of the agents that are up, the one with the most tasks, and then with the most work: a crash of it shows most. */
function busiest(run: Playback, at: number): string {
  const { load } = barsOf(run);
  const held = (agent: number) => isUp(run, agent, at) ? run.statusAt(agent, at).held : -1;
  const [first] = listedAgents(run).sort((a, b) => held(b) - held(a) || load[b]! - load[a]!);
  return run.header.agents[first ?? 0] ?? '';
}
