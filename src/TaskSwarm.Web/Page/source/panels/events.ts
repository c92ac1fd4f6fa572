import type { EventLine } from '../run/backend';
import { button, create } from '../common/dom';
import { fitTimes, linkedText, runChoice } from './links';
import { messagesOf } from '../run/loader';
import { momentsOf } from '../run/moments';
import type { Change, Panel, Session } from '../run/session';
import { Timeline } from './timeline';
import { tellMoment } from '../run/troubles';

/** How many events are read at once on each side of the cursor. */
const SIDE = 40;
const PAUSE = 250;

const TITLE = 'Events around the cursor';

/** An event as the program sends it; `text` has its name and fields. */
type ToldEvent = EventLine & { sentence?: string };

/** Committed events around the cursor in sentences, or as they are recorded. */
export class EventsPanel implements Panel {
  readonly element: HTMLElement;
  private readonly choice = create('div', {});
  private readonly raw = button('Raw', () => this.toggleRaw(), {
    class: 'toggle', title: 'Show the names and fields of events as they are recorded', 'aria-pressed': 'false',
  });
  private readonly timeline: Timeline;

  private events: ToldEvent[] = [];
  private run = 0;
  /** The part of time whose events are shown. */
  private covered: [from: number, to: number] | null = null;
  private shownFor = '';
  private isAsking = false;
  private timer = 0;

  constructor(private readonly session: Session) {
    this.timeline = new Timeline(session);
    this.element = create(
      'section', { class: 'events', 'aria-label': 'Events' },
      create(
        'div', { class: 'bar-of-tools' },
        create('span', { class: 'steps' }, create('kbd', {}, ','), ' ', create('kbd', {}, '.'), ' step by event'),
        this.choice, this.raw),
      this.timeline.element);
    this.raw.hidden = !session.backend.isServer;
  }

  update(changes: ReadonlySet<Change>): void {
    if (changes.has('runs')) {
      fitTimes(this.element, this.session);
      this.run = Math.min(this.run, Math.max(this.session.runs.length - 1, 0));
      this.choice.replaceChildren(runChoice(this.session, this.run, (run) => {
        this.run = run;
        this.update(new Set<Change>(['runs']));
      }));
      const run = this.session.runs[this.run]?.header;
      const key = `${run?.run.id} ${run?.run.state}`;
      if (key !== this.shownFor) {
        this.shownFor = key;
        this.covered = null;
      }
    }

    if (changes.has('time') || changes.has('runs')) {
      this.follow();
    }
  }

  private follow(): void {
    const { time } = this.session;
    if (this.covered === null || time < this.covered[0] || time >= this.covered[1]) {
      this.ask();
      return;
    }

    this.timeline.follow();
  }

  /** Reads events around the cursor; while it moves, a few times a second at most. */
  private ask(): void {
    if (this.isAsking || this.timer !== 0 || this.session.runs[this.run] === undefined) {
      return;
    }

    if (!this.session.backend.isServer) {
      this.showMoments();
      return;
    }

    this.isAsking = true;
    const { time } = this.session;
    const { id } = this.session.runs[this.run]!.header.run;
    // What happens at the cursor itself belongs to the first half: "after" excludes its own instant.
    Promise.all([
      this.session.backend.events(id, time + 1e-6, -SIDE), this.session.backend.events(id, time, SIDE),
    ]).then(
      ([before, after]) => {
        this.show([...before.filter(({ at }) => at <= time), ...after], before.length < SIDE, after.length < SIDE);
      },
      (error: unknown) => {
        this.covered = [0, Infinity];
        this.timeline.say(messagesOf(error).join(' '));
      }).finally(() => {
        this.isAsking = false;
        this.timer = window.setTimeout(() => {
          this.timer = 0;
          this.follow();
        }, PAUSE);
      });
  }

  private show(events: EventLine[], isFromStart: boolean, isToEnd: boolean): void {
    const header = this.session.runs[this.run]!.header;
    // A run that goes on has no events yet after its end so far.
    const end = header.run.state === 'running' ? header.end + 1e-6 : Infinity;
    this.covered = [isFromStart ? 0 : events[0]!.at, isToEnd ? end : events.at(-1)!.at];
    this.events = events;
    if (events.length === 0) {
      this.timeline.say('The run has no events here.');
      return;
    }

    this.list();
  }

  private list(): void {
    const isRaw = this.raw.ariaPressed === 'true';
    this.timeline.show(TITLE, this.events.map(({ at, agent, text, sentence }) => isRaw || sentence === undefined
      ? { at, kind: 'event raw', describe: () => [`${agent}  ${text}`] }
      : { at, kind: 'event', describe: () => linkedText(this.session, this.run, sentence) }));
    this.timeline.follow(true);
  }

  private toggleRaw(): void {
    this.raw.ariaPressed = String(this.raw.ariaPressed !== 'true');
    if (this.events.length > 0) {
      this.list();
    }
  }

  /** A report has no log, only the moments that matter. */
  private showMoments(): void {
    const run = this.session.runs[this.run]!;
    const moments = momentsOf(run);
    this.covered = [-Infinity, Infinity];
    if (moments.length === 0) {
      this.timeline.say('A report keeps assignments, faults and milestones, and this run has none.');
      return;
    }

    this.timeline.show(TITLE, moments.map((moment) => ({
      at: moment.time, kind: 'event', describe: () => linkedText(this.session, this.run, tellMoment(run, moment)),
    })));
  }
}
