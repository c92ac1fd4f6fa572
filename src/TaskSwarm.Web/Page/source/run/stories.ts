import type { Backend, Story } from './backend';
import type { Playback } from './playback';
import { nameOf, type Subject } from './subjects';

/** Enough for what is selected in two runs, and for going back. */
const KEPT = 6;

/** The story of a run that goes on is told again after so many milliseconds, not with each second that arrives. */
const PAUSE = 3000;

interface Entry {
  /** The run's length when it was asked for. */
  end: number;
  askedAt: number;
  answer: Promise<Story>;
  story: Story | null;
}

/** The latest stories, which the map, the step keys and the panel share. */
export class Stories {
  private readonly entries = new Map<string, Entry>();

  constructor(private readonly backend: Backend, private readonly arrived: () => void) {}

  /** The same promise for as long as the story stays the same. */
  ask(run: Playback, subject: Subject): Promise<Story> {
    return this.entryOf(run, subject).answer;
  }

  /** Null until it has arrived, and if there is none. */
  known(run: Playback, subject: Subject): Story | null {
    return this.entryOf(run, subject).story;
  }

  private entryOf(run: Playback, subject: Subject): Entry {
    const { end, run: { id, state } } = run.header;
    const name = nameOf(run, subject);
    const key = `${id} ${subject.kind} ${name}`;
    const old = this.entries.get(key);
    if (old !== undefined && (old.end === end || (state === 'running' && performance.now() < old.askedAt + PAUSE))) {
      return old;
    }

    const answer = this.backend.story(id, subject.kind, name);
    const entry: Entry = { end, askedAt: performance.now(), answer, story: old?.story ?? null };
    // The panel says why there is no story.
    void Promise.allSettled([answer]).then(([result]) => {
      entry.story = result.status === 'fulfilled' ? result.value : null;
      this.arrived();
    });
    this.entries.delete(key);
    this.entries.set(key, entry);
    [...this.entries.keys()].slice(0, -KEPT).forEach((oldest) => this.entries.delete(oldest));
    return entry;
  }
}
