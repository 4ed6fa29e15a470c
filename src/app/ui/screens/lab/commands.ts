// `cka-lab check`, `submit`, `why`, `hint`, `task`, `next`, `review` and `reset` at the app's prompt.

import type { LabCommandHandler, LabCommandResult } from '../../appDeps.ts';
import type { App } from '../../context.ts';
import { describeError, isPromptCommand, type PromptCommand, promptCommands } from '../../text/promptCommands.ts';
import { formatLabTitle } from '../../text/titles.ts';
import { describeItem } from '../home/itemText.ts';
import { startLab } from './start.ts';
import { whyCommand } from './why.ts';

type LabCommand = (isTerminal: boolean) => LabCommandResult;

export interface LabCommands
  extends Readonly<Record<Exclude<PromptCommand, 'submit' | 'reset' | 'review' | 'why'>, LabCommand>> {
  /** Only a test has it. */
  readonly submit?: LabCommand;
  readonly reset?: LabCommand;
  /** Shows the result, or goes back to the state before a command. Only a recorded lab has it. */
  readonly review?: (command: number | undefined) => LabCommandResult;
}

const formatUsage = (app: App): string => `${app.translate('lab.commands.usage')}

${promptCommands.map((name) => `  ${name.padEnd(8)}${app.translate(`lab.commands.${name}`)}\n`).join('')}
${app.translate('lab.commands.more')}
`;

/** In Cobra's protocol, directive 4 turns off the completion of files. */
const listCompletions = (words: readonly string[]): LabCommandResult => ({
  status: 0,
  stdout: [...(words.length === 1 ? promptCommands : []), ':4\n'].join('\n'),
});

export const createLabCommandHandler =
  (app: App, commands: LabCommands): LabCommandHandler =>
  (args, isTerminal, shell, columns) => {
    const [name = 'help', ...rest] = args;
    if (name === '__complete') return listCompletions(rest);
    const usage = formatUsage(app);
    const fail = (key: string, more = ''): LabCommandResult => ({
      status: 1,
      stderr: `cka-lab: ${app.translate(key, { name })}\n${more}`,
    });
    const attempt = (action: () => LabCommandResult): LabCommandResult => {
      try {
        return app.runAction(action);
      } catch (error) {
        return { status: 1, stderr: `cka-lab: ${describeError(app.deps.translations, error)}\n` };
      }
    };
    const runReview = ({ review }: LabCommands): LabCommandResult => {
      const [matched, command] = /^(?:--retry[ =]([1-9]\d{0,5}))?$/.exec(rest.join(' ')) ?? [];
      if (matched === undefined) return fail('lab.commands.reviewUsage');
      return review ? attempt(() => review(command ? Number(command) : undefined)) : fail('lab.commands.onlyInLab');
    };

    const isHelp = name === 'help' || args.includes('--help') || args.includes('-h');
    if (isHelp && name !== 'why') return { status: 0, stdout: usage };
    if (!isPromptCommand(name)) return fail('lab.commands.unknown', usage);
    if (name === 'why') return attempt(() => whyCommand(app, rest, isTerminal, shell, columns));

    if (name === 'review') return runReview(commands);

    // `--verbose` prints what a pipe would get.
    const isVerbose = (name === 'check' || name === 'submit') && rest[0] === '--verbose';
    if (rest.length > Number(isVerbose)) return fail('lab.commands.noArguments');
    const command = commands[name];
    if (!command) return fail(name === 'submit' ? 'test.none' : 'lab.commands.onlyInLab');
    return attempt(() => command(isTerminal && !isVerbose));
  };

/** The commands in the sandbox and the tutorial, where no lab is open. */
export function sandboxCommands(app: App): LabCommands {
  const refuse = (): never => {
    throw new Error(app.translate('lab.commands.noLab'));
  };
  const next = (): LabCommandResult => {
    const { lab, cause } = app.session.progress.next();
    app.confirm(app.translate('lab.start', { title: formatLabTitle(lab) }), () => startLab(app, lab));
    return { status: 0, stdout: `${lab.id}  ${lab.title}\n${describeItem(app, { id: lab.id, cause })}\n` };
  };
  return { check: refuse, hint: refuse, task: refuse, next };
}
