// Runs one helm command from the user's computer.
import { run } from '#clients/helm/index.ts';
import { runUserCommand } from './kubectl.ts';

export const helm = (argv: readonly string[]): number | Promise<number> => runUserCommand('helm', run, argv);
