import { create } from '../common/dom';
import { formatInstant, formatSpan } from '../common/format';
import { linkedText, subjectLink } from '../panels/links';
import { type Contact, isUp, isWrongAbout, leadsAt, machineOf, mechanicsOf, type TaskBelief } from '../run/mechanics';
import type { Playback } from '../run/playback';
import type { Panel, Session } from '../run/session';
import { agentName, listedAgents, selectedSubject } from '../run/subjects';
import { focusOf, inRun, type Inspector, listAgents, remark, renew } from './parts';

const MOST_OFFERED = 24;

interface Belief {
  about: string;
  believed: string;
  truth: string;
  isWrong: boolean;
}

/** What the selected agent believes, beside what is so. */
export class BeliefsPanel implements Panel {
  readonly element = create('section', { class: 'beliefs', 'aria-label': 'Beliefs' });

  constructor(private readonly session: Session, private readonly inspector: Inspector) {
    inspector.views.beliefs = this.element;
  }

  update(): void {
    const focus = focusOf(this.session);
    if (focus !== null) {
      renew(this.element, this.content(focus.run, focus.number));
    }
  }

  private content(run: Playback, number: number): HTMLElement[] {
    const { session, inspector } = this;
    const selected = selectedSubject(session);
    if (selected?.selection.kind !== 'agent') {
      const links = listedAgents(run).slice(0, MOST_OFFERED)
        .map((agent) => subjectLink(session, number, agentName(run, agent)));
      return [remark('Select an agent to see what it believes, beside what is so.'), create('nav', {}, ...links)];
    }

    const title = create('h2', {}, `What ${selected.name} believes${inRun(session)}`);
    const instant = inspector.look(run);
    if (instant === null) {
      return [title, remark(inspector.lack)];
    }

    const { time, since, leaders, contacts, tasks } = instant;
    const self = selected.selection.index;
    if (!isUp(run, self, time)) {
      return [title, remark('It is down.')];
    }

    const beliefs = [
      ...ofLeader(run, self, leaders, time), ...contacts.map((contact) => ofContact(run, contact, time)),
      ...tasks.map((task) => ofTask(run, task)),
    ].sort((a, b) => Number(b.isWrong) - Number(a.isWrong));
    const rows = beliefs.map(({ about, believed, truth, isWrong }) => create(
      'tr', { class: isWrong && 'wrong' }, create('th', { scope: 'row' }, subjectLink(session, number, about)),
      create('td', {}, believed), create('td', {}, ...linkedText(session, number, truth))));
    const head = create('tr', {}, ...['about', 'it believes', 'in fact'].map((text) => create('th', {}, text)));
    const begin = since === 0 ? '' : ` since ${formatInstant(session, since)}`;
    return [
      title, create('table', {}, create('thead', {}, head), create('tbody', {}, ...rows)),
      remark(`This follows from its messages and its own decisions${begin}. What it senses is not shown.`),
    ];
  }
}

function ofLeader(run: Playback, self: number, leaders: number[], time: number): Belief[] {
  const leads = leadsAt(run, time).filter(({ of }) => !of);
  const all = mechanicsOf(run).leads.filter(({ of }) => !of);
  const own = leads.find(({ role, holder, isInterim }) => self === (isInterim ? holder : role));
  const leader = own?.holder ?? leaders[self] ?? -1;
  const role = all.find(({ holder }) => holder === leader)?.role;
  const holders = leads.filter((lead) => lead.role === (role ?? lead.role)).map(({ holder }) => holder);
  return all.length === 0 ? [] : [{
    about: 'leader',
    believed: leader < 0 ? 'has heard of none' : agentName(run, leader),
    truth: listAgents(run, holders),
    isWrong: leader >= 0 && holders.join() !== String(leader),
  }];
}

function ofContact(run: Playback, contact: Contact, time: number): Belief {
  const { agent, heard, isSuspected } = contact;
  const machine = machineOf(run, agent, time);
  const state = isUp(run, agent, time) ? 'up' : 'down';
  const when = heard === null ? 'never heard' : `heard ${formatSpan(time - heard)} ago`;
  return {
    about: agentName(run, agent),
    believed: `${isSuspected ? 'failed' : 'up'}; ${when}`,
    truth: machine === agent ? state : `succeeded by ${agentName(run, machine)}`,
    isWrong: isWrongAbout(run, contact, time),
  };
}

function ofTask(run: Playback, { task, holder, isDone, holders, doneBy, isWrong }: TaskBelief): Belief {
  const done = doneBy.length === 0 ? [] : [`done by ${listAgents(run, doneBy)}`];
  const held = holders.length === 0 && doneBy.length > 0 ? [] : [`held by ${listAgents(run, holders)}`];
  return {
    about: task,
    believed: `${isDone ? 'done' : 'held'} by ${agentName(run, holder)}`,
    truth: [...done, ...held].join('; '),
    isWrong,
  };
}
