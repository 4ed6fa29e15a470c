// Renders horizontal lines: a rule with optional labels at its ends, and a progress bar.
import type { Theme } from './theme.ts';
import { truncateToWidth, widthOf } from './width.ts';

/** The left label starts at column 3. The right label is dropped if both do not fit. */
export function renderRule(theme: Theme, width: number, left = '', right = ''): string {
  const start = left === '' ? '' : `${theme.quiet('──')} ${truncateToWidth(left, width - 5)} `;
  const fits = widthOf(start) + widthOf(right) + 5 <= width;
  const end = right === '' || !fits ? '' : ` ${right} ${theme.quiet('──')}`;
  return `${start}${theme.quiet('─'.repeat(Math.max(0, width - widthOf(start) - widthOf(end))))}${end}`;
}

/** `fraction` is from 0 to 1. The empty part is a thin line, so the bar is also readable without colors. */
export function renderBar(fraction: number, width: number, theme: Theme, style = theme.accent): string {
  const filled = Math.round(Math.max(0, Math.min(1, fraction)) * width);
  return `${style('━'.repeat(filled))}${theme.quiet('─'.repeat(width - filled))}`;
}
