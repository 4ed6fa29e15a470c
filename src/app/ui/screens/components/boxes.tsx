// Draws titled boxes and their connectors. The writing component gets a heavy line and a notified one gets an arrow, so
// no color is needed.
import { Box } from 'ink';
import { useApp } from '../../frame/hooks.ts';
import { useColumnWidth, Viewport } from '../../frame/layout.tsx';
import { firstVisibleRow } from '../../frame/scrollView.tsx';
import { Line, Lines } from '../../frame/text.tsx';
import { renderMark } from '../../text/glyphs.ts';
import { truncateToWidth, widthOf } from '../../text/width.ts';

export interface BoxSpec {
  title: string;
  lines: readonly string[];
  isActive?: boolean | undefined;
  isNotified?: boolean | undefined;
  isOff?: boolean | undefined;
  isNumbered?: boolean | undefined;
  isChosen?: boolean | undefined;
}

const titleOf = ({ title, isActive, isOff, isChosen }: BoxSpec): string => {
  const marked = `${isOff ? '× ' : isActive ? '▶ ' : ''}${title}`;
  return isChosen ? `[${marked}]` : ` ${marked} `;
};

/** The character where the connector meets the top border of a box. */
const connectorChar = ({ isActive, isNotified }: BoxSpec): string => (isActive ? '┸' : isNotified ? '▼' : '┴');

export const middleColumn = (width: number): number => width >> 1;

/** The column where the connector meets the top border: the middle, or just after a long title. */
export const connectorColumn = (drawn: BoxSpec, width: number): number =>
  Math.min(width - 2, Math.max(middleColumn(width), 1 + widthOf(titleOf(drawn))));

interface DiagramBoxProps {
  box: BoxSpec;
  width: number;
  /** The rows inside the border. */
  rows: number;
  /** Adds a connector to the top border. */
  isJoined?: boolean;
  /** The connector character for the bottom border. */
  stem?: string;
}

export function DiagramBox({ box, width, rows, isJoined, stem }: DiagramBoxProps) {
  const { theme } = useApp();
  const style = box.isActive ? theme.accent : box.isOff ? theme.failure : theme.quiet;
  const top = style('─');
  const left = style('│');
  const corners = { topLeft: style('╭'), topRight: style('╮'), bottomLeft: style('╰'), bottomRight: style('╯') };
  return (
    <Box flexShrink={0}>
      <Lines
        lines={box.lines
          .slice(0, rows)
          .map((line) => (box.isNumbered ? line.replace(/^\d+/, (n) => theme.selected(n)) : line))}
        width={width}
        height={rows + 2}
        paddingLeft={1}
        borderStyle={{ top, bottom: top, left, right: left, ...corners }}
      />
      <Line position="absolute" marginLeft={1}>
        {(box.isActive ? theme.selected : theme.strong)(truncateToWidth(titleOf(box), width - 3))}
      </Line>
      {isJoined && (
        <Line position="absolute" marginLeft={connectorColumn(box, width)}>
          {style(connectorChar(box))}
        </Line>
      )}
      {stem && (
        <Line position="absolute" marginLeft={middleColumn(width)} marginTop={rows + 1}>
          {style(stem)}
        </Line>
      )}
    </Box>
  );
}

export const arrowWidth = 4;

/** The gap between two boxes. */
export const Arrow = ({ children }: { children: string }) => (
  <Line width={arrowWidth} marginTop={1}>
    {children}
  </Line>
);

interface TraceListProps<Item> {
  items: readonly Item[];
  /** The position of the selected item. */
  index: number;
  format(item: Item): string;
}

/**
 * The steps or requests below a diagram, between two rules.
 */
export function TraceList<Item>({ items, index, format }: TraceListProps<Item>) {
  const { theme } = useApp();
  const rule = <Line>{theme.quiet('─'.repeat(useColumnWidth()))}</Line>;
  return (
    <>
      {rule}
      <Viewport>
        {({ height }) => {
          const first = firstVisibleRow(items.length, height, index);
          const formatRow = (item: Item, y: number): string =>
            first + y === index ? renderMark('selected', theme) + theme.selected(format(item)) : ` ${format(item)}`;
          return <Lines lines={items.slice(first, first + height).map(formatRow)} />;
        }}
      </Viewport>
      {rule}
    </>
  );
}

/** Box-drawing characters keyed by line weight up, right, down and left: 0 is none, 1 is light, 2 is heavy. */
// biome-ignore format: a table with one group on each line
const joints: Readonly<Record<string, string>> = {
  '0101': '─', '0202': '━', '0110': '┌', '0220': '┏', '0011': '┐', '0022': '┓', '0120': '┎', '0021': '┒', '0210': '┍',
  '0012': '┑',
  '0111': '┬', '0121': '┰', '0112': '┭', '0211': '┮', '0212': '┯', '0122': '┱', '0221': '┲', '0222': '┳',
  '1101': '┴', '2101': '┸', '1102': '┵', '1201': '┶', '1202': '┷', '2102': '┹', '2201': '┺', '2202': '┻',
  '1100': '└', '2200': '┗', '1001': '┘', '2002': '┛', '2100': '┖', '2001': '┚',
  '1111': '┼', '1010': '│', '2020': '┃', '2121': '╂', '2222': '╋', '2122': '╉', '2221': '╊', '1121': '╁', '2111': '╀',
  '1112': '┽', '1211': '┾', '1212': '┿',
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
  const from = Math.min(stem, ...ends);
  const to = Math.max(stem, ...ends);
  const [first, last] = acting === undefined ? [1, 0] : [Math.min(stem, acting), Math.max(stem, acting)];
  const along = (a: number, b: number): number => (a < from || b > to ? 0 : a >= first && b <= last ? 2 : 1);
  const down = (x: number): number => (x === acting ? 2 : ends.includes(x) ? 1 : 0);
  const up = (x: number): number => {
    if (x !== stem) return 0;
    return acting === undefined ? 1 : 2;
  };
  return Array.from(
    { length: width },
    (_, x) => joints[`${up(x)}${along(x, x + 1)}${down(x)}${along(x - 1, x)}`] ?? ' ',
  ).join('');
}
