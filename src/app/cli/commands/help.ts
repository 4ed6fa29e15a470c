// cka-lab help [COMMAND] and cka-lab version, and the help conventions that all commands share.
import type { Command } from 'commander';
import { didYouMean } from '#lib/formats/editDistance.ts';
import { readBuiltCommit } from '../../content/packageFolder.ts';
import { substituteInvocation } from '../../system/invocation.ts';
import { writeOut } from '../../system/stdio.ts';
import { guessCommand } from '../text/guesses.ts';
import { commandPathOf, fullHelp } from '../text/helpText.ts';
import { toJson } from '../text/json.ts';
import type { AddCommand } from './types.ts';

export const findSubcommand = (parent: Command, name: string): Command | undefined =>
  parent.commands.find((command) => command.name() === name);

/** Exits with an error that suggests the likely command, or else the help. */
export function rejectUnknownCommand(
  parent: Command,
  name: string,
  likely = guessCommand(commandPathOf(parent), name),
): never {
  const commands = parent.createHelp().visibleCommands(parent);
  const names = commands.map((command) => command.name());
  const help = `cka-lab ${commandPathOf(parent)}`.trim();
  const hint = likely
    ? `Did you mean \`cka-lab ${likely}\`?`
    : didYouMean(name, names).trim() || `Run \`${help} --help\` to list the commands.`;
  return parent.error(`error: unknown command '${name}'\n(${substituteInvocation(hint)})`);
}

/**
 * For commands that pass their arguments to another program: only a help flag in the first position is meant for
 * cka-lab, so `ssh node01 ls --help` still reaches ls.
 */
export function showHelpIfRequested(command: Command, [first]: readonly string[]): void {
  if (first === '--help' || first === '-h') command.help();
}

/** Starts a section of the command list. It contains the commands that are added after it. */
export const helpSection =
  (heading: string): AddCommand =>
  (program) =>
    program.commandsGroup(`${heading}:`);

export const help: AddCommand = (program) => {
  program
    .command('help')
    .description('show the help for a command')
    .argument('[command...]', 'a command, such as start or exam start')
    .option('--all', 'describe all commands')
    .action((names: string[], { all }: { all?: boolean }) => {
      if (all) program.configureHelp(fullHelp);
      names
        .reduce((parent, name) => findSubcommand(parent, name) ?? rejectUnknownCommand(parent, name), program)
        .outputHelp();
    });
};

export const version: AddCommand = (program) => {
  program
    .command('version')
    .description('show the version of cka-lab')
    .option('--json', 'print the version and the commit as JSON')
    .action(({ json }: { json?: boolean }) =>
      writeOut(json ? toJson({ version: program.version(), commit: readBuiltCommit() }) : `${program.version()}\n`),
    );
};
