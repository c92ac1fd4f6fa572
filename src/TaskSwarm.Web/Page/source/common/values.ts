import { formatNumber, formatSpan, formatTime } from './format';

const KILOJOULES_PER_WATT_HOUR = 3.6;

/** A value of a metric with its unit; a dash if there is none. */
export function formatValue(value: number | null | undefined, unit: string | null): string {
  if (value === null || value === undefined || !Number.isFinite(value)) {
    return '–';
  }

  switch (unit) {
    case 's':
      return formatSpan(value);
    case 'h':
      return formatSpan(3600 * value);
    case 'kJ':
      return formatScaled(value / KILOJOULES_PER_WATT_HOUR, ['Wh', 'kWh', 'MWh']);
    case '1':
      return `${formatNumber(100 * value)} %`;
    case 'USD':
      return `${Math.abs(value) < 1 ? value.toLocaleString('en-US', { maximumSignificantDigits: 3 })
        : formatNumber(value)} USD`;
    case 'B':
      return formatScaled(value, ['B', 'kB', 'MB', 'GB', 'TB']);
    case null:
    case '':
      return formatNumber(value);
    default:
      return `${formatNumber(value)} ${unit}`;
  }
}

/** A value for the labels of an axis with steps of some size, where there is little room. */
export function formatShort(value: number, unit: string | null, step: number): string {
  return unit === 's' && value >= 60 && step % 60 !== 0 ? formatTime(value, step)
    : unit === 's' || unit === '1' || unit === 'B' || unit === 'kJ' ? formatValue(value, unit)
    : Math.abs(value) >= 10_000 ? formatScaled(value, ['', 'k', 'M', 'G', 'T']).replace(' ', '')
    : value.toLocaleString('en-US', { maximumSignificantDigits: 6 });
}

function formatScaled(value: number, units: string[]): string {
  let power = 0;
  let scaled = value;
  while (Math.abs(scaled) >= 1000 && power < units.length - 1) {
    scaled /= 1000;
    power++;
  }

  return `${formatNumber(scaled)} ${units[power]}`;
}
