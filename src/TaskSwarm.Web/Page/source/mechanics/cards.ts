/** A call for bids, and a failure's way up the supervisors, as cards beside the map. */

import { button, create } from '../common/dom';
import { linkedText, subjectLink, timeLink } from '../panels/links';
import { type Answer, type Call } from '../run/calls';
import { type Failure, stepsOf } from '../run/failures';
import { capital } from '../run/figures';
import type { Session } from '../run/session';
import { agentName } from '../run/subjects';
import { listAgents, listNames } from './parts';

/** The width of a card with its margins, and the least width of a pane that has room for one, in pixels. */
export const CARD_WIDTH = 392;
const ROOMY = 860;

/** Of a longer line of holders, those around the present one are named. */
const MOST_HOLDERS = 8;

/** What an answer is called on the map and in the card; a bid that was just not the best needs no word. */
export const OUTCOME_WORDS: Record<Answer['outcome'], string> = {
  won: 'winner', joined: 'joins', outbid: '', uncounted: 'not counted', refused: 'no bid', silent: 'no answer',
};

/** Whether cards stand beside the map; otherwise panels show them. */
export function hasRoomForCards({ runs }: Session): boolean {
  return document.getElementById('world')!.clientWidth / runs.length >= ROOMY;
}

/** One of a task's calls: whom the task was taken from, who won and why, and every answer. */
export function callCard(session: Session, run: number, task: string, calls: Call[], index: number): HTMLElement {
  const call = calls[index];
  const go = (sign: string, label: string, to: Call | undefined) => button(sign, () => {
    session.play(false);
    session.seek(to!.at);
  }, { class: 'icon', title: label, 'aria-label': label, disabled: to === undefined });
  const steps = calls.length < 2 ? [] : [create(
    'nav', {}, go('‹', 'Previous call', calls[index - 1]), `${index + 1} of ${calls.length}`,
    go('›', 'Next call', calls[index + 1]))];
  const card = create(
    'section', { class: 'card call', 'aria-label': `Call for ${task}` },
    create('header', {}, create('b', {}, task), ...steps), ...holdersOf(calls, index));
  const say = (kind: string, lead: string, why: string) => card.append(create(
    'p', { class: kind }, create('strong', {}, lead), ...linkedText(session, run, why && `: ${why}`, task)));
  const { answers, at, award, former, caller } = call;
  const date = (text: string) => card.append(create('p', { class: 'when' }, `${text} at `, timeLink(session, at)));
  const hasAnswers = answers.length > 0;
  const isPassedOn = !hasAnswers && former?.why === '';
  if (!hasAnswers) {
    date(award === null ? `${caller} has nobody to call` : `Assigned by ${caller} without a call`);
  }

  if (former !== null) {
    say('former', tellHandover(former.agent, award?.winner), isPassedOn ? award?.why ?? '' : former.why);
  }

  if (hasAnswers) {
    date(`Call for bids by ${caller}`);
  }

  if (!isPassedOn) {
    const verb = hasAnswers ? 'wins' : 'gets it';
    if (award === null) {
      say('outcome vain', `Nobody ${verb}`, '');
    } else {
      say('outcome', `★ ${award.winner} ${verb}`, award.why);
    }
  }

  if (hasAnswers) {
    card.append(...tableOf(session, run, call));
  }

  return card;
}

/** A failure at the bottom, and above it each supervisor that it has reached. */
export function failureCard(session: Session, number: number, failure: Failure): HTMLElement {
  const run = session.runs[number];
  const name = agentName(run, failure.agent);
  const steps = stepsOf(run, failure).map(({ squad, directive, text, reason }, index, all) => create(
    'li', { class: directive }, create('i', {}, String(index + 2)),
    `Supervisor of ${run.header.squads[squad]} `, create('strong', {}, text), reason && `: ${reason}`,
    ...(index < all.length - 1 || failure.struck.length === 0 ? []
      : [create('span', {}, `This also takes down ${listAgents(run, failure.struck)}.`)])));
  const crash = create(
    'li', { class: 'crash' }, create('i', {}, '1'), subjectLink(session, number, name), ' ',
    create('strong', {}, 'fails'), failure.cause && `: ${failure.cause}`);
  return create(
    'section', { class: 'card failure', 'aria-label': `Failure of ${name}` },
    create('header', {}, create('b', {}, `Failure of ${name}`), 'at ', timeLink(session, failure.at)),
    create('ol', {}, crash, ...steps));
}

function tellHandover(former: string, winner: string | undefined): string {
  if (winner === undefined) {
    return `Taken back from ${former}`;
  }

  return winner === former ? `${former} gets it again` : `${winner} takes over from ${former}`;
}

function tableOf(session: Session, run: number, { answers, highestWins, leftOut }: Call): HTMLElement[] {
  const rule = highestWins ? 'score (the highest is best)' : 'bid (the lowest is best)';
  const head = create('tr', {}, create('th', {}, 'agent'), create('th', { colspan: 2 }, rule));
  return [
    create('table', {}, create('thead', {}, head), create('tbody', {}, ...rowsOf(session, run, answers))),
    ...(leftOut === '' ? [] : [create('p', { class: 'rest' }, `and ${leftOut}`)]),
  ];
}

/** A row for each bid; agents without one share a row if they have one reason. */
function rowsOf(session: Session, run: number, answers: Answer[]): HTMLElement[] {
  const groups = new Map<string, Answer[]>();
  for (const answer of answers) {
    const key = answer.bid === '' ? `${answer.outcome} ${answer.note}` : answer.agent;
    groups.set(key, [...groups.get(key) ?? [], answer]);
  }

  return [...groups.values()].map((same) => {
    const { outcome, bid, note } = same[0];
    const word = OUTCOME_WORDS[outcome];
    const remark = create(
      'td', { class: 'note' }, ...(word === '' ? [] : [create('b', {}, word), note && ': ']),
      ...linkedText(session, run, note));
    remark.title = capital(remark.textContent);
    const names = subjectLink(session, run, listNames(same.map(({ agent }) => agent)));
    return create('tr', { class: outcome }, ...(bid === ''
      ? [create('td', { colspan: 3 }, names, `: ${word}`, ...linkedText(session, run, note && ` (${note})`))]
      : [create('th', { scope: 'row' }, names), create('td', { class: 'bid' }, bid), remark]));
  });
}

/** Everybody who holds the task in this run, in order; nothing if that is one agent. */
function holdersOf(calls: Call[], shown: number): HTMLElement[] {
  const changes = calls.filter(({ award, former }) => award !== null && award.winner !== former?.agent);
  const current = changes.filter(({ at }) => at <= calls[shown].at).length - 1;
  const first = Math.max(Math.min(current - 2, changes.length - MOST_HOLDERS), 0);
  const names = changes.slice(first, first + MOST_HOLDERS).flatMap(({ award }, index) => [
    index > 0 ? ' → ' : '', create(first + index === current ? 'b' : 'span', {}, award!.winner),
  ]);
  return changes.length < 2 ? [] : [create(
    'p', { class: 'holders' }, 'Holders in turn: ', first > 0 ? '… → ' : '', ...names,
    first + MOST_HOLDERS < changes.length ? ' → …' : '')];
}
