import { type Clock, formatDay, formatTimeOfDay, isLaterDay } from './clock';

/** Seconds from which on an instant has no date: such ones stand for windows that never close. */
const ENDLESS = 1e10;

/** The number of decimals that tells instants apart which are `step` seconds from each other. */
function decimalsFor(step: number): number {
  return step >= 1 ? 0 : Math.min(Math.ceil(-Math.log10(step)), 6);
}

/**
 * A simulated time as clocks show it: `4.250 s` up to a minute, then `12:04`, `1:23:04.5`, `2 d 03:10:00`.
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
  if (whole < 60) {
    return `${whole.toFixed(decimals)} s`;
  }

  const days = Math.floor(whole / 86400);
  const hours = Math.floor(whole / 3600) % 24;
  const minutes = Math.floor(whole / 60) % 60;
  const rest = (whole % 60).toFixed(decimals).padStart(decimals === 0 ? 2 : decimals + 3, '0');
  const two = (value: number) => String(value).padStart(2, '0');
  return days > 0 ? `${days} d ${two(hours)}:${two(minutes)}:${rest}`
    : hours > 0 ? `${hours}:${two(minutes)}:${rest}`
    : `${minutes}:${rest}`;
}

/** A length of simulated time in its natural unit: `350 ms`, `4.2 s`, `12 min`, `3.5 h`. */
export function formatSpan(seconds: number): string {
  const units: [number, string][] = [[86400, 'd'], [3600, 'h'], [60, 'min'], [1, 's'], [1e-3, 'ms'], [1e-6, 'µs']];
  const [size, name] = units.find(([unit]) => seconds >= unit) ?? [1, 's'];
  return `${formatNumber(seconds / size)} ${name}`;
}

/** A number with about three significant digits and thin spaces between thousands. */
export function formatNumber(value: number): string {
  const size = Math.abs(value);
  const decimals = size === 0 || size >= 100 || Number.isInteger(value) ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : 3;
  const [whole, part] = value.toFixed(decimals).split('.');
  const grouped = whole!.replace(/\B(?=(\d{3})+$)/g, '\u2009');
  return part === undefined || /^0*$/.test(part) ? grouped : `${grouped}.${part}`;
}
