// cka-lab inside FOLDER [-c LINE]: a hidden command that external editors are given as their shell.
import { runEditorShell as run } from '../../shell/editorShell.ts';
import type { AddCommand } from './types.ts';

export const inside: AddCommand = (program) =>
  program
    .command('inside', { hidden: true })
    .argument('<folder>')
    .argument('[words...]')
    .allowUnknownOption()
    .passThroughOptions()
    .helpOption(false)
    .action(async (directory: string, words: string[]) => {
      process.exitCode = await run(directory, words, async (shell) =>
        (await import('../../ui/inline/index.ts')).runInline(shell),
      );
    });
