// The screen on which the user works in a terminal. Keys that belong to no action go to the terminal.
import { useEffect, useLayoutEffect, useState } from 'react';
import type { App } from '../../context.ts';
import { type Action, directKeys, docsAction, rendersItself } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { isWide, panelRows } from '../../frame/panel.tsx';
import { Screen } from '../../frame/screen.tsx';
import { useTerminalValue } from '../../frame/terminalPane.tsx';
import { createTheme } from '../../text/theme.ts';
import { stripStyles } from '../../text/width.ts';
import type { KeyPress } from '../../tty/keyboard.ts';
import { createEditorReference } from '../docs/editorReference.ts';
import type { LabCommands } from '../lab/commands.ts';
import { insertActions, paneActions, tabActions } from './actions.ts';
import { findAnchorLines, joinParts, joinTask, type TaskText } from './fit.ts';
import { countUsedRows, measureWork, useHelpParts, type WorkLayout } from './measure.ts';
import type { Panes } from './panes.ts';
import { listScrollActions, pressWhileScrolling } from './scrolling.ts';
import type { TerminalHandlers, WorkTerminals } from './terminals.ts';
import { WorkBody, type WorkBodyProps } from './view.tsx';

interface WorkScreenProps
  extends TerminalHandlers,
    Pick<WorkBodyProps, 'panes' | 'task' | 'live' | 'allowsBoxes' | 'isPaused' | 'status'> {
  terminals: WorkTerminals;
  label: string;
  isGraded?: boolean;
  title: string;
  /** Returns the right end of the header. */
  note?(): string;
  /** Replaces `note` with a text that changes every second. */
  readTimer?(): string;
  /** Returns the timer for the top line of an editor. */
  clock?(): string;
  /** An action with the key `insert` replaces the usual one. Enter runs an action only on an empty prompt. */
  actions: readonly Action[];
  about: readonly string[];
  notices?: readonly string[];
  /** Gets a key before the terminal does, and returns true to keep it. */
  onKey?(key: KeyPress): boolean;
}

/**
 * A new next step gets Enter only after a delay, because an earlier Enter may be meant for the prompt. It also loses
 * Enter to a running command.
 */
function useDelayedEnter({ deps }: App, { actions, isPaused, terminals }: WorkScreenProps): readonly Action[] {
  const terminal = terminals.tabs.current;
  const isBusy = useTerminalValue(terminal, () => terminal.isBusy) && !isPaused;
  const next = actions.find(({ keys }) => keys?.includes('enter'));
  const delay = isPaused ? 0 : deps.typeAheadDelays.enter;
  const offer = next && delay > 0 ? `${next.name} ${JSON.stringify(next.params)}` : undefined;
  const [ready, setReady] = useState<string>();
  useEffect(() => {
    const timer = setTimeout(() => setReady(offer), offer ? delay : 0);
    return () => clearTimeout(timer);
  }, [offer, delay]);

  if (!isBusy && (!offer || offer === ready)) return actions;
  // The footer names its function key until then.
  return actions.map((action) => (action === next ? { ...action, keys: [] } : action));
}

/** `cka-lab task` shows the task on the screen, and prints it only if the output is redirected. */
export const createTaskCommand =
  (app: App, panes: Panes, task: TaskText): LabCommands['task'] =>
  (isTerminal) => {
    if (isTerminal) panes.change({ isTaskWhole: true, isZoomed: false });
    const text = stripStyles(joinTask(task.render(app.textStyle(80))).join('\n'));
    return { status: 0, stdout: isTerminal ? '' : `${text}\n` };
  };

/** The keys of the work screen also apply while the documentation has the focus. They first leave it, as Esc does. */
function addWorkActions(own: readonly Action[], work: readonly Action[]): Action[] {
  const taken = own.flatMap((action) => directKeys(action));
  const leave = own.find(({ keys }) => keys?.includes('escape'));
  const inherited = work.flatMap(({ name, params, key, isUnlisted = false, run }): Action[] => {
    const leaveAndRun = (): void => {
      leave?.run?.();
      run?.();
    };
    return key ? [{ name, key, isUnlisted, ...(params && { params }), run: leaveAndRun }] : [];
  });
  return [...own, ...inherited.filter((action) => !directKeys(action).some((key) => taken.includes(key)))];
}

