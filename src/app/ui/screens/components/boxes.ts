// Draws titled boxes and their connectors. The writing component gets a heavy line and a notified one gets an arrow, so
// no color is needed.
import { truncateToWidth, fitToWidth, widthOf } from '../../text/width.ts';
import type { Theme } from '../../text/theme.ts';

export interface BoxSpec {
  title: string;
  lines: readonly string[];
  isActive?: boolean | undefined;
  isNotified?: boolean | undefined;
  isOff?: boolean | undefined;
  isChosen?: boolean | undefined;
}

const titleOf = ({ title, isActive, isOff, isChosen }: BoxSpec): string => {
  const marked = `${isOff ? '✗ ' : isActive ? '▶ ' : ''}${title}`;
  return isChosen ? `[${marked}]` : ` ${marked} `;
};

/** The character where the connector meets the top border of a box. */
const connectorChar = ({ isActive, isNotified }: BoxSpec): string => (isActive ? '┸' : isNotified ? '▼' : '┴');

export const middleColumn = (width: number): number => width >> 1;

/** The column where the connector meets the top border: the middle, or just after a long title. */
export const connectorColumn = (drawn: BoxSpec, width: number): number =>
  Math.min(width - 2, Math.max(middleColumn(width), 1 + widthOf(titleOf(drawn))));

/**
 * Renders a box. `joined` adds a connector to the top border; `stem` is the connector character for the bottom border.
 */
export function renderBox(
  drawn: BoxSpec,
  width: number,
  height: number,
  theme: Theme,
  { joined = false, stem }: { joined?: boolean; stem?: string } = {},
): string[] {
  const inner = width - 2;
  const title = truncateToWidth(titleOf(drawn), inner - 1);
  const line = [...'─'.repeat(inner - widthOf(title))];
  if (joined) line[connectorColumn(drawn, width) - 1 - widthOf(title)] = connectorChar(drawn);
  const bottom = [...'─'.repeat(inner)];
  if (stem) bottom[middleColumn(width) - 1] = stem;
  const body = Array.from({ length: height }, (_, row) => `│${fitToWidth(` ${drawn.lines[row] ?? ''}`, inner)}│`);
  const style = drawn.isActive ? theme.strong : drawn.isOff ? theme.failure : (text: string): string => text;
  return [style(`┌${title}${line.join('')}┐`), ...body.map(style), style(`└${bottom.join('')}┘`)];
}

/** Joins boxes horizontally. `between` returns the text of each gap, per row. */
export const joinHorizontally = (
  boxes: readonly (readonly string[])[],
  between: (row: number, gap: number) => string,
): string[] =>
  (boxes[0] ?? []).map((_, row) => boxes.map((lines, i) => (i === 0 ? '' : between(row, i - 1)) + lines[row]).join(''));

/** Box-drawing characters keyed by line weight up, right, down and left: 0 is none, 1 is light, 2 is heavy. */
const joints: Readonly<Record<string, string>> = {
  ...{
    '0101': '─',
    '0202': '━',
    '0110': '┌',
    '0220': '┏',
    '0011': '┐',
    '0022': '┓',
    '0120': '┎',
    '0021': '┒',
    '0210': '┍',
    '0012': '┑',
  },
  ...{ '0111': '┬', '0121': '┰', '0112': '┭', '0211': '┮', '0212': '┯', '0122': '┱', '0221': '┲', '0222': '┳' },
  ...{ '1101': '┴', '2101': '┸', '1102': '┵', '1201': '┶', '1202': '┷', '2102': '┹', '2201': '┺', '2202': '┻' },
  ...{ '1100': '└', '2200': '┗', '1001': '┘', '2002': '┛', '2100': '┖', '2001': '┚' },
  ...{
    '1111': '┼',
    '1010': '│',
    '2020': '┃',
    '2121': '╂',
    '2222': '╋',
    '2122': '╉',
    '2221': '╊',
    '1121': '╁',
    '2111': '╀',
    '1112': '┽',
    '1211': '┾',
    '1212': '┿',
  },
};

/**
 * Renders the horizontal line that joins a stem above to the boxes below. It is heavy from the acting box to the stem.
 */
export function renderBusLine(
  stem: number,
  ends: readonly number[],
  acting: number | undefined,
  width: number,
): string {
  const [from, to] = [Math.min(stem, ...ends), Math.max(stem, ...ends)];
  const [first, last] = acting === undefined ? [1, 0] : [Math.min(stem, acting), Math.max(stem, acting)];
  const along = (a: number, b: number): number => (a < from || b > to ? 0 : a >= first && b <= last ? 2 : 1);
  const down = (x: number): number => (x === acting ? 2 : ends.includes(x) ? 1 : 0);
  const up = (x: number): number => (x === stem ? (acting === undefined ? 1 : 2) : 0);
  return Array.from(
    { length: width },
    (_, x) => joints[`${up(x)}${along(x, x + 1)}${down(x)}${along(x - 1, x)}`] ?? ' ',
  ).join('');
}
