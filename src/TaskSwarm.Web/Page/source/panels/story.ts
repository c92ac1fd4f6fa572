import type { Story } from '../run/backend';
import { type Call, callAt } from '../run/calls';
import { callCard, hasRoomForCards } from '../mechanics/cards';
import { button, create } from '../common/dom';
import { formatCount, formatInstant, formatNumber, formatSpan } from '../common/format';
import { fitTimes, linkedText, runChoice, subjectLink } from './links';
import { messagesOf } from '../run/loader';
import { Status, type Playback } from '../run/playback';
import type { Change, Panel, Session } from '../run/session';
import { hasWork } from '../world/snapshot';
import { AGENT_WORDS, stateWord, TASK_WORDS } from '../run/states';
import { agentName, indexIn, LETTERS, listedAgents, selectedSubject } from '../run/subjects';
import { taskTree } from './tasktree';
import { Timeline } from './timeline';
import { partsOf, troublesOf, type Trouble } from '../run/troubles';
import { waterfall } from './waterfall';

const MOST_FOUND = 12;

/** Entries of negotiations, which are most of an agent's history. */
const BIDDING = new Set(['call', 'bid', 'refusal', 'defeat']);

const OUTCOMES: Record<string, string> = {
  done: 'done', late: 'late', 'not-done': 'not done', unknown: 'unknown', agent: '',
};

/** The history of the selected agent or task, with the conclusion on top; the entry at the cursor is marked. */
export class StoryPanel implements Panel {
  readonly element: HTMLElement;
  private readonly search = create('input', {
    type: 'search', placeholder: 'Find by name', 'aria-label': 'Find by name',
  });
  private readonly found = create('ul', { class: 'found', 'aria-label': 'Found' });
  private readonly head = create('header', { class: 'story-head' });
  private readonly state = create('p', { class: 'story-state' });
  /** The call at the cursor, if the map has no room for it. */
  private readonly card = create('div', { class: 'story-card' });
  /** The conclusion, or what to do as long as nothing is selected. */
  private readonly top = create('div', { class: 'story-top' });
  private readonly brief = button('Bids', () => this.toggleBids(), {
    class: 'toggle', title: 'Show calls, bids and refusals', 'aria-pressed': 'true',
  });
  private readonly timeline: Timeline;

  /** What is shown or asked for: run and name, and the answer. */
  private key = '';
  private asked: Promise<Story> | null = null;
  private call: Call | undefined;
  private story: { story: Story; run: number } | null = null;
  private isBrief = false;

  constructor(private readonly session: Session) {
    this.timeline = new Timeline(session);
    this.element = create(
      'section', { class: 'story', 'aria-label': 'Story' },
      create('div', { class: 'bar-of-tools' }, this.search), this.found, this.head, this.state, this.card,
      this.top, this.timeline.element);
    this.search.addEventListener('input', () => this.find());
    this.search.addEventListener(
      'keydown', ({ key }) => key === 'Enter' && this.found.querySelector('button')?.click());
  }

  update(changes: ReadonlySet<Change>): void {
    if (changes.has('runs')) {
      fitTimes(this.element, this.session);
    }

    if (changes.has('selection') || changes.has('runs')) {
      this.load();
    }

    if (changes.has('time') || changes.has('selection') || changes.has('runs')) {
      this.showState();
      this.timeline.follow();
    }

    this.showCall();
  }

  private showCall(): void {
    const { session, story } = this;
    const run = story === null || hasRoomForCards(session) ? undefined : session.runs.at(story.run);
    const calls = run === undefined ? [] : story!.story.calls ?? [];
    const index = callAt(calls, session.time, run?.header.tick ?? 0);
    if (calls.at(index) !== this.call) {
      this.call = calls.at(index);
      this.card.replaceChildren(
        ...(this.call === undefined ? [] : [callCard(session, story!.run, story!.story.subject, calls, index)]));
    }
  }

