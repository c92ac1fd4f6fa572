import { create } from '../common/dom';
import { formatCount } from '../common/format';
import { linkedText, timeLink } from '../panels/links';
import { type Cut, cutsAt, isUp, type Lead, leadsAt, mechanicsOf, othersOf, SAME_INSTANT } from '../run/mechanics';
import { type NodeAgents, placementAt, placementsOf } from '../run/nodes';
import type { Playback } from '../run/playback';
import type { Panel, Session } from '../run/session';
import { agentName } from '../run/subjects';
import { focusOf, inRun, type Inspector, listAgents, remark, renew, tellEnds } from './parts';

const MOST_LINES = 30;

/** Who leads whom, what is cut, and which messages are in flight, and which node of a cluster has which agents. */
export class NetworkPanel implements Panel {
  readonly element = create('section', { class: 'network', 'aria-label': 'Network' });

  constructor(private readonly session: Session, private readonly inspector: Inspector) {
    inspector.views.network = this.element;
  }

  update(): void {
    const { session, inspector } = this;
    const focus = focusOf(session);
    if (focus === null) {
      return;
    }

    const { run, number } = focus;
    const instant = inspector.look(run);
    const time = instant?.time ?? session.time;
    const item = (text: string, ...lead: (Node | string)[]): HTMLElement =>
      create('li', {}, ...lead, ...linkedText(session, number, text));
    const now = [
      ...leadsAt(run, time).map((lead) => tellLead(run, lead, time, instant?.leaders)),
      ...cutsAt(run, time).map((cut) => tellCut(run, cut)),
    ];
    const flying = (session.isPlaying ? [] : instant?.flying ?? [])
      .map((one) => `${tellEnds(run, one)}: ${one.text}${one.kind === 'lost' ? '; lost' : ''}`);
    const changes = changesOf(run);
    const first = Math.max(changes.filter(({ at }) => at <= time).length - MOST_LINES / 2, 0);
    renew(this.element, [
      block(`Now${inRun(session)}`, now, item, 'Nobody leads, and no link is cut.'),
      block(
        'Cuts and changes of leader', changes.slice(first), ({ at, text }) => item(text, timeLink(session, at), ' '),
        'This run has none.'),
      block(
        'In flight', flying, item,
        instant === null ? inspector.lack : 'No message. Pause at one, or step to it under “Messages”.'),
      ...(placementsOf(run).length === 0 ? [] : [this.nodes(run, time, item)]),
    ]);
  }

  private nodes(run: Playback, time: number, item: (text: string) => HTMLElement): HTMLElement {
    const nodes = block(
      'Nodes of the cluster', placementAt(run, time)?.nodes ?? [], (node) => item(tellNode(run, node)),
      'They were not recorded for this time.');
    const next = placementsOf(run).find(({ from }) => from > time + SAME_INSTANT);
    if (next !== undefined) {
      nodes.append(create('p', {}, 'Agents change nodes at ', timeLink(this.session, next.from), '.'));
    }

    return nodes;
  }
}

function block<T>(title: string, all: T[], show: (one: T) => HTMLElement, otherwise: string): HTMLElement {
  const more = all.length > MOST_LINES ? [create('li', {}, '…')] : [];
  const list = create('ul', { 'aria-label': title }, ...all.slice(0, MOST_LINES).map((one) => show(one)), ...more);
  return create('div', {}, create('h3', {}, title), all.length === 0 ? remark(otherwise) : list);
}

function tellNode(run: Playback, { node, count, agents }: NodeAgents): string {
  return `${node} runs ${formatCount(count, 'agent')}${agents.length === 0 ? '' : `: ${listAgents(run, agents)}`}.`;
}

function tellLead(run: Playback, lead: Lead, time: number, leaders?: number[]): string {
  const { role, holder, term, isInterim, of } = lead;
  if (of) {
    return `${agentName(run, holder)} leads ${of}.`;
  }

  const followers = [...(leaders ?? []).keys()]
    .filter((agent) => agent !== holder && leaders![agent] === holder && isUp(run, agent, time));
  const whom = followers.length === 0 ? '' : ` ${listAgents(run, followers)}`;
  const how = isInterim ? ', as an interim leader' : `, in the role of ${agentName(run, role)}`;
  return `${agentName(run, holder)} leads${whom} in term ${term}${role === holder ? '' : how}.`;
}

function tellCut(run: Playback, cut: Cut, isOver = false): string {
  const [side, others] = [listAgents(run, cut.side), listAgents(run, othersOf(run, cut))];
  const [passes, back] = isOver ? ['Messages pass again', ', and back'] : ['No message passes', ', or back'];
  return `${passes} from ${side} to ${others}${cut.isOneWay ? '' : back}.`;
}

function changesOf(run: Playback): { at: number; text: string }[] {
  const { cuts, leads, crashes } = mechanicsOf(run);
  const tellElection = (lead: Lead): string => lead.isInterim
    ? `${agentName(run, lead.holder)} is elected for term ${lead.term}, since its side gets no answer from `
      + `${agentName(run, lead.role)}. It cannot reach the journal to take over, so it leads only its own side.`
    : tellLead(run, lead, lead.from);
  return [
    ...cuts.map((cut) => ({ at: cut.from, text: tellCut(run, cut) })),
    ...cuts.map((cut) => ({ at: cut.until ?? Infinity, text: tellCut(run, cut, true) })),
    ...crashes
      .filter(({ agent, at }) => leads.some((one) => one.holder === agent && one.from <= at && at <= (one.until ?? at)))
      .map(({ agent, at }) => ({ at, text: `The leader ${agentName(run, agent)} crashes.` })),
    ...leads.filter(({ term, of }) => term > 1 || of).map((lead) => ({ at: lead.from, text: tellElection(lead) })),
  ].filter(({ at }) => at <= run.header.end).sort((a, b) => a.at - b.at);
}
