import { drawTimeAxis, TimeScale } from '../charts/axis';
import { create } from '../common/dom';
import { formatInstant, formatSpan, formatTime } from '../common/format';
import { marksOf, type Moment } from '../run/moments';
import { lastUpTo, type Playback } from '../run/playback';
import type { Change, Panel, Session } from '../run/session';
import { instantsOfSelection, marksOfSelection } from '../run/steps';
import { tellMoment } from '../run/troubles';
import { colour } from '../common/theme';

/** Height of the parts of the bar in pixels: marks of faults above, awards below them, then times. */
const MARKS = 15;
const AWARDS = 24;
const TIMES = 15;

/** Marks within so many pixels of a click take it. */
const SNAP = 4;

const MARK_COLOURS: Record<string, string> = { crash: '--red', cut: '--red', recovery: '--green' };

/** Simulated seconds for each second: round numbers of seconds, minutes, hours, days. */
const SPEEDS = [
  1e-4, 2e-4, 5e-4, 1e-3, 2e-3, 5e-3, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30,
  ...[1, 2, 5, 10, 20, 30].map((minutes) => 60 * minutes),
  ...[1, 2, 4, 8, 12, 24, 48, 120, 240, 720].map((hours) => 3600 * hours),
];

/** The bar of time: what happened when, the cursor, and the buttons of a player. */
export class TimeBar implements Panel {
  readonly element = document.getElementById('timebar')!;
  private readonly track = document.createElement('div');
  private readonly canvas = document.createElement('canvas');
  private readonly cursor = document.createElement('div');
  private readonly hint = document.createElement('div');
  private readonly clock = document.createElement('span');
  private readonly playButton: HTMLButtonElement;
  private readonly liveButton: HTMLButtonElement;
  private readonly speeds = document.createElement('select');
  private isFollowed = true;
  /** Width of the track in pixels; asking for it every frame would lay out the page again. */
  private width = 0;

  constructor(private readonly session: Session) {
    const button = (icon: string, label: string, act: () => void) => {
      const made = document.createElement('button');
      made.type = 'button';
      made.className = 'icon';
      made.ariaLabel = made.title = label;
      made.innerHTML = `<svg><use href="#icon-${icon}"/></svg>`;
      made.addEventListener('click', act);
      return made;
    };
    this.playButton = button('play', 'Play', () => this.toggle());
    this.liveButton = document.createElement('button');
    this.liveButton.type = 'button';
    this.liveButton.className = 'live';
    this.liveButton.textContent = 'Live';
    this.liveButton.title = 'Stay at the end of the run while it goes on';
    this.liveButton.addEventListener('click', () => session.follow());
    this.speeds.ariaLabel = 'Speed';
    this.speeds.title = 'Simulated time for each second';
    this.speeds.addEventListener('change', () => session.setSpeed(Number(this.speeds.value)));
    this.clock.className = 'clock';
    this.track.className = 'track';
    this.track.tabIndex = 0;
    this.track.role = 'slider';
    this.track.ariaLabel = 'Time';
    this.cursor.className = 'cursor';
    this.hint.className = 'hint';
    this.hint.hidden = true;
    this.track.append(this.canvas, this.cursor, this.hint);
    const player = create(
      'div', { class: 'player' }, button('back', 'Previous event (,)', () => void this.step(-1)), this.playButton,
      button('next', 'Next event (.)', () => void this.step(1)), this.speeds, this.clock, this.liveButton);
    this.element.append(player, this.track);
    this.listen();
    new ResizeObserver(() => session.changed('layout')).observe(this.track);
  }

  update(changes: ReadonlySet<Change>): void {
    const { session } = this;
    if (session.isPlaying) {
      this.keepInView(changes.has('span'));
    }

    if (changes.has('runs') || changes.has('layout')) {
      this.width = this.track.clientWidth;
    }

    if (changes.has('runs') || changes.has('layout') || changes.has('span') || changes.has('difference')) {
      this.draw();
    }

    this.placeCursor();
    const icon = session.isPlaying ? 'pause' : 'play';
    if (this.playButton.ariaLabel !== (session.isPlaying ? 'Pause' : 'Play')) {
      this.playButton.querySelector('use')!.setAttribute('href', `#icon-${icon}`);
      this.playButton.ariaLabel = session.isPlaying ? 'Pause' : 'Play';
      this.playButton.title = `${this.playButton.ariaLabel} (space)`;
    }

    this.liveButton.hidden = !session.isLive;
    this.liveButton.ariaPressed = String(session.isFollowing);
    this.showSpeed();
  }

