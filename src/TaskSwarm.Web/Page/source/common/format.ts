import { type Clock, formatDay, formatTimeOfDay, isLaterDay } from './clock';

/** Seconds from which on an instant has no date: such ones stand for windows that never close. */
const ENDLESS = 1e10;

const MINUTE = 60;
const HOUR = 3600;
const DAY = 86400;

/** The number of decimals that tells instants apart which are `step` seconds from each other. */
function decimalsFor(step: number): number {
  return step >= 1 ? 0 : Math.min(Math.ceil(-Math.log10(step)), 6);
}

/**
 * An instant in the units of a length of time, so that none is mistaken for another: `4.250 s`, `12 min 04 s`,
 * `1 h 20 min`, `2 d 03 h`. Zeros at the end are left out only if it is exactly so: a running clock keeps its width.
 * @param step seconds between instants that have to be told apart
 * @param clock makes it the local time: `08:41:07`, `08:41` if minutes are enough, `3 Mar 08:41` after the first day
 */
export function formatTime(seconds: number, step = 1, clock?: Clock): string {
  if (!Number.isFinite(seconds)) {
    return 'never';
  }

  const decimals = decimalsFor(step);
  if (clock !== undefined && seconds < ENDLESS) {
    const time = formatTimeOfDay(clock, Math.max(seconds, 0), decimals).slice(0, step >= 60 ? 5 : undefined);
    return isLaterDay(clock, seconds) ? `${formatDay(clock, seconds)} ${time}` : time;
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
