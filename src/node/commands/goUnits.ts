// Human-readable sizes and durations. Mirrors docker/go-units.

const durationUnits: readonly (readonly [limit: number, name: string, hours: number])[] = [
  [48, 'hours', 1],
  [24 * 14, 'days', 24],
  [24 * 60, 'weeks', 24 * 7],
  [24 * 730, 'months', 24 * 30],
  [Number.POSITIVE_INFINITY, 'years', 24 * 365],
];

/** For example, `About a minute` or `3 weeks`. */
export function humanDuration(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(ms / 3_600_000 + 0.5);
  if (seconds < 1) return 'Less than a second';
  if (seconds < 60) return seconds === 1 ? '1 second' : `${seconds} seconds`;
  if (minutes < 60) return minutes === 1 ? 'About a minute' : `${minutes} minutes`;
  if (hours === 1) return 'About an hour';

  const [, name, size] = durationUnits.find(([limit]) => hours < limit) as (typeof durationUnits)[number];
  return `${Math.floor(hours / size)} ${name}`;
}

function formatScaledSize(
  size: number,
  base: number,
  units: readonly string[],
  precision: number,
  gap: string,
): string {
  let value = size;
  let i = 0;
  for (; value >= base && i < units.length - 1; i += 1) value /= base;
  return `${Number(value.toPrecision(precision))}${gap}${units[i]}`;
}

/** Formats a size in decimal units, such as `74.8MB`. */
export const humanSize = (bytes: number, precision = 4): string =>
  formatScaledSize(bytes, 1000, ['B', 'kB', 'MB', 'GB', 'TB', 'PB'], precision, '');
/** Formats a size in binary units, such as `71.3MiB`. */
export const binarySize = (bytes: number, precision = 4, gap = ''): string =>
  formatScaledSize(bytes, 1024, ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'], precision, gap);
