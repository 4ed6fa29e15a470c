// The screen on which the user works in a terminal. Keys that belong to no action go to the terminal.
import { useEffect, useLayoutEffect, useState } from 'react';
import type { App, DocsTarget } from '../../context.ts';
import { type Action, directKeys, docsAction, rendersItself } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { isWide } from '../../frame/panel.tsx';
import { Screen } from '../../frame/screen.tsx';
import { useTerminalValue } from '../../frame/terminalPane.tsx';
import { createTheme } from '../../text/theme.ts';
import { stripStyles } from '../../text/width.ts';
import type { KeyPress } from '../../tty/keyboard.ts';
import type { LabCommands } from '../lab/commands.ts';
import { createEditorReference } from '../docs/editorReference.ts';
import { keepPage } from '../docs/pageReader.tsx';
import { insertActions, paneActions, tabActions } from './actions.ts';
import { type HelpPart, joinParts, joinTask, type TaskText } from './fit.ts';
import { countUsedRows, measureWork, useHelpParts, type WorkLayout } from './measure.ts';
import type { Panes } from './panes.ts';
import type { TerminalHandlers, WorkTerminals } from './terminals.ts';
import { WorkBody, type WorkBodyProps } from './view.tsx';

interface WorkScreenProps
  extends TerminalHandlers,
    Pick<WorkBodyProps, 'panes' | 'task' | 'result' | 'side' | 'isPaused'> {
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
}

/** A new next step gets Enter only after a delay, because an earlier Enter may be meant for the prompt. */
function useDelayedEnter({ deps }: App, { actions, isPaused }: WorkScreenProps): readonly Action[] {
  const next = actions.find(({ keys }) => keys?.includes('enter'));
  const delay = isPaused ? 0 : deps.typeAheadDelays.enter;
  const offer = next && delay > 0 ? `${next.name} ${JSON.stringify(next.params)}` : undefined;
  const [ready, setReady] = useState<string>();
  useEffect(() => {
    const timer = setTimeout(() => setReady(offer), offer ? delay : 0);
    return () => clearTimeout(timer);
  }, [offer, delay]);
  if (!offer || offer === ready) return actions;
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
  const inherited = work.flatMap(({ name, params, key, run }): Action[] => {
    const leaveAndRun = (): void => {
      leave?.run?.();
      run?.();
    };
    return key ? [{ name, key, ...(params && { params }), run: leaveAndRun }] : [];
  });
  return [...own, ...inherited.filter((action) => !directKeys(action).some((key) => taken.includes(key)))];
}

/** F8 opens the task's page next to the terminal. If a page is open or there is none, it opens the search. */
function openDocs(app: App, props: WorkScreenProps, parts: readonly HelpPart[], workActions: readonly Action[]): void {
  const { panes, terminals, label, isGraded, title, note, readTimer } = props;
  const { tabs } = terminals;
  const show = (page: Panes['page']): void =>
    panes.change({
      page,
      isPageOpen: true,
      isZoomed: false,
      isTaskWhole: false,
      ...(!isWide(app.size) && { help: undefined }),
    });
  const [related] = app.screen.listPages?.() ?? [];
  const known = panes.page ?? (related && keepPage(app, { page: related, words: [] }));
  const measure = () => measureWork(app, props, countUsedRows(app, tabs.current), parts, true);
  const target: DocsTarget = {
    terminal: tabs.current,
    keepPage: show,
    measure: () => measure().docs,
    view: (actions, search) => (
      <Screen
        {...{ label, isGraded, title, readTimer }}
        actions={addWorkActions(actions, workActions)}
        note={note?.()}
        acceptsText
        placesMenu
      >
        <WorkBody {...props} tabs={tabs} layout={measure()} search={search} />
      </Screen>
    ),
  };
  const isShown = panes.isPageOpen && !panes.isZoomed && (isWide(app.size) || !panes.help);
  if (known && !isShown) show(known);
  else app.docs.open(target);
}

function useTerminalHandlers(app: App, props: WorkScreenProps, { sideWidth, docs }: WorkLayout): void {
  const { terminals, commands, onCommand, title, task, panes, clock } = props;
  useLayoutEffect(() => {
    terminals.handlers = { commands, ...(onCommand && { onCommand }) };
    terminals.tabs.reference = () => {
      // Editors show the task and the open help without colors.
      const style = app.textStyle(sideWidth > 0 ? docs.width : app.size.columns, createTheme(0));
      const help = panes.help ? ['', panes.help.title, ...joinParts(panes.help.render(style))] : [];
      const lines = title === '' ? [] : [title, ...joinTask(task.render(style)), ...help];
      return createEditorReference(app, lines, sideWidth, clock);
    };
  });
}

export function WorkScreen(props: WorkScreenProps) {
  const app = useApp();
  const { terminals, panes, label, isGraded, title, about, isPaused } = props;
  const { tabs } = terminals;
  const parts = useHelpParts(app, props);
  const usedRows = useTerminalValue(tabs.current, () => countUsedRows(app, tabs.current));
  const layout = measureWork(app, props, usedRows, parts);
  useTerminalHandlers(app, props, layout);
  const next = props.actions.find(({ keys }) => keys?.includes('enter'));
  const own = useDelayedEnter(app, props);
  const claims = ({ name }: KeyPress): boolean => {
    if (isPaused) return false;
    if (name === 'enter') return !tabs.current.isAtEmptyPrompt;
    return (name === 'escape' || name.startsWith('ctrl-')) && tabs.current.isAwaitingKey;
  };
  useKeys((key) => {
    if (key.name === 'enter' && panes.isTaskWhole) panes.change({ isTaskWhole: false, taskFirst: undefined });
    if (key.isWheel) tabs.current.press({ ...key, name: `shift-${key.name}` });
    else if (!isPaused || /^(shift-(page)?(up|down)|ctrl-d)$/.test(key.name)) tabs.current.press(key);
    return rendersItself;
  });
  const hasOwnInsert = isPaused || props.actions.some(({ key }) => key === 'insert');
  // The footer names the ways to get help first, then the panes, and then the ways to leave.
  const isLeaving = ({ key }: Action): boolean => key === 'components' || key === 'back';
  const actions: Action[] = [
    ...own.filter((action) => !isLeaving(action)),
    { ...docsAction(() => openDocs(app, props, parts, actions)), priority: next ? undefined : 4 },
    ...paneActions(app, panes, layout).map((action) => (next ? { ...action, priority: undefined } : action)),
    ...own.filter(isLeaving),
    ...(hasOwnInsert ? [] : insertActions(app, props, layout, tabs.current)),
    ...tabActions(app, tabs),
  ];
  return (
    <Screen
      {...{ label, isGraded, title, actions, about, claims }}
      note={props.note?.()}
      readTimer={props.readTimer}
      acceptsText
      hasPrompt
      placesMenu
    >
      <WorkBody {...props} tabs={tabs} layout={layout} />
    </Screen>
  );
}
