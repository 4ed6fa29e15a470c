// `cka-lab check`, `hint`, `task` and `next` at the app's prompt.
import { errorMessage } from '#lib/errors.ts';
import type { LabCommandHandler, LabCommandResult } from '../../appDeps.ts';
import type { App } from '../../context.ts';
import { startLab } from './start.ts';

const descriptions = {
  check: 'check your work',
  hint: 'show the next hint',
  task: 'show the whole task',
  next: 'start the recommended lab',
};

type CommandName = keyof typeof descriptions;

export type LabCommands = Readonly<Record<CommandName, (isTerminal: boolean) => LabCommandResult>>;

const usage = `Usage: cka-lab COMMAND

${Object.entries(descriptions)
  .map(([name, description]) => `  ${name.padEnd(7)}${description}\n`)
  .join('')}
Press Ctrl-G for more actions. Other commands run outside the app.
`;

const isCommandName = (name: string): name is CommandName => Object.hasOwn(descriptions, name);

export const createLabCommandHandler =
  (app: App, commands: LabCommands): LabCommandHandler =>
  (args, isTerminal) => {
    const [name = 'help', extra] = args;
    if (name === 'help' || args.includes('--help') || args.includes('-h')) return { status: 0, stdout: usage };
    if (!isCommandName(name)) return { status: 1, stderr: `cka-lab: "${name}" is not available in the app\n${usage}` };
    if (extra !== undefined) return { status: 1, stderr: `cka-lab: ${name} takes no arguments in the app\n` };
    try {
      return app.runAction(() => commands[name](isTerminal));
    } catch (error) {
      return { status: 1, stderr: `cka-lab: ${errorMessage(error)}\n` };
    }
  };

/** The commands in the sandbox and the tutorial, where no lab is open. */
export function sandboxCommands(app: App): LabCommands {
  const refuse = (): never => {
    throw new Error('No lab is in progress. Run `cka-lab next` to start one.');
  };
  const next = (): LabCommandResult => {
    const { lab, why } = app.session.progress.next();
    app.confirm(app.translate('lab.start', { title: lab.title }), () => startLab(app, lab));
    return { status: 0, stdout: `${lab.id}  ${lab.title}\n${why}\n` };
  };
  return { check: refuse, hint: refuse, task: refuse, next };
}
