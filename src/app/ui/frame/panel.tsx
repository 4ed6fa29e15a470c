// A titled part of a screen: a title line, or a box with a border.
import { Box, Text } from 'ink';
import type { ReactNode } from 'react';
import type { TerminalSize } from '../context.ts';
import { styleIfPlain } from '../text/theme.ts';
import { truncateToWidth, widthOf } from '../text/width.ts';
import { hasFocus, useApp } from './hooks.ts';
import { Column, useColumnWidth } from './layout.tsx';

interface PanelProps {
  /** A string without styles is bold, and cyan while the panel has the focus. */
  title: ReactNode;
  /** Shown at the right end of the title line. A string without styles is dim. */
  note?: string | undefined;
  isFocused?: boolean | undefined;
  /** Whether the panel is the menu or a question, which take the focus from all others. */
  isModal?: boolean;
  /** A terminal also covers the margins of the screen. */
  isTerminal?: boolean | undefined;
  isBoxed?: boolean | undefined;
  /** The blank rows above the title line, and below it. */
  gaps?: readonly [above: number, below: number] | undefined;
  /** Defaults to the width of the enclosing `Column`. */
  width?: number | undefined;
  /** Includes the title line and the gaps, or the box. Defaults to the height of the content. */
  height?: number | undefined;
  /** Whether the panel takes the rows that its siblings leave. */
  fills?: boolean | undefined;
  children?: ReactNode;
}

export const isWide = ({ columns }: TerminalSize): boolean => columns >= 120;

/** The rows of a title line and the blank row above it. */
export const panelRows = 2;

/** What a box uses for its border and padding. */
export const boxInset: TerminalSize = { columns: 6, rows: 4 };

interface TitleLineProps extends Pick<PanelProps, 'title' | 'note'> {
  width: number;
  /** The parts of the line before the title and after the note. */
  ends: readonly [start: string, end: string];
  isFocused: boolean;
}

/** The note is left out if it does not fit beside the title. */
function TitleLine({ title, note = '', width, ends: [start, end], isFocused }: TitleLineProps) {
  const { theme } = useApp();
  const line = isFocused ? theme.accent : theme.quiet;
  const available = width - start.length - end.length - 3;
  const hasNote = note !== '' && (typeof title === 'string' ? widthOf(title) : 20) + widthOf(note) < available;
  const styleTitle = isFocused ? theme.selected : theme.strong;
  return (
    <Box height={1} flexShrink={0} columnGap={1}>
      {start !== '' && <Text>{line(start)}</Text>}
      {typeof title === 'string' ? <Text>{styleIfPlain(truncateToWidth(title, available), styleTitle)}</Text> : title}
      <Box flexGrow={1} flexBasis={0}>
        <Box flexGrow={1} {...borderOf(isFocused, theme.hasColor)} {...topBorderOnly} />
        {!hasNote && end !== '' && <Text>{line(end)}</Text>}
      </Box>
      {hasNote && <Text>{styleIfPlain(note, theme.quiet)}</Text>}
      {hasNote && end !== '' && <Text>{line(end)}</Text>}
    </Box>
  );
}

const topBorderOnly = { borderBottom: false, borderLeft: false, borderRight: false };

const borderOf = (isFocused: boolean, hasColor: boolean) =>
  ({
    borderStyle: 'round',
    borderDimColor: !isFocused,
    ...(isFocused && hasColor && { borderColor: 'cyan' }),
  }) as const;

export function Panel({ title, note, isModal, isTerminal, isBoxed, height, fills, children, ...props }: PanelProps) {
  const app = useApp();
  const columnWidth = useColumnWidth();
  const width = (props.width ?? columnWidth) + (isTerminal ? 2 : 0);
  const isFocused = isModal || (Boolean(props.isFocused) && hasFocus(app));
  const [above, below] = props.gaps ?? [isBoxed ? 0 : 1, 0];
  const isSized = fills || height !== undefined;
  const grows = isSized ? { flexGrow: 1, flexBasis: 0 } : {};
  const box = isBoxed && { ...borderOf(isFocused, app.theme.hasColor), borderTop: false, paddingX: 2, paddingY: 1 };
  const end = isTerminal ? '─' : '';
  return (
    <Box
      flexDirection="column"
      flexShrink={0}
      width={width}
      marginX={isTerminal ? -1 : 0}
      paddingTop={above}
      {...(height === undefined ? grows : { height })}
    >
      <TitleLine
        title={title}
        note={note}
        width={width}
        isFocused={isFocused}
        ends={isBoxed ? ['╭─', '─╮'] : [end, end]}
      />
      <Box flexDirection="column" marginTop={below} {...grows} {...box}>
        <Column width={width - (isBoxed ? boxInset.columns : 0)} {...grows} {...(isSized && { overflowY: 'hidden' })}>
          {children}
        </Column>
      </Box>
    </Box>
  );
}
