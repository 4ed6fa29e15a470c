// What is open next to the terminal, and how far it is scrolled.
import { type ReactNode, useState } from 'react';
import type { KeptPage } from '../../context.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import type { HelpPart } from './fit.ts';

/** The content of a help panel, such as a check, a hint or the solution. */
export interface HelpContent {
  title: string;
  note?: string;
  render(style: TextStyle): readonly HelpPart[];
}

/** A result, which takes the place of the help panel, and in a narrow window also that of the task. */
export interface ResultContent {
  rows: number;
  view(rows: number): ReactNode;
}

export interface PaneState {
  help?: HelpContent | undefined;
  /** The documentation page. It keeps its position while it is closed. */
  page?: KeptPage | undefined;
  isPageOpen?: boolean;
  isZoomed?: boolean;
  /** Whether the task takes precedence over everything else, until the next command. */
  isTaskWhole?: boolean;
  /** The task's percentage of the window, once the user has resized it. */
  share?: number;
  /** The first visible line, once the user has scrolled. */
  taskFirst?: number | undefined;
  /** `end` shows the last of the essential lines. */
  helpFirst?: number | 'end' | undefined;
  /** Until the user scrolls, the task shows the last line that contains this text. */
  revealed?: string | undefined;
  /** The index of the command or name that was inserted last. */
  inserted?: number | undefined;
}

export interface Panes extends PaneState {
  change(changes: PaneState): void;
  /** Without content, closes the help panel. */
  showHelp(help: HelpContent | undefined): void;
}

/** Everything except the zoom and the size is reset when `subject`, such as the step of a tutorial, changes. */
export function usePanes(subject: string | number = '', initial: PaneState = {}): Panes {
  const [stored, setStored] = useState<PaneState & { subject: string | number }>({ ...initial, subject });
  const { share, isZoomed = false } = stored;
  const state = stored.subject === subject ? stored : { ...initial, subject, isZoomed, ...(share && { share }) };
  if (state !== stored) setStored(state);
  const change = (changes: PaneState): void => setStored((before) => ({ ...before, ...changes }));
  const showHelp = (help: HelpContent | undefined): void =>
    change({ help, helpFirst: undefined, inserted: undefined, isZoomed: false, isTaskWhole: false });
  return { ...state, change, showHelp };
}
