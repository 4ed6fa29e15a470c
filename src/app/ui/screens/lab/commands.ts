// `cka-lab check`, `submit`, `why`, `hint`, `task` and `next` at the app's prompt.
import { errorMessage } from '#lib/errors.ts';
import type { LabCommandHandler, LabCommandResult } from '../../appDeps.ts';
import type { App } from '../../context.ts';
import { translateSentence } from '../../text/titles.ts';
import { describeItem } from '../home/itemText.ts';
import { startLab } from './start.ts';
import { whyCommand } from './why.ts';

const commandNames = ['check', 'submit', 'hint', 'task', 'next'] as const;

type CommandName = (typeof commandNames)[number];

type LabCommand = (isTerminal: boolean) => LabCommandResult;

/** Only a test has `submit`. */
export type LabCommands = Readonly<Record<Exclude<CommandName, 'submit'>, LabCommand> & { submit?: LabCommand }>;

const formatUsage = (app: App): string => `${app.translate('lab.commands.usage')}

${[...commandNames, 'why'].map((name) => `  ${name.padEnd(8)}${app.translate(`lab.commands.${name}`)}\n`).join('')}
${app.translate('lab.commands.more')}
`;

const isCommandName = (name: string): name is CommandName => commandNames.some((known) => known === name);

export const createLabCommandHandler =
  (app: App, commands: LabCommands): LabCommandHandler =>
  (args, isTerminal, shell, columns) => {
    const [name = 'help', ...rest] = args;
    // In Cobra's protocol, directive 4 turns off the completion of files.
    if (name === '__complete')
      return { status: 0, stdout: [...(args.length === 2 ? [...commandNames, 'why'] : []), ':4\n'].join('\n') };
    const usage = formatUsage(app);
    const fail = (key: string, more = ''): LabCommandResult => ({
      status: 1,
      stderr: `cka-lab: ${app.translate(key, { name })}\n${more}`,
    });
    const attempt = (action: () => LabCommandResult): LabCommandResult => {
      try {
        return app.runAction(action);
      } catch (error) {
        return { status: 1, stderr: `cka-lab: ${translateSentence(app.deps.translations, errorMessage(error))}\n` };
      }
    };
    if (name === 'why') return attempt(() => whyCommand(app, args.slice(1), isTerminal, shell, columns));
    if (name === 'help' || args.includes('--help') || args.includes('-h')) return { status: 0, stdout: usage };
    if (!isCommandName(name)) return fail('lab.commands.unknown', usage);

    // `--verbose` prints what a pipe would get.
    const isVerbose = (name === 'check' || name === 'submit') && rest[0] === '--verbose';
    if (rest.length > Number(isVerbose)) return fail('lab.commands.noArguments');
    const command = commands[name];
    return command ? attempt(() => command(isTerminal && !isVerbose)) : fail('test.none');
  };

/** The commands in the sandbox and the tutorial, where no lab is open. */
export function sandboxCommands(app: App): LabCommands {
  const refuse = (): never => {
    throw new Error(app.translate('lab.commands.noLab'));
  };
  const next = (): LabCommandResult => {
    const { lab, cause } = app.session.progress.next();
    app.confirm(app.translate('lab.start', { title: lab.title }), () => startLab(app, lab));
    return { status: 0, stdout: `${lab.id}  ${lab.title}\n${describeItem(app, { id: lab.id, cause })}\n` };
  };
  return { check: refuse, hint: refuse, task: refuse, next };
}
