// Scrolls the terminal, the panel or the task: with the page keys, or after Ctrl-G with the arrow keys.
import type { Action } from '../../frame/actions.ts';
import { toMoveKey } from '../../frame/input.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { KeyPress } from '../../tty/keyboard.ts';
import type { TextWindow, WorkLayout } from './measure.ts';
import type { PaneFocus, Panes } from './panes.ts';

interface ScrollContext {
  panes: Panes;
  layout: WorkLayout;
  terminal: Terminal;
}

const overflows = ({ first, next, rows }: TextWindow): boolean => rows > 0 && (first > 0 || next !== undefined);

/** Returns the first line after a step. Scrolling up from the top restores the shortened text. */
function moveWindow({ first, next, rows }: TextWindow, key: string): number | undefined {
  if (key === 'pagedown') return next ?? first;
  if (key === 'down') return first + 1;
  return first === 0 && key === 'pageup' ? undefined : Math.max(0, first - (key === 'up' ? 1 : rows));
}

function scroll({ panes, layout, terminal }: ScrollContext, pane: PaneFocus, key: string): void {
  if (pane === 'terminal') terminal.press({ name: `shift-${key}`, text: '' });
  else if (pane === 'panel') panes.change({ panelFirst: moveWindow(layout.content, key) });
  else panes.change({ taskFirst: moveWindow(layout.task, key) });
}

/** Goes through the panes that have more than they show, and then back to the prompt. */
function moveFocus({ panes, layout }: ScrollContext): void {
  const order = [
    ...(overflows(layout.content) ? (['panel'] as const) : []),
    ...(overflows(layout.task) ? (['task'] as const) : []),
    'terminal' as const,
  ];
  panes.change({ focus: order[panes.focus ? order.indexOf(panes.focus) + 1 : 0] });
}

export function listScrollActions(context: ScrollContext): Action[] {
  const { panes, layout } = context;
  const start = (key: string) => (): void => {
    panes.change({ focus: panes.focus ?? 'terminal' });
    scroll(context, panes.focus ?? 'terminal', key);
  };
  const isTaskPaged = panes.isTaskWhole && overflows(layout.task);
  const paged = panes.focus ?? (overflows(layout.content) ? 'panel' : isTaskPaged ? 'task' : 'terminal');
  return [
    { name: 'work.scrollUp', keys: ['up'], menuLabel: '↑↓', isInMenuOnly: true, run: start('up') },
    { name: 'work.scrollDown', keys: ['down'], isInMenuOnly: true, run: start('down') },
    { name: 'work.focus', keys: ['tab'], menuLabel: 'Tab', isInMenuOnly: true, run: () => moveFocus(context) },
    { name: 'work.pageUp', keys: ['pageup'], isShortcut: true, run: () => scroll(context, paged, 'pageup') },
    { name: 'work.pageDown', keys: ['pagedown'], isShortcut: true, run: () => scroll(context, paged, 'pagedown') },
  ];
}

/** Handles a key while a pane has the focus. Any other key returns to the prompt, which gets it if this returns false. */
export function pressWhileScrolling(context: ScrollContext, key: KeyPress): boolean {
  const { panes, terminal } = context;
  // Letters that are typed quickly arrive together.
  const keys = (/^[jk]+$/.test(key.text) ? [...key.text].map((text) => ({ ...key, text })) : [key]).map(toMoveKey);
  if (!panes.focus) return false;
  if (keys.every(({ name }) => name === 'up' || name === 'down')) {
    for (const { name } of keys) scroll(context, panes.focus, name);
  } else if (key.name === 'tab') moveFocus(context);
  else {
    panes.change({ focus: undefined });
    if (key.name !== 'escape' && key.name !== 'enter') return false;
    terminal.showNewest();
  }
  return true;
}
