import { formatCount } from '../common/format';
import { circle, draw, line, type Point } from '../common/svg';
import { type Call, callAt, type Handover, handoversOf } from '../run/calls';
import { type Failure, failureAt, failuresOf, isEscalated, stepsOf } from '../run/failures';
import { machineOf } from '../run/mechanics';
import type { Playback } from '../run/playback';
import type { Session } from '../run/session';
import { agentName, findSubject } from '../run/subjects';
import type { Picture } from '../world/picture';
import type { Item, Rectangle, View } from '../world/view';
import { callCard, CARD_WIDTH, failureCard, hasRoomForCards, OUTCOME_WORDS } from './cards';
import type { Inspector } from './parts';
import { Tags } from './tags';

/** How long the arrow of a task that is not selected stays, in seconds of real time at the speed of playing. */
const ARROW_SECONDS = 2;

/** So many such arrows are drawn, and so many agents that a supervisor has taken down get a tag. */
const MOST_ARROWS = 2;
const MOST_STRUCK = 12;

/** A failure stays on the map until its agent is back, and at least for this share of the run. */
const FAILURE_SHARE = 0.04;

/** The width of a pane on a phone, at most, in pixels. */
const NARROW = 480;

/** The radius of a ring around an agent, the length of an arrow's head, and its largest bend, in pixels. */
const RING = 14;
const HEAD = 11;
const BEND = 45;

/** Bids, changes of hands and supervisors' decisions, drawn over a pane of the world, with a card beside it. */
export class Protocol {
  /** Agents whose tags have their names. */
  named: ReadonlySet<number> = new Set();

  private readonly drawing = draw('svg', { class: 'protocol' });
  private readonly holder = document.createElement('aside');
  private calls: Call[] = [];
  private call: Call | undefined;
  private failure: Failure | undefined;
  private shown: Call | Failure | undefined;

  constructor(
    pane: HTMLElement, private readonly session: Session, private readonly inspector: Inspector,
    private readonly number: number) {
    pane.prepend(this.drawing);
    pane.append(this.holder);
    // The card is not a part of the world that is dragged, zoomed or clicked.
    for (const name of ['pointerdown', 'pointerup', 'pointermove', 'wheel', 'dblclick']) {
      this.holder.addEventListener(name, (event) => event.stopPropagation());
    }
  }

  /** Chooses what to show, before the camera aims. Returns the pixels at the right that the world should leave free. */
  choose(run: Playback, selected: Item | null, time: number): number {
    const { session } = this;
    const isTask = selected?.kind === 'task';
    this.calls = isTask ? session.stories.known(run, selected)?.calls ?? [] : [];
    const index = callAt(this.calls, time, run.header.tick);
    this.call = this.calls.at(index);
    this.failure = isTask ? undefined : this.failureOf(run, selected?.index ?? -1, time);
    const isRoomy = hasRoomForCards(session);
    const shown = isRoomy ? this.call ?? this.failure : undefined;
    if (shown !== this.shown) {
      this.shown = shown;
      this.holder.replaceChildren();
      if (shown !== undefined) {
        this.holder.append('answers' in shown
          ? callCard(session, this.number, run.header.tasks[selected!.index], this.calls, index)
          : failureCard(session, this.number, shown));
      }
    }

    // The world must not jump whenever an escalation comes up while the run plays.
    return isRoomy && (this.call !== undefined || failuresOf(run).some(isEscalated)) ? CARD_WIDTH : 0;
  }

  /** The agents that the selected task's call concerns. */
  parties(run: Playback): number[] {
    const { answers = [], award, former } = this.call ?? {};
    return [...answers.filter(({ bid }) => bid !== '').map(({ agent }) => agent), award?.winner, former?.agent]
      .map((name) => numberOf(run, name)).filter((agent) => agent >= 0);
  }