/** The documentation replaces the terminal while it has the focus. Its page then stays open as a panel. */
function openDocs(app: App, props: WorkScreenProps, workActions: readonly Action[]): void {
  const { panes, terminals, label, isGraded, title, note, readTimer } = props;
  const { tabs } = terminals;
  const measure = (): WorkLayout => measureWork(app, props, app.size.rows, [], true);
  app.docs.open(
    {
      terminal: tabs.current,
      keepPage(page) {
        panes.showHelp(undefined);
        panes.change({ page });
      },
      measure: () => ({ width: app.size.columns - 2, height: measure().lowerHeight - panelRows }),
      view: (scope, docsNote, content) => (
        <Screen
          {...scope}
          label={label}
          isGraded={isGraded}
          title={title}
          readTimer={readTimer}
          actions={addWorkActions(scope.actions, workActions)}
          note={note?.()}
        >
          <WorkBody {...props} tabs={tabs} layout={measure()} docs={{ note: docsNote, content }} />
        </Screen>
      ),
    },
    panes.help?.passage,
  );
}

/** From 120 columns, an editor shows the task beside the file. */
const measureEditorTask = ({ size }: App): number => (isWide(size) ? Math.min(58, Math.floor(size.columns * 0.3)) : 0);

function useTerminalHandlers(app: App, props: WorkScreenProps): void {
  const { terminals, commands, onCommand, title, task, panes, clock } = props;
  useLayoutEffect(() => {
    terminals.handlers = { commands, findLineToMark: panes.help?.onOutput, ...(onCommand && { onCommand }) };
    terminals.tabs.reference = () => {
      // Editors show the task and the open help without colors.
      const style = app.textStyle(measureEditorTask(app) || app.size.columns, createTheme(0));
      const parts = panes.help?.render(style) ?? [];
      const help = panes.help ? ['', panes.help.title, ...joinParts(parts)] : [];
      const lines = title === '' ? [] : [title, ...joinTask(task.render(style)), ...help];
      const focus = findAnchorLines(parts, lines.length - joinParts(parts).length);
      return { ...createEditorReference(app, lines, measureEditorTask(app), clock), ...(focus && { focus }) };
    };
  });
}

/** While a hint or a solution is open, its key is named after what it shows next. */
function nameNextHelp(action: Action, { help }: Panes): Action {
  if (!help?.series || action.key !== help.series.key) return action;
  const name = help.series.action;
  return name ? { ...action, name, priority: 10 } : { ...action, priority: undefined };
}

export function WorkScreen(props: WorkScreenProps) {
  const app = useApp();
  const { terminals, panes, label, isGraded, title, about, notices, isPaused } = props;
  const terminal = terminals.tabs.current;
  const parts = useHelpParts(app, props);
  const usedRows = useTerminalValue(terminal, () => countUsedRows(app, terminal));
  const layout = measureWork(app, props, usedRows, parts);
  useTerminalHandlers(app, props);

  const hasNext = props.actions.some(({ keys }) => keys?.includes('enter'));
  const own = useDelayedEnter(app, props).map((action) => nameNextHelp(action, panes));
  const claims = ({ name }: KeyPress): boolean => {
    if (panes.focus) return name === 'enter' || name === 'escape';
    if (isPaused) return false;
    if (name === 'enter') return !terminal.isAtEmptyPrompt;
    return (name === 'escape' || name.startsWith('ctrl-')) && terminal.isAwaitingKey;
  };
  useKeys((key) => {
    if (pressWhileScrolling({ panes, layout, terminal }, key) || props.onKey?.(key)) return true;
    if (key.name === 'enter' && panes.isTaskWhole) panes.change({ isTaskWhole: false, taskFirst: undefined });
    if (key.isWheel) terminal.press({ ...key, name: `shift-${key.name}` });
    else if (!isPaused || /^shift-(page)?(up|down)$/.test(key.name)) terminal.press(key);
    return rendersItself;
  });

  const hasOwnInsert = isPaused || props.actions.some(({ key }) => key === 'insert');
  const docsPriority = panes.help?.passage ? 10 : 4;

  // The menu names the ways to get help first, then the panes, and then the ways to leave.
  const isLeaving = ({ key }: Action): boolean => key === 'restart' || key === 'finish' || key === 'back';
  const actions: Action[] = [
    ...own.filter((action) => !isLeaving(action) && action.key !== 'live'),
    { ...docsAction(() => openDocs(app, props, actions)), priority: hasNext ? undefined : docsPriority },
    ...own.filter(({ key }) => key === 'live'),
    ...listScrollActions({ panes, layout, terminal }),
    ...paneActions(app, panes, layout),
    ...(hasOwnInsert ? [] : insertActions(app, props, layout, terminal)),
    ...tabActions(app, terminals.tabs),
    ...own.filter(isLeaving),
  ];
  return (
    <Screen
      label={label}
      isGraded={isGraded}
      title={title}
      actions={actions}
      about={about}
      notices={notices}
      claims={claims}
      note={props.note?.()}
      readTimer={props.readTimer}
      acceptsText
      hasPrompt
      placesMenu
    >
      <WorkBody {...props} tabs={terminals.tabs} layout={layout} />
    </Screen>
  );
}
