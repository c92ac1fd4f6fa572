import { button, create } from '../common/dom';
import { formatNumber } from '../common/format';
import { timeLink } from './links';
import { lastUpTo } from '../run/playback';
import type { Session } from '../run/session';

/** What happened at an instant. */
export interface Entry {
  at: number;
  /** A word for its looks, such as `award`. */
  kind: string;
  /** Makes its text: links, names and words. */
  describe(): (Node | string)[];
}

/** Entries beyond these are made when the cursor or the user comes near. */
const MOST = 800;

/** A list of entries by time; the last one up to the cursor is marked and kept in view. */
export class Timeline {
  readonly element = create('div', { class: 'timeline' });
  private entries: Entry[] = [];
  private times: number[] = [];
  private label = '';
  /** The entries that have elements. */
  private from = 0;
  private lines: HTMLElement[] = [];
  private current: HTMLElement | undefined;

  constructor(private readonly session: Session) {}

  show(label: string, entries: Entry[]): void {
    const isSame = label === this.label;
    const top = this.element.scrollTop;
    this.entries = entries;
    this.times = entries.map(({ at }) => at);
    this.label = label;
    this.make(this.indexNow() - MOST / 2);
    if (isSame) {
      this.element.scrollTop = top;
    }

    this.follow(!isSame);
  }

  /** Shows words instead of entries. */
  say(text: string): void {
    this.entries = [];
    this.times = [];
    this.lines = [];
    this.label = '';
    this.element.replaceChildren(create('p', { class: 'empty' }, text));
  }

  /** @param isForced whether the entry moves to the middle even if it can be seen */
  follow(isForced = false): void {
    // Times are written to the microsecond; what happens at the cursor has happened.
    const index = this.indexNow();
    if (index >= 0 && (index < this.from || index >= this.from + this.lines.length)) {
      this.make(index - MOST / 2);
    }

    const line = this.lines[index - this.from];
    if (line === this.current && !isForced) {
      return;
    }

    this.current?.removeAttribute('aria-current');
    line?.setAttribute('aria-current', 'time');
    this.current = line;
    const isInUse = this.element.matches(':hover') || this.element.contains(document.activeElement);
    if (line !== undefined && (isForced || !isInUse)) {
      const { clientHeight: height, scrollTop } = this.element;
      const top = line.offsetTop - scrollTop;
      if (isForced || top < 0 || top > height - 60) {
        this.element.scrollTop = line.offsetTop - height / 2;
      }
    }
  }

  private indexNow(): number {
    return lastUpTo(this.times, 0, this.times.length, this.session.time + 1e-6);
  }

  private make(from: number): void {
    this.from = Math.max(Math.min(from, this.entries.length - MOST), 0);
    const to = Math.min(this.from + MOST, this.entries.length);
    this.lines = this.entries.slice(this.from, to).map(({ at, kind, describe }) => create(
      'li', { class: `entry ${kind}` }, timeLink(this.session, at),
      create('span', {}, ...describe())));
    const more = (count: number, text: string, next: number) => (count <= 0 ? [] : [button(
      `Show ${text} ones (${formatNumber(count)})`, () => this.make(next), { class: 'link more' })]);
    this.element.replaceChildren(
      ...more(this.from, 'earlier', this.from - MOST / 2),
      create('ol', { class: 'entries', 'aria-label': this.label }, ...this.lines),
      ...more(this.entries.length - to, 'later', this.from + MOST / 2));
  }
}
