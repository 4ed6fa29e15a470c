// The frame of every screen: the header, the body, and the footer, which shows the screen's actions.
import { Box } from 'ink';
import type { ReactNode } from 'react';
import type { TerminalSize } from '../context.ts';
import type { InputScope } from './actions.ts';
import { Footer } from './footer.tsx';
import { useActions, useApp } from './hooks.ts';
import { Column } from './layout.tsx';
import { Cell, Row } from './row.tsx';

export interface ScreenProps extends InputScope {
  title: string;
  /** Shown at the right end of the header, before the clock of an exam in progress. */
  note?: string | undefined;
  /** The empty columns on each side of the body. */
  margin?: number;
  /** The width of the body, if it does not fill the window. */
  width?: number;
  /** Replaces the footer. */
  footer?: ReactNode;
  children?: ReactNode;
}

/** Returns the rows between the header and the footer. */
export const bodyHeight = ({ rows }: TerminalSize): number => rows - 2;

export function Screen({ title, note, margin = 0, width, footer, children, ...scope }: ScreenProps) {
  const { theme, size, exam } = useApp();
  useActions(scope);
  const notes = [note, exam.text].filter(Boolean).join('  ');
  return (
    <Box flexDirection="column" height={size.rows}>
      <Row width={size.columns} highlight={theme.bar}>
        <Cell fills marginX={1}>
          {title}
        </Cell>
        <Cell marginRight={1} flexShrink={1}>
          {notes}
        </Cell>
      </Row>
      <Column
        width={width ?? size.columns - 2 * margin}
        height={bodyHeight(size)}
        marginLeft={margin}
        overflowY="hidden"
      >
        {children}
      </Column>
      {footer === undefined ? <Footer {...scope} /> : footer}
    </Box>
  );
}

/** Longer rows are hard to read. */
export const panelWidth = (columns: number): number => Math.min(110, columns - 2);

/** A screen for text and lists, with a margin and a limited width. */
export const Panel = (props: ScreenProps) => <Screen margin={1} width={panelWidth(useApp().size.columns)} {...props} />;
