import { formatNumber, formatSpan, INSTANT_MARK } from '../common/format';
import type { Header } from './playback';

type ForkChange = NonNullable<Header['run']['fork']>['changes'][number];

const SECONDS: Record<string, number> = { us: 1e-6, ms: 1e-3, s: 1, min: 60, h: 3600, d: 86400 };
const LENGTH = /(\d+(?:\.\d+)?) ?(us|ms|s|min|h|d)\b/;
const LENGTHS = /(\d+(?:\.\d+)?) ?(us|ms|s|min|h|d)/g;

/**
 * A change of a fork as a sentence: `van-2 crashes at 1200s and is down for 20 min`.
 * @param writeInstant writes the instant of a fault; by default as explanations do, of which `linkedText` makes links
 */
export function tellForkChange(
  { path, before, after }: ForkChange, writeInstant = (seconds: number) => `${seconds}s${INSTANT_MARK}`): string {
  if (after === null) {
    return `${path} is removed`;
  }

  if (path.endsWith('[]')) {
    const fields = fieldsOf(after);
    return (path === 'faults[]' ? tellFault(fields, writeInstant) : null)
      ?? `${fields.get('name') ?? after} is added to the ${path.slice(0, -2)}`;
  }

  const instead = before === null || before === after ? '' : ` instead of ${plain(before)}`;
  return path === 'allocation.strategy' ? `tasks are assigned by ${after}${instead}`
    : `${path} is ${plain(after)}${instead}`;
}

/** Null for a fault that is not known here. */
function tellFault(fields: Map<string, string>, writeInstant: (seconds: number) => string): string | null {
  const length = (name: string) => plain(fields.get(name) ?? '');
  const start = secondsOf(fields.get('at') ?? '');
  const at = start === null ? fields.get('at') : writeInstant(start);
  const during = `from ${at} ${fields.has('for') ? `for ${length('for')}` : 'on'}`;
  const share = `${formatNumber(100 * Number(fields.get('factor')))} %`;
  const key = ['crash', 'cut', 'partition', 'slow', 'silence', 'lie', 'agents'].find((name) => fields.has(name));
  const value = fields.get(key ?? '') ?? '';
  const who = itemsOf(value).length > 1 || value.includes('*') ? `each of ${namesOf(value)}` : namesOf(value);
  switch (key) {
    case 'crash':
      return `${who} crashes at ${at}${fields.get('permanent') === 'true' ? ' and does not come back'
        : fields.has('repair') ? ` and is down for ${length('repair')}` : ''}`;
    case 'cut': {
      const sides = fieldsOf(value);
      const others = namesOf(sides.get('and') ?? 'all others');
      return `no message passes between ${namesOf(sides.get('between') ?? '')} and ${others} ${during}`;
    }
    case 'partition':
      return `no message passes between ${itemsOf(value).map(namesOf).join(' and ')} ${during}`;
    case 'slow':
      return `${who} goes at ${share} of its speed ${during}`;
    case 'silence':
      return `${who} sends no messages ${during}`;
    case 'lie':
      return `${who} bids ${share} of its true cost ${during}`;
    case 'agents':
      return `${who} fails at random, about every ${length('mtbf')} for ${length('mttr')}`;
    default:
      return null;
  }
}

/** A value of a scenario; a length of time is written like all others. */
function plain(value: string): string {
  const seconds = secondsOf(value);
  return seconds === null ? value : formatSpan(seconds);
}

/** Seconds of `20min` or `1h30min`; null for anything else. */
function secondsOf(value: string): number | null {
  return !LENGTH.test(value) || value.replace(LENGTHS, '').trim() !== '' ? null
    : [...value.matchAll(LENGTHS)].reduce((sum, [, count, unit]) => sum + Number(count) * SECONDS[unit!]!, 0);
}

function namesOf(value: string): string {
  return itemsOf(value).join(', ');
}

/** The entries of a YAML map on one line. */
function fieldsOf(map: string): Map<string, string> {
  return new Map(itemsOf(map).flatMap((item) => {
    const field = /^["']?(\w+)["']?:\s*(.*)$/s.exec(item);
    return field === null ? [] : [[field[1]!, unquote(field[2]!)]];
  }));
}

/** The items of a YAML list or map on one line; any other value is its only item. */
function itemsOf(value: string): string[] {
  if (!/^\s*[[{]/.test(value)) {
    return [unquote(value)];
  }

  const items = [''];
  let depth = 0;
  for (const [token] of value.trim().slice(1, -1).matchAll(/"(?:\\.|[^"\\])*"|'[^']*'|./gs)) {
    depth += token === '[' || token === '{' ? 1 : token === ']' || token === '}' ? -1 : 0;
    if (token === ',' && depth === 0) {
      items.push('');
    } else {
      items[items.length - 1] += token;
    }
  }

  return items.map(unquote);
}

function unquote(value: string): string {
  return value.trim().replace(/^"([^"]*)"$|^'([^']*)'$/, '$1$2');
}
