import { formatSpan } from '../common/format';
import { between, circle, draw, line, type Point } from '../common/svg';
import {
  type Cut, cutsAt, type Instant, isUp, isWrongAbout, leadsAt, machineOf, mechanicsOf, othersOf,
  type SequenceLine,
} from '../run/mechanics';
import type { Playback } from '../run/playback';
import type { Session } from '../run/session';
import { agentName } from '../run/subjects';
import type { Picture } from '../world/picture';
import { type Item, project, type View } from '../world/view';
import { focusOf, type Inspector } from './parts';

/** So many lines or signs of one sort are drawn, and so many get a text. */
const MOST_SIGNS = 40;
const MOST_TEXTS = 4;

/** Radius of the ring around an agent, and the height of a line of text, in pixels. */
const RING = 15;
const LINE = 14;

/** Where the legend ends, in pixels from the top. */
const LEGEND = 50;

/** Cuts, leaders, messages in flight and one agent's beliefs, drawn over a pane of the world. */
export class Overlay {
  private readonly element = draw('svg', { class: 'overlay' });

  constructor(pane: HTMLElement, private readonly session: Session, private readonly inspector: Inspector) {
    pane.prepend(this.element);
  }

  update(picture: Picture, view: View): void {
    const { inspector } = this;
    const { run } = picture;
    const isOpen = (name: keyof Inspector['views']): boolean =>
      inspector.isOpen(name) && focusOf(this.session)?.run === run;
    const showsBeliefs = isOpen('beliefs') && view.selected?.kind === 'agent';
    const showsFlight = !view.isPlaying && (isOpen('messages') || isOpen('network'));
    const instant = showsBeliefs || showsFlight || isOpen('network') ? inspector.look(run) : null;
    const drawing = new Drawing(picture, view);
    cutsAt(run, view.time).slice(0, MOST_SIGNS).forEach((cut) => drawing.addCut(cut));
    if (isOpen('network') || mechanicsOf(run).leads.some(({ term, of }) => term > 1 || of)) {
      drawing.addLeaders();
    }

    if (instant !== null && isOpen('network')) {
      instant.leaders.slice(0, MOST_SIGNS).forEach((leader, agent) => drawing.addFollower(agent, leader));
    }

    if (instant?.time === view.time && showsFlight) {
      drawing.addFlying(flyingFor(run, view.selected, instant));
    }

    if (instant !== null && showsBeliefs && isUp(run, view.selected!.index, view.time)) {
      drawing.addBeliefs(view.selected!.index, instant, instant.time);
    }

    if (drawing.parts.length > 0 || this.element.hasChildNodes()) {
      this.element.replaceChildren(...drawing.parts);
    }
  }
}

/** One frame of an overlay. */
class Drawing {
  readonly parts: SVGElement[] = [];

  private readonly run: Playback;
  private readonly texts: (Point & { half: number })[] = [];

  constructor(private readonly picture: Picture, private readonly view: View) {
    this.run = picture.run;
  }

  /** Rings the smaller side, and breaks the link from each of its agents to the nearest of the other. */
  addCut(cut: Cut): void {
    const [few, many] = [othersOf(this.run, cut), cut.side].sort((a, b) => a.length - b.length)
      .map((side) => side.flatMap((agent) => this.placeOf(agent) ?? []));
    for (const at of few.slice(0, MOST_SIGNS)) {
      const distance = ({ x, y }: Point): number => Math.hypot(x - at.x, y - at.y);
      const nearest = many.reduce((best, one) => distance(one) < distance(best) ? one : best, many[0] ?? at);
      this.parts.push(circle(at, RING + 4, 'cut'), line(at, nearest, 'cut'), cross(between(at, nearest, 0.5)));
    }
  }

  addLeaders(): void {
    for (const { role, holder, term, isInterim, of } of leadsAt(this.run, this.view.time)) {
      const at = this.placeOf(holder);
      if (at !== null) {
        this.parts.push(circle(at, RING, 'leader'));
        const office = of ? `leads ${of}` : `${isInterim ? 'interim ' : ''}leader, term ${term}`;
        this.addText(at, `${agentName(this.run, holder)}: ${office}`, 'leader');
      }

      const former = isInterim || role === holder ? null : this.placeOf(role);
      if (former !== null) {
        this.parts.push(cross(former));
        this.addText(former, `${agentName(this.run, role)}: succeeded`, 'wrong');
      }
    }
  }