  toggle(): void {
    const { session } = this;
    if (!session.isPlaying && session.time >= session.end && !session.isLive) {
      session.seek(session.begin);
    }

    session.play(!session.isPlaying);
  }

  /** The speed at which the run takes about a minute. */
  get sensibleSpeed(): number {
    const speed = (this.whole - this.session.begin) / 60;
    const distance = (value: number) => Math.abs(Math.log(value / speed));
    return SPEEDS.reduce((best, next) => distance(next) < distance(best) ? next : best);
  }

  changeSpeed(step: number): void {
    const index = SPEEDS.findIndex((speed) => speed >= this.session.speed * 0.999);
    this.session.setSpeed(SPEEDS[Math.min(Math.max(index + step, 0), SPEEDS.length - 1)]!);
  }

  /** Moves to the next or the last instant at which something happened. */
  async step(direction: 1 | -1): Promise<void> {
    const { session } = this;
    session.play(false);
    const own = await instantsOfSelection(session);
    if (own.length > 0) {
      this.goToNeighbour(own, direction);
      return;
    }

    const times = session.runs.map((run) => neighbour(run, 'event.time', session.time, direction));
    const found = times.filter((time) => time !== null);
    if (found.length > 0) {
      session.seek(direction > 0 ? Math.min(...found) : Math.max(...found));
    } else if (session.runs[0]?.column('event.time').length === 0) {
      const [event] = await session.backend.events(session.wanted[0]!, session.time, direction).catch(() => []);
      session.seek(event?.at ?? session.time);
    }
  }

  /** Moves to the next or the last mark of a fault or loss; of the selection, if that has any. */
  stepMark(direction: 1 | -1): void {
    const { session } = this;
    const own = marksOfSelection(session);
    const marks = own.length > 0 ? own : session.runs.flatMap((run) => marksOf(run));
    this.goToNeighbour(marks.map(({ time }) => time), direction);
  }

  private goToNeighbour(times: number[], direction: 1 | -1): void {
    const { session } = this;
    const found = times.filter((time) => (time - session.time) * direction > 2 * session.runs[0]!.header.tick);
    if (found.length > 0) {
      session.play(false);
      session.seek(found.reduce((best, time) => (time - best) * direction < 0 ? time : best));
    }
  }

  private get from(): number {
    return this.session.view[0];
  }

  private get to(): number {
    return this.session.view[1];
  }

  private get whole(): number {
    return this.session.length;
  }

  private timeAt(clientX: number): number {
    const box = this.track.getBoundingClientRect();
    return this.from + (clientX - box.left) / Math.max(box.width, 1) * (this.to - this.from);
  }

  private xOf(time: number): number {
    return (time - this.from) / Math.max(this.to - this.from, 1e-9) * this.width;
  }

  private listen(): void {
    const { track, session } = this;
    let wasPlaying = false;
    track.addEventListener('pointerdown', (event) => {
      if (event.button === 0) {
        track.setPointerCapture(event.pointerId);
        wasPlaying = session.isPlaying;
        session.play(false);
        session.seek(this.markAt(event.clientX)[0]?.time ?? this.timeAt(event.clientX));
      }
    });
    track.addEventListener('pointermove', (event) => {
      if (track.hasPointerCapture(event.pointerId)) {
        session.seek(Math.max(this.timeAt(event.clientX), session.span === null ? session.begin : 0));
      }

      this.showHint(event.clientX);
    });
    track.addEventListener('pointerup', () => wasPlaying && session.play(true));
    track.addEventListener('pointercancel', () => wasPlaying && session.play(true));
    track.addEventListener('pointerleave', () => { this.hint.hidden = true; });
    track.addEventListener('dblclick', () => session.resetZoom());
    track.addEventListener('wheel', (event) => {
      event.preventDefault();
      if (Math.abs(event.deltaX) > Math.abs(event.deltaY) || event.shiftKey) {
        const shift = (event.deltaX || event.deltaY) / this.width * (this.to - this.from);
        session.zoom(this.from + shift, this.to + shift);
      } else {
        this.zoom(this.timeAt(event.clientX), 1.0015 ** event.deltaY);
      }
    }, { passive: false });
  }

