const DAY = 86400;
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/**
 * The local time of a run with a date, as periods in which clocks are not changed. From the simulated second `from` on,
 * `offset` added to simulated seconds gives the local time in seconds since 1970. The browser's time zone has no part.
 */
export type Clock = { from: number; offset: number }[];

function offsetAt(clock: Clock, seconds: number): number {
  return (clock.filter(({ from }) => from <= seconds).at(-1) ?? clock[0]!).offset;
}

/** A date whose fields in UTC are the local time, rounded down to the second. */
function localDate(clock: Clock, seconds: number): Date {
  return new Date(Math.floor(seconds + offsetAt(clock, seconds) + 1e-6) * 1000);
}

/** `2026-03-02 08:41` */
export function formatDate(clock: Clock, seconds: number): string {
  return localDate(clock, seconds).toISOString().slice(0, 16).replace('T', ' ');
}

/** `3 Mar` */
export function formatDay(clock: Clock, seconds: number): string {
  const date = localDate(clock, seconds);
  return `${date.getUTCDate()} ${MONTHS[date.getUTCMonth()]}`;
}

/** Whether an instant is on a later day than the begin of the run. */
export function isLaterDay(clock: Clock, seconds: number): boolean {
  return Math.floor((seconds + offsetAt(clock, seconds)) / DAY) > Math.floor(clock[0]!.offset / DAY);
}

/** `08:41:07`, or `08:41:07.25` with two decimals. */
export function formatTimeOfDay(clock: Clock, seconds: number, decimals = 0): string {
  const unit = 10 ** decimals;
  const part = Math.floor((seconds + (offsetAt(clock, seconds) % 1)) * unit + 1e-6) % unit;
  return localDate(clock, seconds).toISOString().slice(11, 19)
    + (decimals === 0 ? '' : `.${String(part).padStart(decimals, '0')}`);
}

/** The clock that all runs have; none if they begin at different times, since they share one axis. */
export function commonClock(clocks: (Clock | undefined)[]): Clock | undefined {
  const [longest] = [...clocks].sort((a, b) => (b?.length ?? 0) - (a?.length ?? 0));
  const agrees = (clock?: Clock) => clock?.every(
    ({ from, offset }, at) => from === longest![at]!.from && offset === longest![at]!.offset);
  return clocks.every(agrees) ? longest : undefined;
}
