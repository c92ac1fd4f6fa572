import type { Backend, Difference } from './backend';
import { type Clock, commonClock } from '../common/clock';
import { beginOf } from './opening';
import type { Playback } from './playback';
import { Stories } from './stories';

/** What the user has selected: an agent or a task of one of the runs. */
export interface Selection {
  run: number;
  kind: 'agent' | 'task';
  index: number;
}

/**
 * What has changed: panels draw again what depends on it. `layout` includes the colours; `span` is the part of time
 * that charts show; `difference` is how the two runs differ.
 */
export type Change = 'runs' | 'time' | 'selection' | 'layout' | 'span' | 'difference';

export const ALL_CHANGES: ReadonlySet<Change> = new Set<Change>([
  'runs', 'time', 'selection', 'layout', 'span', 'difference',
]);

/** A part of the page. */
export interface Panel {
  readonly element: HTMLElement;
  /** Called after changes, at most once a frame, and only while the panel is visible. */
  update(changes: ReadonlySet<Change>): void;
}

/** More of a run that goes on arrives about once a second: in this time the cursor moves to its end. */
const FOLLOWING_SECONDS = 0.9;

/** Milliseconds between two frames then: drawing takes processor time from the run. */
const FOLLOWING_PAUSE = 200;

/**
 * What all panels share: the runs, the cursor in simulated time, and the selection. Panels change it through its
 * methods and are told once a frame.
 */
export class Session {
  /** The run, and beside it a fork or another one. */
  runs: Playback[] = [];
  /** Ids of the runs to show; `runs` has them as soon as they are loaded. */
  wanted: string[] = [];
  time = 0;
  isPlaying = false;
  /** Whether the cursor stays at the end of a run that goes on. */
  isFollowing = false;
  /** Simulated seconds for each second. */
  speed = 1;
  selection: Selection | null = null;
  /** The part of time that the bar of time and the charts show, in simulated seconds; null: from `begin` on. */
  span: [from: number, to: number] | null = null;
  /** How the two runs differ, as far as it is known. */
  difference: Difference | null = null;
  readonly stories: Stories;

  private readonly changes = new Set<Change>();
  private readonly listeners: ((changes: ReadonlySet<Change>) => void)[] = [];
  private frame = 0;
  private followSpeed = 0;
  private lastFrame = 0;

  constructor(readonly backend: Backend) {
    this.stories = new Stories(backend, () => this.changed('time'));
  }

  /** Where playing and the axis of time begin, in simulated seconds. */
  get begin(): number {
    return Math.min(this.end, ...this.runs.map(beginOf));
  }

  /** The end of the longer run, in simulated seconds. */
  get end(): number {
    return Math.max(0, ...this.runs.map((run) => run.header.end));
  }

  /** The length of the whole axis of time: while a run goes on, up to its planned end, so that it does not shrink. */
  get length(): number {
    return Math.max(this.end, ...(this.isLive ? this.runs.map((run) => run.header.planned) : []));
  }

  /** The local time in which instants are shown; without one they count from the begin of the runs. */
  get clock(): Clock | undefined {
    return commonClock(this.runs.map((run) => run.header.clock));
  }

  /** Whether a run that is shown still goes on. */
  get isLive(): boolean {
    return this.runs.some((run) => run.header.run.state === 'running');
  }

  listen(listener: (changes: ReadonlySet<Change>) => void): void {
    this.listeners.push(listener);
  }

  /** Shows other runs: one, or two beside each other. */
  open(ids: string[]): void {
    this.wanted = ids.slice(0, 2);
    this.difference = null;
    this.changed('runs');
  }

  setRuns(runs: Playback[]): void {
    this.runs = runs;
    this.changed('runs');
  }

  /** Moves the cursor; it stays within the runs. */
  seek(time: number): void {
    this.isFollowing = false;
    this.moveTo(time);
    if (this.span === null && this.time < this.begin) {
      this.zoom(0, Infinity);
    }
  }

  /** Stays at the end of a run that goes on. */
  follow(): void {
    this.isFollowing = true;
    this.isPlaying = true;
    this.moveTo(Math.max(this.time, this.begin));
    this.followSpeed = (this.end - this.time) / FOLLOWING_SECONDS;
    this.lastFrame = performance.now();
    this.changed('time');
  }

  play(isPlaying: boolean): void {
    this.isPlaying = isPlaying;
    this.isFollowing &&= isPlaying;
    this.lastFrame = performance.now();
    this.changed('time');
  }

  setSpeed(speed: number): void {
    this.speed = speed;
    this.changed('time');
  }

  select(selection: Selection | null): void {
    this.selection = selection;
    this.changed('selection');
  }

  /** Shows a part of time, of at least a microsecond, in the bar of time and in all charts. */
  zoom(from: number, to: number): void {
    const { length } = this;
    const size = Math.min(Math.max(to - from, 1e-6), length);
    const start = Math.min(Math.max(from, 0), length - size);
    this.span = size >= length && this.begin === 0 ? null : [start, start + size];
    this.changed('span');
  }

  /** Shows the time from `begin` on again. */
  resetZoom(): void {
    this.span = null;
    this.changed('span');
  }

  /** The part of time that is shown; never empty. */
  get view(): [from: number, to: number] {
    return this.span ?? [this.begin, Math.max(this.length, 1e-6)];
  }

  setDifference(difference: Difference | null): void {
    this.difference = difference;
    this.changed('difference');
  }

  /** Announces a change; panels are told in the next frame. */
  changed(change: Change): void {
    this.changes.add(change);
    this.frame ||= requestAnimationFrame((now) => this.tell(now));
  }

  private moveTo(time: number): void {
    const next = Math.min(Math.max(time, 0), this.end);
    if (next !== this.time) {
      this.time = next;
      this.changed('time');
    }
  }

  private tell(now: number): void {
    if (this.isPlaying) {
      this.advance(Math.max(now - this.lastFrame, 0) / 1000);
      this.lastFrame = now;
    }

    const changes = new Set(this.changes);
    this.changes.clear();
    this.frame = 0;
    for (const listener of this.listeners) {
      listener(changes);
    }

    // At the end of a run that goes on nothing moves until more of it arrives.
    if (this.isPlaying && this.time < this.end) {
      this.isFollowing ? setTimeout(() => this.changed('time'), FOLLOWING_PAUSE) : this.changed('time');
    }
  }

  private advance(seconds: number): void {
    this.moveTo(this.time + seconds * (this.isFollowing ? this.followSpeed : this.speed));
    if (this.time >= this.end && !this.isLive) {
      this.isPlaying = false;
      this.isFollowing = false;
    }
  }
}