  private find(): void {
    const wanted = this.search.value.trim().toLowerCase();
    const run = this.session.runs[0];
    const names = wanted === '' || run === undefined ? []
      : [...listedAgents(run).map((agent) => agentName(run, agent)), ...run.header.tasks]
        .filter((name) => name.toLowerCase().includes(wanted));
    names.sort((a, b) => Number(b.toLowerCase().startsWith(wanted)) - Number(a.toLowerCase().startsWith(wanted)));
    const note = names.length > MOST_FOUND ? `and ${formatNumber(names.length - MOST_FOUND)} more`
      : wanted !== '' && names.length === 0 ? 'Nothing has this name.' : null;
    this.found.replaceChildren(
      ...names.slice(0, MOST_FOUND).map((name) => create('li', {}, subjectLink(this.session, 0, name))),
      ...(note === null ? [] : [create('li', { class: 'faint' }, note)]));
  }

  private load(): void {
    const selected = selectedSubject(this.session);
    if (selected === null) {
      this.key = '';
      this.asked = null;
      this.head.replaceChildren();
      this.showTroubles();
      return;
    }

    const { run, selection: { kind, run: number }, name } = selected;
    const subject = `${run.header.run.id} ${kind} ${name} ${this.session.runs.length}`;
    const isSame = subject === this.key;
    const asked = this.session.stories.ask(run, selected.selection);
    if (isSame && asked === this.asked) {
      return;
    }

    this.key = subject;
    this.asked = asked;
    this.head.replaceChildren(
      create('h2', {}, name), create('span', { class: 'faint' }, kind), this.choice(number), this.brief,
      button('Close', () => this.session.select(null), { class: 'link quiet' }));
    if (!isSame) {
      this.search.value = '';
      this.find();
      this.say('Reading the history…');
    }

    asked.then(
      (story) => {
        if (asked === this.asked) {
          this.story = { story, run: number };
          this.show();
          this.showCall();
        }
      },
      (error: unknown) => asked === this.asked && this.say(messagesOf(error).join(' ')));
  }

  private say(text: string): void {
    this.story = null;
    this.brief.hidden = true;
    this.top.replaceChildren();
    this.timeline.say(text);
  }

  private toggleBids(): void {
    this.isBrief = !this.isBrief;
    this.brief.ariaPressed = String(!this.isBrief);
    this.show();
  }

  /** The same agent or task in the other run. */
  private choice(chosen: number): HTMLElement {
    return runChoice(this.session, chosen, (number) => {
      const selected = selectedSubject(this.session);
      const other = this.session.runs[number];
      if (selected !== null && other !== undefined) {
        const index = indexIn(other, selected.run, selected.selection);
        if (index >= 0) {
          this.session.select({ run: number, kind: selected.selection.kind, index });
        }
      }
    });
  }

  private show(): void {
    if (this.story === null) {
      return;
    }

    const { run, story: { subject, lines, outcome, conclusion, parts = [], tree, job } } = this.story;
    const link = (text: string) => linkedText(this.session, run, text, subject);
    const isInTime = outcome === 'done' && hasDueTime(this.session.runs[run], subject);
    const word = isInTime ? 'done in time' : OUTCOMES[outcome] ?? outcome;
    this.top.replaceChildren(create(
      'p', { class: `conclusion ${outcome}` }, ...(word === '' ? [] : [create('strong', {}, word)]),
      create('span', {}, ...link(conclusion))));
    if (parts.length > 0) {
      this.top.append(create(
        'table', { class: 'parts', 'aria-label': 'Where the time went' },
        create('tbody', {}, ...parts.map(({ use, seconds }) => create(
          'tr', {}, create('th', { scope: 'row' }, use), create('td', {}, formatSpan(seconds)))))));
    }

    if (tree) {
      this.top.append(taskTree(this.session, run, tree));
    }

    if (job) {
      this.top.append(waterfall(this.session, run, job, subject));
    }

    const shown = lines.filter(({ kind }) => !this.isBrief || !BIDDING.has(kind));
    this.timeline.show(
      `History of ${subject}`, shown.map(({ at, kind, text }) => ({ at, kind, describe: () => link(text) })));
    this.brief.hidden = !lines.some(({ kind }) => BIDDING.has(kind));
  }

