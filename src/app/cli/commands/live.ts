// cka-lab live: pictures of the cluster, for use next to another terminal. Its earlier names open one picture each.
import { openCompanionScreen } from './app.ts';
import type { AddCommand } from './types.ts';

const liveCommand =
  (name: string, description: string, screen: 'live' | 'dashboard' = 'live'): AddCommand =>
  (program) => {
    program
      .command(name)
      .description(description)
      .option('--lang <language>', 'display language: en or ko')
      .action((_, command) => openCompanionScreen(screen, command));
  };

export const live = liveCommand('live', 'watch the cluster while you work in another terminal');

export const components = liveCommand('components', 'open Live at the cluster components');

export const parts = liveCommand('parts', 'open Live at the cluster components');

export const dashboard = liveCommand('dashboard', 'open Live at the nodes and Pods', 'dashboard');
