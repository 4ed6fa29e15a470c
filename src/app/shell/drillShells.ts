// Opens the shells of drills. Each drill has a new cluster and therefore a new shell.
import { newTerminal, type TerminalState } from '#practice/session/index.ts';
import type { LabLease } from '../cluster/index.ts';
import { InteractiveShell } from './terminal.ts';

/**
 * Returns a function that opens a shell in the home directory on the base host. History, aliases and variables carry
 * over from the previous shell, so that a shortcut such as `$do` has to be defined only once.
 */
export function createDrillShellOpener(lease: () => LabLease): () => InteractiveShell {
  let state = newTerminal();
  const keep = ({ shells }: TerminalState): void => {
    if (shells.length > 0)
      state = { shells: shells.slice(0, 1).map((shell) => ({ ...shell, cwd: '/home/candidate' })) };
  };
  return () => new InteractiveShell(lease(), state, keep);
}
