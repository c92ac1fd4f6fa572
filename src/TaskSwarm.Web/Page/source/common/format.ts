import { type Clock, formatTimeOfDay, withDay } from './clock';

/** Follows the seconds of an instant in a text, and tells it from a duration; see `PageInstant.cs`. */
export const INSTANT_MARK = '\u2063';

/** Seconds from which on an instant has no date: such ones stand for windows that never close. */
const ENDLESS = 1e10;

const MINUTE = 60;
const HOUR = 3600;
const DAY = 86400;

/** The number of decimals that tells instants apart which are `step` seconds from each other. */
function decimalsFor(step: number): number {
  return step >= 1 ? 0 : Math.min(Math.ceil(-Math.log10(step)), 6);
}

/** What labels need of a session. */
interface Timed {
  clock?: Clock | undefined;
  runs?: readonly { header: { tick: number } }[];
}

/**
 * The label of an instant, as `SimTimeFormatter.LabelOf` writes it in the terminal: `08:41`, `97.8 s`,
 * `2 h 22 min 05 s`.
 */
export function formatInstant({ clock, runs }: Timed, at: number): string {
  if (!Number.isFinite(at)) {
    return 'never';
  }

  if (clock === undefined || at >= ENDLESS) {
    return formatElapsed(Math.max(at, 0), runs?.[0]?.header.tick ?? 0);
  }

  const second = Math.round(Math.max(at, 0));
  return withDay(clock, second, formatTimeOfDay(clock, second).replace(/:00$/, ''));
}

function formatElapsed(seconds: number, tick: number): string {
  if (seconds < 2 * MINUTE) {
    const unit = seconds < 1e-3 ? 1e6 : seconds < 0.01 ? 1e4 : seconds < 1 ? 1e3 : 10;

    // Playbacks round down to a tick, so an instant such as 45.05 s comes a little too early to be rounded alike.
    const half = (Math.floor(seconds * unit) + 0.5) / unit;
    const rounded = roundToEven((seconds < half && half < seconds + tick ? half : seconds) * unit) / unit;
    return rounded === 0 ? '0 s'
      : rounded < 1e-3 ? `${formatNumber(rounded * 1e6)} us`
      : rounded < 1 ? `${formatNumber(rounded * 1e3)} ms`
      : rounded < 2 * MINUTE ? `${formatNumber(rounded)} s` : '2 min';
  }

  const whole = roundToEven(seconds);
  const twoDigits = (count: number) => String(count).padStart(2, '0');
  const minutes = Math.floor(whole / MINUTE);
  const head = whole < HOUR ? `${minutes} min` : `${Math.floor(whole / HOUR)} h ${twoDigits(minutes % 60)} min`;
  return whole % MINUTE === 0 ? head : `${head} ${twoDigits(whole % MINUTE)} s`;
}

/** Rounds halves as .NET does. */
function roundToEven(value: number): number {
  return value % 1 === 0.5 ? 2 * Math.round(value / 2) : Math.round(value);
}

/**
 * An instant on an axis or a running clock, which keeps its width: `4.250 s`, `12 min 04 s`, `1 h 20 min`, `2 d 03 h`.
 * Zeros at the end are left out only if it is exactly so.
 * @param step seconds between instants that have to be told apart
 * @param clock makes it the local time: `08:41:07`, or `08:41` if minutes are enough
 */
export function formatTime(seconds: number, step = 1, clock?: Clock): string {
  if (!Number.isFinite(seconds)) {
    return 'never';
  }

  const decimals = decimalsFor(step);
  if (clock !== undefined && seconds < ENDLESS) {
    const time = formatTimeOfDay(clock, Math.max(seconds, 0), decimals).slice(0, step >= 60 ? 5 : undefined);
    return withDay(clock, seconds, time);
  }

  const unit = 10 ** decimals;
  const whole = Math.floor(Math.max(seconds, 0) * unit + 1e-6) / unit;
  if (whole < MINUTE) {
    return `${whole.toFixed(decimals)} s`;
  }

  const days = whole < 2 * DAY ? 0 : Math.floor(whole / DAY);
  const fields: [count: number, size: number, name: string][] = [
    [days, DAY, 'd'], [Math.floor(whole / HOUR) - 24 * days, HOUR, 'h'],
    [Math.floor(whole / MINUTE) % 60, MINUTE, 'min'], [whole % MINUTE, 1, 's'],
  ];
  const last = fields.findIndex(([, size]) => size === 1 || (size === MINUTE && step >= MINUTE)
    || (seconds % size === 0 && (size < DAY || days > 0)));
  return fields.slice(fields.findIndex(([count]) => count > 0), last + 1).map(([count, size, name], at) => {
    const places = size === 1 ? decimals : 0;
    return `${count.toFixed(places).padStart(at === 0 ? 1 : places === 0 ? 2 : places + 3, '0')} ${name}`;
  }).join(' ');
}

/** A length of time as `Readable.Span` writes it: `350 ms`, `4.25 s`, `1 min 16 s`, `2 h 05 min`. */
export function formatSpan(seconds: number): string {
  return seconds < 0 ? `-${formatSpan(-seconds)}`
    : seconds === 0 ? '0 s'
    : seconds < 1e-3 ? `${formatNumber(seconds * 1e6)} µs`
    : seconds < 1 ? `${formatNumber(seconds * 1e3)} ms`
    : seconds < MINUTE - 0.005 ? `${formatNumber(seconds)} s`
    : seconds < HOUR - 0.5 ? formatPair(seconds, 60, 'min', 's')
    : seconds < 2 * DAY ? formatPair(seconds / MINUTE, 60, 'h', 'min')
    : formatPair(seconds / HOUR, 24, 'd', 'h');
}

function formatPair(count: number, inLarge: number, large: string, small: string): string {
  const [head, rest] = [Math.floor(Math.round(count) / inLarge), Math.round(count) % inLarge];
  return rest === 0 ? `${head} ${large}` : `${head} ${large} ${String(rest).padStart(2, '0')} ${small}`;
}

/** A number as `Readable.Digits` writes it in the terminal: at most four digits that matter, `31.42`, `3,142`. */
export function formatNumber(value: number): string {
  const size = Math.abs(value);
  if (size >= 1e15 || (size > 0 && size < 1e-3)) {
    return value.toExponential(size < 1 ? 2 : 3).replace(/\.?0+e/, 'e');
  }

  const decimals = size >= 1000 ? 0 : size >= 100 ? 1 : size >= 10 ? 2 : 3;
  const [whole, part] = String(Number(value.toFixed(decimals))).split('.');
  return whole!.replace(/\B(?=(\d{3})+$)/g, ',') + (part === undefined ? '' : `.${part}`);
}

/** A count and its noun: `1 task`, `1,200 tasks`. */
export function formatCount(count: number, noun: string): string {
  return `${formatNumber(count)} ${noun}${count === 1 ? '' : 's'}`;
}
