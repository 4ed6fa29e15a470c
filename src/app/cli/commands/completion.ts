// cka-lab completion SHELL: prints a completion script. The script gets its candidates from hidden commands that
// implement Cobra's protocol, so cka-lab shares its scripts with kubectl and helm.
import { Argument, type Command } from 'commander';
import { completionScriptFor } from '#clients/kubectl/verbs/completion/scripts.ts';
import { getOwn } from '#lib/json.ts';
import { helm } from '../../run/helm.ts';
import { kubectl } from '../../run/kubectl.ts';
import { writeOut } from '../../system/stdio.ts';
import { formatCompletions } from '../completion/candidates.ts';
import type { AddCommand } from './types.ts';

function addCandidateCommand(program: Command, name: string, hasDescriptions: boolean): void {
  program
    .command(name, { hidden: true })
    .argument('[words...]')
    .allowUnknownOption()
    .passThroughOptions()
    .helpOption(false)
    .action(async (line: string[]) => {
      const [first = '', ...rest] = line;
      const wrappedProgram = rest.length > 0 ? getOwn({ kubectl, helm }, first) : undefined;
      if (wrappedProgram) {
        process.exitCode = await wrappedProgram([name, ...rest]);
        return;
      }
      writeOut(formatCompletions(program, line, hasDescriptions));
    });
}

export const completion: AddCommand = (program) => {
  program
    .command('completion')
    .description('print a script that completes commands, flags, and IDs')
    .addArgument(new Argument('<shell>', 'your shell').choices(['bash', 'zsh', 'fish']))
    .action((shell: string) => writeOut(completionScriptFor('cka-lab', shell)));
  addCandidateCommand(program, '__complete', true);
  addCandidateCommand(program, '__completeNoDesc', false);
};
