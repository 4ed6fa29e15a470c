// cka-lab components: a live view of the cluster components, for use next to another terminal.
import { openCompanionScreen } from './app.ts';
import type { AddCommand } from './types.ts';

const componentsCommand =
  (name: string, description: string): AddCommand =>
  (program) => {
    program
      .command(name)
      .description(description)
      .option('--lang <language>', 'display language: en or ko')
      .action((_, command) =>
        openCompanionScreen('components', command, 'the components view is not available during an exam.'),
      );
  };

export const components = componentsCommand(
  'components',
  'watch the cluster components while you work in another terminal',
);

/**
 * The original name of the command. It is a separate command, not an alias, so that it has its own line in the help.
 */
export const parts = componentsCommand('parts', 'alias for components');
