// What is open above the terminal, and how far it is scrolled.
import { useRef, useState } from 'react';
import type { DocsPassage } from '#practice/labs/pages/passages.ts';
import type { KeptPage } from '../../context.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import type { HelpPart } from './fit.ts';

/** The content of a help panel, such as a check, a hint or the solution. */
export interface HelpContent {
  title: string;
  note?: string;
  /** The key that shows more, with the name of its action. It has none once everything is shown. */
  series?: { key: 'hint' | 'solution'; action: string | undefined };
  /** Docs opens at this passage while the panel is shown. */
  passage?: DocsPassage | undefined;
  /** The panel offers to go back to the state before the command with this number, or with 0 to the start. */
  retry?: number | undefined;
  /** Whether it is about a failing requirement, which a shortened task then keeps. */
  namesFailure?: boolean;
  /** Its essential lines may take rows from the terminal, as those about a failure do. */
  borrowsRows?: boolean;
  /** The content is rendered again when this returns another value. */
  readVersion?(): unknown;
  /** Whether it no longer applies to the user's work. A lab then closes it. */
  isOutdated?(): boolean;
  /** Called with each command that the user runs while the panel is open. Returns a line of its output to mark. */
  onOutput?(command: string, output: string): string | undefined;
  render(style: TextStyle): readonly HelpPart[];
}

/** The pane that the arrow keys scroll. */
export type PaneFocus = 'terminal' | 'panel' | 'task';

export interface PaneState {
  help?: HelpContent | undefined;
  page?: KeptPage | undefined;
  /** Undefined while the keys go to the prompt. */
  focus?: PaneFocus | undefined;
  isZoomed?: boolean;
  /** Whether the task takes precedence over everything else, until the next command. */
  isTaskWhole?: boolean;
  /** The percentage of the window above the terminal, once the user has resized it. */
  share?: number;
  /** The first visible line, once the user has scrolled. */
  taskFirst?: number | undefined;
  panelFirst?: number | undefined;
  /** Until the user scrolls, the task shows the last line that contains this text. */
  revealed?: string | undefined;
  /** The number of an item that a shortened task must show, because it has just been ticked. */
  revealedItem?: number | undefined;
  /** The index of the command or name that was inserted last. */
  inserted?: number | undefined;
}

export interface Panes extends PaneState {
  change(changes: PaneState): void;
  /** Without content, closes the help panel. */
  showHelp(help: HelpContent | undefined): void;
  /** Returns the panel that is open now, whereas `help` is that of one frame. */
  readHelp(): HelpContent | undefined;
}

/** Everything except the zoom and the size is reset when `subject`, such as the step of a tutorial, changes. */
export function usePanes(subject: string | number = '', initial: PaneState = {}): Panes {
  const [stored, setStored] = useState<PaneState & { subject: string | number }>({ ...initial, subject });
  const { share, isZoomed = false } = stored;
  const state = stored.subject === subject ? stored : { ...initial, subject, isZoomed, ...(share && { share }) };
  if (state !== stored) setStored(state);
  const openHelp = useRef(state.help);
  const change = (changes: PaneState): void => {
    if ('help' in changes) openHelp.current = changes.help;
    setStored((before) => ({ ...before, ...changes }));
  };
  const showHelp = (help: HelpContent | undefined): void =>
    change({
      help,
      page: undefined,
      panelFirst: undefined,
      inserted: undefined,
      revealedItem: undefined,
      isZoomed: false,
      isTaskWhole: false,
    });
  return { ...state, change, showHelp, readHelp: () => openHelp.current };
}
