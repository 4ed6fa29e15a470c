// cka-lab live: pictures of the cluster, for use next to another terminal.
import { openLiveScreen } from './app.ts';
import type { AddCommand } from './types.ts';

export const live: AddCommand = (program) => {
  program
    .command('live')
    .description('watch the cluster while you work in another terminal')
    .option('--lang <language>', 'display language: en or ko')
    .action((_, command) => openLiveScreen(command));
};