  private zoom(around: number, factor: number): void {
    const least = Math.max(this.whole * 1e-6, 1e-6);
    const span = Math.min(Math.max((this.to - this.from) * factor, least), this.whole);
    const part = (around - this.from) / Math.max(this.to - this.from, 1e-12);
    this.session.zoom(around - part * span, around + (1 - part) * span);
  }

  /** Turns the page when the cursor leaves the part that is shown, but not when the user looks elsewhere. */
  private keepInView(isMoved: boolean): void {
    const { time } = this.session;
    const span = this.to - this.from;
    const isInView = time >= this.from && time <= this.to;
    if (!isInView && this.isFollowed && !isMoved) {
      this.session.zoom(time - 0.05 * span, time + 0.95 * span);
    } else {
      this.isFollowed = isInView;
    }
  }

  private placeCursor(): void {
    const { session, track } = this;
    new TimeScale(this.from, this.to, 0, this.width).place(this.cursor, session.time);
    // A short run is stepped through more finely than labels tell.
    const step = this.whole / 5000;
    const text = session.isPlaying || step < 1
      ? formatTime(session.time, step, session.clock) : formatInstant(session, session.time);
    const end = formatInstant(session, session.end);
    if (this.clock.textContent !== text || this.clock.dataset['end'] !== end) {
      this.clock.dataset['end'] = end;
      this.clock.textContent = text;
      track.ariaValueMin = '0';
      track.ariaValueMax = session.end.toPrecision(6);
      track.ariaValueNow = session.time.toPrecision(6);
      track.ariaValueText = text;
    }
  }

  private showSpeed(): void {
    const { speed } = this.session;
    if (Number(this.speeds.value) !== speed) {
      const usual = SPEEDS.filter((value) => value >= this.whole / 6000 && value <= this.whole / 2);
      const values = [...new Set([...usual, speed])].sort((a, b) => a - b);
      this.speeds.replaceChildren(...values.map((value) => {
        const option = new Option(value < 60 ? `${value}×` : `${formatSpan(value)}/s`, String(value));
        option.selected = value === speed;
        return option;
      }));
    }
  }

  private markAt(clientX: number): [Moment, Playback] | [null] {
    const x = clientX - this.track.getBoundingClientRect().left;
    let best: [Moment, Playback] | [null] = [null];
    let nearest = SNAP + 0.01;
    for (const run of this.session.runs) {
      for (const mark of marksOf(run)) {
        const distance = Math.abs(this.xOf(mark.time) - x);
        if (distance < nearest) {
          best = [mark, run];
          nearest = distance;
        }
      }
    }

    return best;
  }

  private showHint(clientX: number): void {
    const [mark, run] = this.markAt(clientX);
    const time = mark?.time ?? this.timeAt(clientX);
    this.hint.hidden = time < 0 || time > this.whole;
    this.hint.textContent = formatTime(time, (this.to - this.from) / 1000, this.session.clock)
      + (mark === null ? '' : ` · ${tellMoment(run!, mark)}`);
    const x = clientX - this.track.getBoundingClientRect().left;
    const left = Math.min(Math.max(x - this.hint.offsetWidth / 2, 0), this.width - this.hint.offsetWidth);
    this.hint.style.transform = `translateX(${Math.round(left)}px)`;
  }

