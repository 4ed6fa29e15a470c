// The commands that are running in the exam's terminal. None is stopped without a question or a message.
import { abbreviateCommand } from '../../../cluster/runningCommands.ts';
import type { App } from '../../context.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { TaskRequest } from '../work/terminals.ts';

const listTerminals = (app: App): readonly Terminal[] => app.working?.screen.examTabs?.all ?? [];

/** Here and below, the foreground command of `requester` is spared, because it is the one that needs another cluster. */
const listCommands = (terminal: Terminal, requester?: Terminal): string[] =>
  (terminal.options.shell.listCommands?.(terminal === requester) ?? []).map(abbreviateCommand);

const describeOwnCommands = (app: App, requester?: Terminal): string[] =>
  listTerminals(app).flatMap((terminal, index) =>
    listCommands(terminal, requester).map((command) => app.translate('exam.stop.command', { command, tab: index + 1 })),
  );

/** Returns a list such as `"k drain node01" in terminal 2`, which is empty if nothing is running in any window. */
export const describeCommands = (app: App, requester?: Terminal): string =>
  [
    ...describeOwnCommands(app, requester),
    ...app.deps.listCommandsElsewhere().map((command) => app.translate('exam.stop.elsewhere', { command })),
  ].join(', ');

/** Each terminal prints what was stopped in it. */
export function stopCommands(app: App, requester?: Terminal): void {
  for (const terminal of listTerminals(app)) {
    const commands = listCommands(terminal, requester);
    if (commands.length === 0) continue;
    if (terminal.isBusy && terminal !== requester) terminal.interrupt();
    const messages = terminal.options.shell.killCommands?.(terminal === requester) ?? [];
    for (const message of [...commands.map((command) => app.translate('exam.stop.stopped', { command })), ...messages])
      terminal.printMessage(`cka-lab: ${message}`);
  }
}

/** Asks a question whose action stops the commands. If there are any, it names them, and the default is No. */
export function confirmStop(
  app: App,
  question: string,
  yes: () => void,
  commands = describeCommands(app),
  onCancel = (): void => {},
): void {
  const labels = {
    yes: app.translate('exam.stop.yes'),
    no: app.translate('exam.stop.no'),
    defaultsToNo: true,
    onCancel,
  };
  if (commands === '') app.confirm(question, yes);
  else app.confirm(`${question} ${app.translate('exam.stop.effect', { commands })}`, yes, labels);
}

/** Asks first if the built-in editor has unsaved text, or if an exam is running. */
export function confirmQuit(app: App, hasUnsavedText: boolean): void {
  const question = app.translate(hasUnsavedText ? 'app.quitUnsaved' : 'app.quitExam');
  const quit = (): void => app.quit();
  const commands = describeOwnCommands(app).join(', ');
  if (hasUnsavedText && commands === '') app.confirmDiscard(question, quit);
  else if (hasUnsavedText || app.exam.view?.state === 'running') confirmStop(app, question, quit, commands);
  else quit();
}

/** Like `confirmStop`, but asks only if a command is running. */
export function confirmIfRunning(...args: Parameters<typeof confirmStop>): void {
  const [app, , yes, commands = describeCommands(app)] = args;
  if (commands === '') yes();
  else confirmStop(...args);
}

async function confirmSwitch(app: App, { task, terminal, tab }: TaskRequest): Promise<boolean> {
  await tab.whenSelected();
  const question = app.translate('exam.stop.connect', { n: task });
  const isConfirmed = await new Promise<boolean>((resolve) =>
    confirmIfRunning(
      app,
      question,
      () => resolve(true),
      describeCommands(app, terminal),
      () => resolve(false),
    ),
  );
  // Lines that were pasted after a declined one must not run.
  if (isConfirmed) stopCommands(app, terminal);
  else terminal.interrupt();
  return isConfirmed;
}

/** Resolves to false if the user prefers to let the commands in the connected cluster finish. */
export async function connectTask(app: App, request: TaskRequest): Promise<boolean> {
  const { exam } = app.session;
  const { task, isLogin } = request;
  const stopsCommands = task !== exam.terminal.connectedTask && describeCommands(app, request.terminal) !== '';
  if (stopsCommands) {
    if (!(await confirmSwitch(app, request))) return false;
    // The stopped command lines end in their own cluster.
    await new Promise((resolve) => setTimeout(resolve));
  }
  app.runAction(() => (isLogin ? exam.open(task) : exam.connect(task)), app.translate('exam.preparing'));
  app.exam.refresh();
  return true;
}