  /** Draws, and returns where texts now lie over the world. */
  update(picture: Picture, view: View): Rectangle[] {
    const { holder } = this;
    const card: Rectangle[] = this.shown === undefined ? []
      : [[holder.offsetLeft, holder.offsetTop, holder.offsetWidth, holder.offsetHeight]];
    const sketch = new Sketch(picture, { ...view, texts: [...view.texts, ...card] });
    if (this.call !== undefined) {
      sketch.addCall(view.selected!, this.call);
    } else if (view.selected?.kind !== 'task') {
      if (this.failure !== undefined) {
        sketch.addFailure(this.failure);
      }

      sketch.addHandovers(recentHandovers(picture.run, view));
    }

    const { tags, parts, named } = sketch;
    if (parts.length + tags.boxes.length > 0 || this.drawing.hasChildNodes()) {
      this.drawing.replaceChildren(...parts, ...tags.stems, ...tags.boxes);
    }

    this.named = named;
    return [...card, ...tags.placed];
  }

  /** A restart of one agent is routine: it is shown only to whoever looks at that agent, or at the supervisors. */
  private failureOf(run: Playback, agent: number, time: number): Failure | undefined {
    const failure = failureAt(run, time, agent);
    if (failure === undefined || time > Math.max(failure.until ?? 0, failure.at + FAILURE_SHARE * run.header.end)) {
      return undefined;
    }

    const isWanted = isEscalated(failure) || failure.agent === agent || this.inspector.isOpen('supervisors');
    return isWanted ? failure : undefined;
  }
}

/** One frame of the protocol. */
class Sketch {
  readonly parts: SVGElement[] = [];
  readonly tags: Tags;
  readonly named = new Set<number>();

  private readonly run: Playback;

  constructor(private readonly picture: Picture, private readonly view: View) {
    this.run = picture.run;
    this.tags = new Tags(view);
  }

  /** In a narrow pane, tags that nobody has asked for would cover the world. */
  private get isRoomy(): boolean {
    return this.view.width >= NARROW;
  }

  /** A line from each bidder to the task, or to the caller if the task has no place of its own. */
  addCall(task: Item, call: Call): void {
    const { run, tags } = this;
    const { answers, award, former, caller, at } = call;
    const own = this.picture.locate(task, this.view);
    const hub = own ?? this.placeOf(machineOf(run, numberOf(run, caller), at));
    const [winner, loser] = [numberOf(run, award?.winner), numberOf(run, former?.agent)];
    const places = answers.map(({ agent }) => this.placeOf(numberOf(run, agent)));
    [hub, this.placeOf(winner), this.placeOf(loser), ...places].forEach((place) => place && tags.spare(place));
    answers.forEach(({ bid, outcome }, index) => {
      const place = places[index];
      if (hub !== null && place !== null && bid !== '') {
        this.parts.push(line(place, hub, `bidding ${outcome}`));
      }
    });
    this.addArrow(loser, winner);
    const withBid = (name: string, text: string): string => {
      const bid = answers.find(({ agent }) => agent === name)?.bid;
      return `${name} ${text}${bid ? ` (bid ${bid})` : ''}`;
    };
    const best = answers.find(({ outcome }) => outcome === 'won');
    if (best !== undefined) {
      this.mark(numberOf(run, best.agent), `★ ${best.agent} wins: ${best.bid}`, 'won');
    }

    if (award !== null && award.winner !== best?.agent) {
      this.mark(winner, withBid(award.winner, loser >= 0 && loser !== winner ? 'takes over' : 'gets it'), 'holder');
    }

    if (former !== null && loser !== winner && former.agent !== best?.agent) {
      this.mark(loser, withBid(former.agent, 'had it'), 'former');
    }

    for (const { agent, bid, outcome } of answers) {
      const words = [bid, OUTCOME_WORDS[outcome]].filter((word) => word !== '');
      this.tag(numberOf(run, agent), `${agent}: ${words.join(', ')}`, outcome);
    }
  }

  addFailure(failure: Failure): void {
    const { run } = this;
    const struck = failure.struck.slice(0, MOST_STRUCK);
    [failure.agent, ...struck].forEach((agent) => {
      const place = this.placeOf(agent);
      if (place !== null) {
        this.tags.spare(place);
      }
    });
    const { squad, directive } = stepsOf(run, failure).at(-1)!;
    const verb = { restart: 'restarted', stop: 'stopped', escalate: 'escalated' }[directive];
    const by = `${verb} by ${run.header.squads[squad]}`;
    const told = (agent: number, text: string): string => this.isRoomy ? agentName(run, agent) + text : '';
    this.mark(failure.agent, told(failure.agent, ` fails: ${by}`), 'failed');
    struck.forEach((agent) => this.mark(agent, told(agent, `: ${by}`), 'struck'));
  }