  addFollower(agent: number, leader: number): void {
    const [from, to] = [this.placeOf(agent), this.placeOf(leader)];
    if (from !== null && to !== null && agent !== leader && isUp(this.run, agent, this.view.time)) {
      this.parts.push(line(from, to, 'leader'));
    }
  }

  /** A message keeps off both ends, where it would hide an agent. */
  addFlying(flying: SequenceLine[]): void {
    for (const { at, from, to, text, kind, received } of flying.slice(0, MOST_SIGNS)) {
      const [start, end] = [from, to].map((agent) => this.placeOf(machineOf(this.run, agent, at)));
      if (start !== null && end !== null) {
        const here = between(start, end, 0.4 + 0.4 * (this.view.time - at) / ((received ?? Infinity) - at));
        this.parts.push(line(start, here, 'flight'), kind === 'lost' ? cross(here) : circle(here, 4, 'message'));
        if (flying.length <= MOST_TEXTS) {
          this.addText({ x: here.x, y: here.y + RING }, text, 'message');
        }
      }
    }
  }

  addBeliefs(self: number, { contacts, tasks, leaders }: Instant, time: number): void {
    const { run } = this;
    this.addFollower(self, leaders[self] ?? -1);
    for (const contact of contacts.slice(0, MOST_SIGNS)) {
      const { agent, heard, isSuspected } = contact;
      const [now, then] = [this.placeOf(agent), this.formerPlaceOf(agent, heard ?? time)];
      const isWrong = isWrongAbout(run, contact, time);
      const kind = isWrong ? 'belief wrong' : 'belief';
      if (now === null || then === null) {
        continue;
      }

      this.parts.push(line(then, now, kind), circle(then, RING - 4, kind));
      if (isWrong || isSuspected) {
        this.addText(then, `${agentName(run, agent)}: taken for ${isSuspected ? 'failed' : 'up'}`, kind);
      } else if (contacts.length <= 2 * MOST_TEXTS) {
        this.addText(then, `${agentName(run, agent)}: heard ${formatSpan(Math.round(time - heard!))} ago`, kind);
      }
    }

    for (const { task, holder, isWrong } of tasks.filter(({ isDone }) => !isDone).slice(0, MOST_SIGNS)) {
      const place = this.picture.locate({ kind: 'task', index: run.header.tasks.indexOf(task) }, this.view);
      const at = this.placeOf(holder);
      if (place !== null && at !== null) {
        this.parts.push(line(at, place, isWrong ? 'belief wrong' : 'belief'));
      }
    }
  }

  private placeOf(index: number): Point | null {
    return this.picture.locate({ kind: 'agent', index }, this.view);
  }

  private formerPlaceOf(agent: number, time: number): Point | null {
    if (this.run.space === 'graph') {
      return this.placeOf(agent);
    }

    const all = new Float32Array(3 * this.run.agentCount);
    this.run.positionsAt(time, all);
    const own = all.subarray(3 * agent, 3 * agent + 3);
    return project(own.map((value, axis) => value - this.picture.world.middle[axis]), 0, this.view);
  }

  /** Writes above a place, or below it near the legend, and beyond the texts that are there. */
  private addText(at: Point, text: string, kind: string): void {
    const half = 3.2 * text.length;
    const x = Math.max(Math.min(at.x, this.view.width - half), half);
    const isLow = at.y > LEGEND + 3 * LINE;
    let y = at.y + (isLow ? -RING - 8 : RING + 2.5 * LINE);
    while (this.texts.some((other) => Math.abs(other.y - y) < LINE - 1 && Math.abs(other.x - x) < half + other.half)) {
      y += isLow ? -LINE : LINE;
    }

    this.texts.push({ x, y, half });
    this.parts.push(draw('text', { x, y, class: kind }, text));
  }
}

/** The messages in flight; with a selected task, only those about it. */
function flyingFor(run: Playback, selected: Item | null, { flying }: Instant): SequenceLine[] {
  const name = selected?.kind === 'task' ? run.header.tasks[selected.index] : null;
  return flying.filter(({ tasks }) => name === null || tasks.includes(name));
}

function cross({ x, y }: Point): SVGElement {
  return draw('path', { d: `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`, class: 'cross' });
}
