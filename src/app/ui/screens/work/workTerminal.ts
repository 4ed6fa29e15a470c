// Creates the terminals for the currently open assignment.
import type { ShellOptions } from '../../appDeps.ts';
import type { App } from '../../context.ts';
import { TerminalTabs } from '../../terminal/tabs.ts';
import { Terminal } from '../../terminal/terminal.ts';

interface TerminalHooks extends ShellOptions {
  /** Called after a command line has run. */
  onCommand?(line: string, keys: number, output: string): void;
}

/** `left` is called when the user exits the last shell of the last tab. */
export function createWorkTerminal(
  app: App,
  left: () => void,
  { onCommand, ...options }: TerminalHooks = {},
): TerminalTabs {
  const shells = app.deps.openTabs(options);
  const tabs = new TerminalTabs((tab) => {
    const { shell, discard } = shells.open();
    if (tab.isFirst) app.workShell = shell;
    const onExit = (): void => {
      if (!tab.close()) {
        left();
        app.terminalLeft();
        app.showMessage(app.translate('work.exited'));
      }
      app.changed();
    };
    const terminal = new Terminal({
      shell,
      changed: app.changed,
      handOver: (work) => tab.whenSelected().then(() => app.handOver(work)),
      edit: (name, text) => tab.whenSelected().then(() => app.edit(name, text)),
      onExit,
      ...(onCommand ? { onCommand } : {}),
    });
    return { terminal, discard };
  });
  while (shells.hasUnopened() && tabs.canOpen) tabs.open();
  tabs.select(0);
  return tabs;
}
