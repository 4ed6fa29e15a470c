// BusyBox's human-readable size formats.

const units = ' mgt';

/** Formats KiB with one decimal place, such as `5.5G`, `64.0M` or `12.0K`. Zero is `0`. */
export function formatBusyboxSize(kib: number): string {
  if (kib === 0) return '0';
  let count = kib;
  let unit = 0;
  while (count >= 1024 && unit < 3) [count, unit] = [count / 1024, unit + 1];
  return `${count.toFixed(1)}${'KMGT'[unit]}`;
}

/** Formats KiB in at most `letters` characters: `9120`, `9.7m`, `486m`, `1.2g`. Truncates instead of rounding. */
export function formatBusyboxShortSize(kib: number, letters: number): string {
  const limit = 10 ** letters;
  if (kib < limit) return String(kib);
  let tenths = kib * 10;
  let unit = 0;
  do [tenths, unit] = [Math.floor(tenths / 1024), unit + 1];
  while (tenths >= limit);
  return `${tenths * 100 >= limit ? Math.floor(tenths / 10) : (tenths / 10).toFixed(1)}${units[unit]}`;
}
