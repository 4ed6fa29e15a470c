// Builds the cka-lab program. To add a command, create a file for it and add it to the `commands` list.
import { Command } from 'commander';
import { setAssumesYes } from '../system/confirm.ts';
import { isStdoutTerminal, outputColumns, writeError, writeOut } from '../system/stdio.ts';
import { commands } from './commands/index.ts';
import { createYesOption } from './commands/yesOption.ts';
import { briefHelp, formatHelpFooter } from './text/helpText.ts';

/** With `throwsOnExit`, an error in the arguments and the help throw a `CommanderError` instead of ending the process. */
export function createProgram(throwsOnExit = false): Command {
  const program = new Command('cka-lab')
    .description(
      'Practice for the Certified Kubernetes Administrator (CKA) exam.\nRun cka-lab without a command to open the interactive app.',
    )
    .version(__VERSION__, '-V, --version', 'show the version')
    .helpOption('-h, --help', 'show the help')
    .addOption(createYesOption().hideHelp())
    .hook('preAction', (_, command) => setAssumesYes(command.optsWithGlobals().yes === true))
    .configureHelp(briefHelp)
    .configureOutput({
      writeOut,
      writeErr: writeError,
      getOutHelpWidth: () => (isStdoutTerminal() && outputColumns()) || 80,
    })
    .addHelpText('afterAll', formatHelpFooter)
    .enablePositionalOptions();
  if (throwsOnExit) program.exitOverride();
  for (const add of commands) add(program);
  return program;
}
