import { button, create } from '../common/dom';
import { formatInstant, formatNumber, formatSpan, INSTANT_MARK } from '../common/format';
import type { Playback } from '../run/playback';
import type { Session } from '../run/session';
import { findSubject, LETTERS } from '../run/subjects';

/** Names, with what kinds of scenarios put between their parts, times in seconds, and shares. */
const WORDS = /\d+(?:\.\d+)?(?:s\b\u2063?|%)|[A-Za-z0-9_][\w./#:-]*/g;

/** The width of a character of a time, in pixels. */
const CHARACTER = 7;

/** Gives lists the width that their times need. */
export function fitTimes(element: HTMLElement, session: Session): void {
  // Whole minutes are written shorter, so the end is measured with its neighbouring second.
  const labels = [session.end, session.end + 1].map((at) => formatInstant(session, at));
  const characters = Math.max('100.5 s'.length, ...labels.map((label) => label.length));
  element.style.setProperty('--times', `${CHARACTER * characters + 4}px`);
}

/** An instant as a link that moves the cursor there. */
export function timeLink(session: Session, at: number): HTMLButtonElement {
  return button(formatInstant(session, at), () => {
    session.play(false);
    session.seek(at);
  }, { class: 'link time', title: 'Go to this instant' });
}

/** The name of an agent or a task as a link that selects it. */
export function subjectLink(session: Session, run: number, name: string): Node {
  const playback = session.runs[run];
  const subject = playback === undefined ? null : findSubject(playback, name);
  return subject === null ? document.createTextNode(name)
    : button(name, () => session.select({ run, ...subject }), { class: `link ${subject.kind}` });
}

/** Text in which names of agents and tasks, and times, are links. */
export function linkedText(session: Session, run: number, text: string, own = ''): (Node | string)[] {
  const playback = session.runs[run];
  const parts: (Node | string)[] = [];
  let last = 0;
  for (const match of text.matchAll(WORDS)) {
    const word = match[0];
    const name = playback === undefined ? null : knownName(playback, word);
    const node = /^\d.*[s%\u2063]$/.test(word) && name === null ? quantityIn(session, word)
      : name === null || name === own ? null : subjectLink(session, run, name);
    if (node !== null) {
      parts.push(text.slice(last, match.index), node);
      last = match.index + (name === null ? word.length : name.length);
    }
  }

  parts.push(text.slice(last));
  return parts;
}

function quantityIn(session: Session, word: string): Node | null {
  const isInstant = word.endsWith(INSTANT_MARK);
  const value = Number(word.slice(0, isInstant ? -2 : -1));
  return Number.isNaN(value) ? null
    : word.endsWith('%') ? document.createTextNode(`${formatNumber(value)} %`)
    : isInstant ? timeLink(session, value)
    : document.createTextNode(formatSpan(value));
}

/** The longest beginning of a word that names something: a full stop may end the sentence instead of the name. */
function knownName(run: Playback, word: string): string | null {
  for (let name = word; name.length > 0; name = name.replace(/[./#:-]?[^./#:-]*$/, '')) {
    if (findSubject(run, name) !== null) {
      return name;
    }

    if (!/[./#:]/.test(name)) {
      return null;
    }
  }

  return null;
}

/** Buttons that choose one of two runs; nothing if only one is shown. */
export function runChoice(session: Session, chosen: number, choose: (run: number) => void): HTMLElement {
  return create('div', { class: 'choice', role: 'group', 'aria-label': 'Run' }, ...(session.runs.length < 2 ? []
    : session.runs.map((run, index) => button(
        LETTERS[index]!, () => choose(index),
        { 'aria-pressed': String(index === chosen), title: `Run ${run.header.run.id}` }))));
}
