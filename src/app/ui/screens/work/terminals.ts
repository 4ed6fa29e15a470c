// Opens the terminals of a work screen. They outlive its components, because commands keep running behind other screens.
import type { ShellOptions } from '../../appDeps.ts';
import type { App } from '../../context.ts';
import { type TabHandle, TerminalTabs } from '../../terminal/tabs.ts';
import { Terminal, type TerminalOptions } from '../../terminal/terminal.ts';
import { stripStyles } from '../../text/width.ts';
import { createLabCommandHandler, type LabCommands, sandboxCommands } from '../lab/commands.ts';
import type { HelpContent } from './panes.ts';
import { RequestFollower } from './requestFollower.ts';

/** How the screen responds to its terminals. `WorkScreen` replaces them after each render. */
export interface TerminalHandlers extends Pick<TerminalOptions, 'onCommand'> {
  /** The subcommands of `cka-lab` at the prompt. */
  commands?: LabCommands | undefined;
  findLineToMark?: HelpContent['onOutput'] | undefined;
}

export interface WorkTerminals {
  readonly tabs: TerminalTabs;
  handlers: TerminalHandlers;
  /** Undefined if the task has no Live. */
  readonly requests?: RequestFollower | undefined;
}

/** A tab of an exam needs the cluster of this task. A login also displays the task. */
export interface TaskRequest {
  task: number;
  isLogin: boolean;
  terminal: Terminal;
  tab: TabHandle;
}

/** With `connectTask`, as in an exam, `cka-lab` does not exist. */
export function openTerminals(app: App, connectTask?: (request: TaskRequest) => Promise<boolean>): WorkTerminals {
  const labCommand: ShellOptions['labCommand'] = (...args) =>
    createLabCommandHandler(app, terminals.handlers.commands ?? sandboxCommands(app))(...args);
  const shells = app.deps.openTabs(connectTask ? {} : { labCommand });
  const tabs: TerminalTabs = new TerminalTabs((tab) => {
    const { shell, ...saved } = shells.open(
      connectTask && ((task, isLogin) => connectTask({ task, isLogin, terminal, tab })),
    );
    if (tab.isFirst) app.workShell = shell;
    const onExit = (): void => {
      // Candidates type `exit` all the time, and the next command must reach a prompt.
      if (tabs.all.length === 1) {
        tabs.open();
        if (!connectTask) app.showMessage(app.translate('work.exited'));
      }
      tab.close();
      app.changed();
    };
    const terminal: Terminal = new Terminal({
      shell,
      changed: app.changed,
      handOver: (work) => tab.whenSelected().then(() => app.handOver(work)),
      edit: (name, text, requested) => tab.whenSelected().then(() => app.edit(name, text, tabs.reference(), requested)),
      onExit,
      onCommand(command, keys, output) {
        terminals.requests?.commandEnded();
        terminals.handlers.onCommand?.(command, keys, output);
        const line = terminals.handlers.findLineToMark?.(command, stripStyles(output));
        if (line !== undefined) terminal.markOutput(line, app.theme.strong, app.theme.accent('←'));
        // A newcomer tries these words, which bash does not know in this sense.
        if (/^\s*(help|hint)\s*$/.test(command)) terminal.printMessage(app.theme.strong(app.translate('work.keys')));
        app.sessionChanged();
      },
    });
    return { terminal, ...saved };
  });
  const terminals: WorkTerminals = {
    tabs,
    handlers: {},
    requests: connectTask ? undefined : new RequestFollower(app.deps),
  };
  while (shells.hasUnopened() && tabs.canOpen) tabs.open();
  tabs.restoreSelection();
  return terminals;
}