  /** What the selected agent or task does at the cursor. */
  private showState(): void {
    const selected = selectedSubject(this.session);
    this.state.hidden = selected === null;
    if (selected === null) {
      return;
    }

    const { run, selection: { kind, index } } = selected;
    const text = kind === 'agent' ? agentState(run, index, this.session.time) : taskState(run, index, this.session);
    if (this.state.textContent !== text) {
      this.state.textContent = text;
    }
  }

  /** Without a selection: what went wrong, as a place to begin. */
  private showTroubles(): void {
    const { runs } = this.session;
    const troubles = listTroubles(runs);
    const findings = runs.flatMap(({ header }, run) => header.run.findings.map(
      (finding) => create('li', {}, runs.length > 1 ? `${LETTERS[run]}: ${finding}` : finding)));
    const title = 'What went wrong';
    this.story = null;
    this.top.replaceChildren(
      ...(findings.length === 0 ? []
        : [create('h3', {}, 'What the audit found'), create('ul', { class: 'findings', tabindex: 0 }, ...findings)]),
      create('p', { class: 'empty' }, 'Select anything in the world or the chart to read its story.'),
      ...(troubles.length === 0 ? [] : [create('h3', {}, title)]));
    this.timeline.show(title, troubles.map((trouble) => ({
      at: trouble.at, kind: trouble.kind, describe: () => this.describeTrouble(trouble),
    })));
  }

  private describeTrouble(trouble: SeenTrouble): (Node | string)[] {
    const [who, verb, rest] = partsOf(trouble);
    const link = (text: string) => linkedText(this.session, trouble.run, text);
    // A name may contain spaces, and is then not found within a text.
    const subject = trouble.names.length === 1 ? [subjectLink(this.session, trouble.run, who)] : link(who);
    return [trouble.isShared ? '' : `${LETTERS[trouble.run]}: `, ...subject, create('strong', {}, verb), ...link(rest)];
  }
}

/** A trouble of one run, or of all runs that are shown. */
type SeenTrouble = Trouble & { run: number; isShared: boolean };

/** What went wrong in any of the runs; what they have in common only once. */
function listTroubles(runs: Playback[]): SeenTrouble[] {
  const found = new Map<string, SeenTrouble>();
  runs.forEach((playback, run) => {
    for (const trouble of troublesOf(playback)) {
      const key = [trouble.at.toFixed(3), trouble.kind, trouble.reason, ...trouble.names].join();
      const before = found.get(key);
      found.set(key, { ...trouble, run: before?.run ?? run, isShared: before !== undefined || runs.length === 1 });
    }
  });
  return [...found.values()].sort((a, b) => a.at - b.at);
}

function hasDueTime(run: Playback | undefined, task: string): boolean {
  const due = run?.column('task.due')[run.header.tasks.indexOf(task)];
  return due !== undefined && Number.isFinite(run!.seconds(due));
}

function agentState(run: Playback, agent: number, time: number): string {
  const { status, held } = run.statusAt(agent, time);
  const word = run.isAbsent(agent, time) ? 'not in the world'
    : status === Status.Idle && !hasWork(run) ? 'up' : AGENT_WORDS[status];
  return `now ${word}${held === 0 ? '' : `, with ${formatCount(held, run.header.run.noun)}`}`;
}

function taskState(run: Playback, task: number, session: Session): string {
  const change = run.taskAt(task, session.time);
  if (change === null) {
    return TASK_WORDS.future;
  }

  const agent = change.agent < 0 ? '' : ` (${agentName(run, change.agent)})`;
  return `now ${stateWord(change.kind)}${agent}, since ${formatInstant(session, change.since)}`;
}
