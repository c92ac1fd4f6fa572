import type { Session } from '../run/session';

/** The part of the address after `#`: it says what is shown, so that a copied address opens the same view. */
export class Address {
  private timer = 0;
  private written = '';
  /** The runs that the address names. */
  private runs = '';
  /** Whether the address says more about runs that are not there yet. */
  private isPending = true;

  constructor(
    private readonly session: Session, private readonly panel: () => string | null,
    private readonly showPanel: (id: string) => void) {
    addEventListener('hashchange', () => {
      if (location.hash.slice(1) !== this.written) {
        this.isPending = true;
        this.open();
        this.apply();
      }
    });
  }

  /** Opens the runs that the address names, or else those with which the page was opened. */
  open(): void {
    const wanted = this.read();
    const [first, second] = this.session.backend.initial;
    const run = wanted.get('run') ?? first;
    const other = wanted.get('with') ?? (wanted.has('run') ? undefined : second);
    const ids = [run, other].filter((id) => id !== undefined);
    this.runs = ids.join();
    if (ids.join() !== this.session.wanted.join()) {
      this.session.open(ids);
    }
  }

  /** Moves to the instant, selection and speed of an address that was opened, once its first run is there. */
  apply(): void {
    const { session } = this;
    const header = session.runs[0]?.header;
    if (!this.isPending || header === undefined || header.run.id !== session.wanted[0]) {
      return;
    }

    this.isPending = false;
    const wanted = this.read();
    const number = (name: string) => {
      const value = Number.parseFloat(wanted.get(name) ?? '');
      return Number.isFinite(value) ? value : null;
    };
    const speed = number('speed');
    if (speed !== null && speed > 0) {
      session.setSpeed(speed);
    }

    const time = number('t');
    if (time !== null) {
      session.play(false);
      session.seek(time);
    }

    for (const kind of ['agent', 'task'] as const) {
      const index = header[`${kind}s`].indexOf(wanted.get(kind) ?? '');
      if (index >= 0) {
        session.select({ run: 0, kind, index });
      }
    }

    const panel = wanted.get('panel');
    if (panel !== null) {
      this.showPanel(panel);
    }
  }

  /**
   * Other runs are a new entry of the browser's history at once, so that Back and Reload find them. The rest is written
   * some time after the last change: browsers refuse to do it every frame.
   */
  update(): void {
    const { wanted, runs, time } = this.session;
    if (wanted.join() !== this.runs) {
      this.runs = wanted.join();
      const isSameTime = runs[0]?.header.run.id === wanted[0];
      this.written = encode([['run', wanted[0]], ['with', wanted[1]], ['t', isSameTime ? formatInstant(time) : null]]);
      this.remember('pushState');
    }

    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      if (!this.session.isPlaying && !this.isPending) {
        this.write();
      }
    }, 400);
  }

  /** Writes the address now, and returns it whole. */
  write(): string {
    const { session } = this;
    const { runs, selection, backend } = session;
    if (runs.length > 0) {
      const [run, other] = session.wanted.join() === backend.initial.join() ? [] : session.wanted;
      this.written = encode([
        ['run', run],
        ['with', other],
        ['t', formatInstant(session.time)],
        ['speed', String(session.speed)],
        [selection?.kind ?? '', selection && runs[selection.run]?.header[`${selection.kind}s`][selection.index]],
        ['panel', this.panel()],
      ]);
      this.remember('replaceState');
    }

    return location.href;
  }

  /** A page that is embedded in a notebook has no address of its own. */
  private remember(change: 'pushState' | 'replaceState'): void {
    if (location.protocol !== 'about:') {
      history[change](null, '', `#${this.written}`);
    }
  }

  private read(): URLSearchParams {
    return new URLSearchParams(location.hash.slice(1));
  }
}

function encode(parts: [name: string, value: string | null | undefined][]): string {
  return parts.filter(([, value]) => value).map(([name, value]) => `${name}=${encodeURIComponent(value!)}`).join('&');
}

function formatInstant(seconds: number): string {
  return String(Number(seconds.toPrecision(9)));
}
