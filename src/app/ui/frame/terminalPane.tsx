// Shows a terminal. Its rows are prerendered, because the terminal wraps and styles its own output.
import { useLayoutEffect, useSyncExternalStore } from 'react';
import type { Terminal } from '../terminal/terminal.ts';
import { useApp } from './hooks.ts';
import { Region } from './layout.tsx';
import { wheelLines } from './regions.ts';
import { Lines } from './text.tsx';

/** Returns what `read` finds in the terminal. After a key, the component is rendered again only if that has changed. */
export const useTerminalValue = <Value extends number | boolean>(terminal: Terminal, read: () => Value): Value =>
  useSyncExternalStore(terminal.subscribe, read);

interface TerminalPaneProps {
  terminal: Terminal;
  /** The size of the pane, which is also the size that the terminal's programs see. */
  width: number;
  height: number;
  hasCursor: boolean;
  hasPrompt: boolean;
}

/** The prompt is dim, so that commands stand out from their output. */
const promptPattern = /^[\w.-]+@[\w.-]+:\S*[$#](?= |$)/;

/** The only component that is rendered for a typed character. */
export function TerminalPane({ terminal, width, height, hasCursor, hasPrompt }: TerminalPaneProps) {
  const { theme } = useApp();
  useTerminalValue(terminal, () => terminal.keyCount);
  useLayoutEffect(() => terminal.resize(width, height), [terminal, width, height]);
  const { rows, cursor, open } = terminal.draw(width, height);
  const scroll = (step: number): void => {
    for (let line = 0; line < wheelLines; line++)
      terminal.press({ name: step < 0 ? 'shift-up' : 'shift-down', text: '' });
  };
  return (
    <Region
      isPane
      cursor={hasCursor ? cursor : undefined}
      wrappedRows={open.slice(0, height - 1).flatMap((isOpen, y) => (isOpen ? [y] : []))}
      onWheel={scroll}
    >
      <Lines
        lines={(hasPrompt ? rows : rows.slice(0, cursor?.y)).map((row) =>
          row.replace(promptPattern, (prompt) => theme.quiet(prompt)),
        )}
        height={height}
      />
    </Region>
  );
}