  private draw(): void {
    const { canvas, session, width } = this;
    const height = MARKS + AWARDS + TIMES;
    const scale = devicePixelRatio;
    if (canvas.width !== Math.round(width * scale) || canvas.height !== Math.round(height * scale)) {
      canvas.width = Math.round(width * scale);
      canvas.height = Math.round(height * scale);
    }

    const context = canvas.getContext('2d')!;
    context.setTransform(scale, 0, 0, scale, 0, 0);
    context.clearRect(0, 0, width, height);
    if (width === 0 || session.runs.length === 0) {
      return;
    }

    context.fillStyle = colour('--line');
    context.fillRect(0, MARKS + AWARDS, width, 1);
    this.drawTimes(context, width);
    session.runs.forEach((run, index) => this.drawAwards(context, run, index, width));
    const flag = (time: number | undefined | null, name: string, text: string) => {
      if (time !== null && time !== undefined) {
        const x = this.xOf(time);
        context.fillStyle = colour(name);
        context.fillRect(x - 0.75, 0, 1.5, MARKS + AWARDS);
        context.strokeStyle = colour('--panel');
        context.lineWidth = 4;
        context.lineJoin = 'round';
        context.strokeText(text, x + 5, MARKS + 9);
        context.fillText(text, x + 5, MARKS + 9);
        context.lineWidth = 1;
      }
    };
    context.textAlign = 'left';
    const fork = session.runs[1]?.header.run.fork?.at;
    const parting = session.difference?.event?.at;
    const areNear = fork !== undefined && parting !== undefined && Math.abs(this.xOf(parting) - this.xOf(fork)) < 30;
    flag(fork, '--pink', areNear ? '' : 'fork');
    flag(parting, '--ink', areNear ? 'fork, first difference' : 'first difference');
    // After the flags, which would cover a crash at the instant of the fork.
    session.runs.forEach((run) => this.drawMarks(context, run));
    if (session.span !== null && this.to - this.from < 0.999 * this.whole) {
      // Which part of the run is shown.
      context.fillStyle = colour('--faint');
      context.fillRect(width * this.from / this.whole, height - 2,
        Math.max(width * (this.to - this.from) / this.whole, 8), 2);
    }

    if (session.isLive) {
      const x = this.xOf(session.end);
      context.globalAlpha = 0.6;
      context.fillStyle = colour('--panel');
      context.fillRect(x, 0, width - x, MARKS + AWARDS);
      context.globalAlpha = 1;
    }
  }

  private drawTimes(context: CanvasRenderingContext2D, width: number): void {
    context.translate(0, MARKS + AWARDS + 2);
    const ticks = drawTimeAxis(context, new TimeScale(this.from, this.to, 0, width), TIMES, this.session.clock);
    context.fillStyle = colour('--line');
    ticks.forEach((x) => context.fillRect(x, -2, 1, 4));
    context.translate(0, -MARKS - AWARDS - 2);
  }

  /** How many tasks are awarded when: filled for the first run, a line for the second. */
  private drawAwards(context: CanvasRenderingContext2D, run: Playback, index: number, width: number): void {
    const counts = new Float32Array(Math.ceil(width / 3));
    const times = run.column<Uint32Array>('change.time');
    const kinds = run.column('change.kind');
    const award = run.header.changeKinds.indexOf('awarded');
    for (let row = 0; row < times.length; row++) {
      const x = this.xOf(times[row]! * run.header.tick) / 3;
      if (kinds[row] === award && x >= 0 && x < counts.length) {
        counts[Math.floor(x)]!++;
      }
    }

    const most = Math.max(...counts, 3);
    context.fillStyle = context.strokeStyle = colour(index === 0 ? '--accent' : '--pink');
    context.globalAlpha = index === 0 ? 0.55 : 1;
    context.beginPath();
    counts.forEach((count, at) => {
      const top = MARKS + AWARDS - Math.sqrt(count / most) * (AWARDS - 2);
      if (index === 0) {
        context.fillRect(3 * at, top, 2, MARKS + AWARDS - top);
      } else {
        context.lineTo(3 * at + 1, top);
      }
    });
    context.stroke();
    context.globalAlpha = 1;
  }

  /** Crashes point down, recoveries up, losses are strokes: told apart without colours. */
  private drawMarks(context: CanvasRenderingContext2D, run: Playback): void {
    let before = '';
    for (const { time, kind } of marksOf(run)) {
      const x = this.xOf(time);
      const place = kind + Math.round(x);
      if (x < -5 || x > this.width + 5 || place === before) {
        continue;
      }

      before = place;
      context.fillStyle = colour(MARK_COLOURS[kind] ?? '--orange');
      context.beginPath();
      if (kind === 'crash') {
        context.moveTo(x - 4.5, 2);
        context.lineTo(x + 4.5, 2);
        context.lineTo(x, 11);
      } else if (kind === 'recovery') {
        context.moveTo(x - 4, 11);
        context.lineTo(x + 4, 11);
        context.lineTo(x, 3);
      } else {
        context.rect(x - 1, 4, 2, 7);
      }

      context.fill();
    }
  }
}

/** The next or the last time in a column of ticks, in seconds; null at its ends. */
function neighbour(run: Playback, name: string, time: number, direction: 1 | -1): number | null {
  const times = run.column<Uint32Array>(name);
  const tick = time / run.header.tick;
  const row = lastUpTo(times, 0, times.length, tick + 0.5 * direction) + (direction > 0 ? 1 : 0);
  return row < 0 || row >= times.length ? null : run.seconds(times[row]!);
}