  /** One arrow for all tasks that go the same way. */
  addHandovers(handovers: Handover[]): void {
    const { tasks, run: { noun } } = this.run.header;
    const ways = new Map<string, Handover[]>();
    for (const handover of handovers) {
      const key = `${handover.from} ${handover.to}`;
      ways.set(key, ways.get(key) ?? []);
      ways.get(key)!.push(handover);
    }

    for (const same of [...ways.values()].slice(-MOST_ARROWS)) {
      const what = same.length === 1 ? tasks[same[0].task] : formatCount(same.length, noun);
      const { from, to } = same[0];
      const middle = this.addArrow(from, to);
      if (middle !== null && this.isRoomy) {
        this.tags.add(middle, `${what}: ${agentName(this.run, from)} → ${agentName(this.run, to)}`, 'handover');
      }
    }
  }

  /** Returns its middle; null if there is no way to draw. */
  private addArrow(fromAgent: number, toAgent: number): Point | null {
    const [from, to] = [this.placeOf(fromAgent), this.placeOf(toAgent)];
    if (from === null || to === null || fromAgent === toAgent) {
      return null;
    }

    // Agents that stand close together get a wider bow, so that the arrow is longer than its head.
    const length = Math.hypot(to.x - from.x, to.y - from.y);
    const bend = length < 4 * RING ? 4 * RING : Math.min(0.3 * length, BEND);
    const [right, down] = length < 1 ? [1, 0] : [(to.x - from.x) / length, (to.y - from.y) / length];
    const bow = { x: (from.x + to.x) / 2 + down * bend, y: (from.y + to.y) / 2 - right * bend };
    const [start, tip, neck] = [towards(from, bow, RING), towards(to, bow, RING), towards(to, bow, RING + HEAD)];
    const [wide, high] = [(tip.y - neck.y) / 2, (neck.x - tip.x) / 2];
    this.parts.push(
      draw('path', { class: 'handover', d: `M${start.x} ${start.y}Q${bow.x} ${bow.y} ${neck.x} ${neck.y}` }),
      draw('path', {
        class: 'handover head', d: `M${tip.x} ${tip.y}L${neck.x + wide} ${neck.y + high}l${-2 * wide} ${-2 * high}z`,
      }));
    const middle = { x: (start.x + 2 * bow.x + neck.x) / 4, y: (start.y + 2 * bow.y + neck.y) / 4 };
    [start, middle, neck].forEach((point) => this.tags.spare(point, HEAD / 2));
    return middle;
  }

  /** A ring, and a tag if there is a text. */
  private mark(agent: number, text: string, kind: string): void {
    const place = this.placeOf(agent);
    if (place !== null) {
      this.parts.push(circle(place, RING, kind));
      this.tag(agent, text, kind);
    }
  }

  private tag(agent: number, text: string, kind: string): void {
    const place = this.placeOf(agent);
    if (place !== null && text !== '' && !this.named.has(agent)) {
      this.named.add(agent);
      this.tags.add(place, text, kind);
    }
  }

  private placeOf(index: number): Point | null {
    return index < 0 ? null : this.picture.locate({ kind: 'agent', index }, this.view);
  }
}

/** The changes of hands that have just been; with a selected agent, only its own. */
function recentHandovers(run: Playback, { time, speed, selected }: View): Handover[] {
  return handoversOf(run).filter(({ at, from, to }) => at <= time && time < at + ARROW_SECONDS * speed
    && (selected === null || selected.index === from || selected.index === to));
}

/** The number of the agent with a name; -1 if there is none. */
function numberOf(run: Playback, name: string | undefined): number {
  const subject = name === undefined ? null : findSubject(run, name);
  return subject?.kind === 'agent' ? subject.index : -1;
}

function towards(from: Point, to: Point, pixels: number): Point {
  const part = pixels / Math.hypot(to.x - from.x, to.y - from.y);
  return { x: from.x + part * (to.x - from.x), y: from.y + part * (to.y - from.y) };
}
