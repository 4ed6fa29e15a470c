// `cka-lab why` at the app's prompt, and its key.
import type { SavedShell } from '#practice/session/terminal/index.ts';
import type { LabCommandResult } from '../../appDeps.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { runWhy } from '../../text/why.ts';
import { stripStyles } from '../../text/width.ts';

/** The terminal wraps the lines at its own width, which is narrower next to the task. */
const maxLineWidth = 1000;

export function whyCommand(
  app: App,
  args: readonly string[],
  isTerminal: boolean,
  shell: SavedShell | undefined,
): LabCommandResult {
  const render = runWhy(args, app.deps.openWhy(shell), app.deps.translations);
  const text = `${render(app.textStyle(maxLineWidth)).join('\n')}\n`;
  return { status: 0, stdout: isTerminal ? text : stripStyles(text) };
}

/** The answer is a page, because a command may be running at the prompt. There, the key asks again. */
export function whyAction(app: App): Action {
  const show = (): void => {
    const render = runWhy([], app.deps.openWhy(), app.deps.translations);
    const lines = (width: number): string[] => ['', ...render(app.textStyle(width))];
    app.read({ title: 'cka-lab why', lines, actions: () => [{ ...whyAction(app), priority: 5 }] });
  };
  return { name: 'why', letter: 'y', run: () => app.busy('', show) };
}
