// Opens the shells of drills. Each drill has a new cluster and therefore a new shell.

import { tryOr } from '#lib/errors.ts';
import { newTerminal, type TerminalState } from '#practice/session/index.ts';
import type { SavedShell } from '#practice/terminal/index.ts';
import { resetClusterVariables } from '#practice/terminal/login.ts';
import type { LabLease } from '../cluster/index.ts';
import { withLease } from '../cluster/lease.ts';
import { type DotfileChanges, Dotfiles } from './dotfiles.ts';
import { InteractiveShell } from './terminal.ts';

/** What a round inherits from the simulated shell in which it was started. */
interface ShellSettings {
  memory?: SavedShell['memory'];
  dotfiles?: DotfileChanges;
}

/** The limit of Windows for a variable. */
const maxVariableLength = 32_000;

/** Returns the environment variable that passes the settings to `cka-lab drill`. */
export function exportShellSettings({ memory }: SavedShell, { changes }: Dotfiles): Record<string, string> {
  const text = JSON.stringify({ memory: resetClusterVariables(memory), dotfiles: changes } satisfies ShellSettings);
  return text.length < maxVariableLength ? { CKA_LAB_SHELL_SETTINGS: text } : {};
}

/** Whether a saved entry of the shell serves one answer, and would break the solutions of other drills. */
function isForOneDrill([key, saved]: [string, unknown]): boolean {
  const text = JSON.stringify(saved);
  if (/^(alias|function) (k|kubectl|helm)$/.test(key))
    return / (-n|--namespace|--kubeconfig|--context)|KUBECONFIG=/.test(text);
  if (/^variable (KUBE_)?EDITOR$/.test(key)) return /\b(sed|yq) /.test(text);
  return /^option (errexit|nounset|noglob)$/.test(key);
}

const resetForNextDrill = ({ memory = {}, ...shell }: SavedShell): SavedShell => ({
  ...shell,
  cwd: '/home/candidate',
  memory: resetClusterVariables(Object.fromEntries(Object.entries(memory).filter((entry) => !isForOneDrill(entry)))),
});

/**
 * Returns a function that opens a shell in the home directory on the base host. History, aliases and variables carry
 * over from the previous shell, so that a shortcut such as `$do` has to be defined only once.
 */
export function createDrillShellOpener(lease: () => LabLease): () => InteractiveShell {
  const { memory, dotfiles = {} }: ShellSettings = tryOr(
    () => JSON.parse(process.env.CKA_LAB_SHELL_SETTINGS ?? '{}'),
    {},
  );
  let state = memory
    ? { shells: [{ host: 'base', user: 'candidate', cwd: '/home/candidate', memory }] }
    : newTerminal();
  const keep = ({ shells }: TerminalState): void => {
    if (shells.length > 0) state = { shells: shells.slice(0, 1).map(resetForNextDrill) };
  };
  return () => {
    if (Object.keys(dotfiles).length > 0)
      withLease(lease(), () => new Dotfiles(dotfiles).restore(lease().cluster.state));
    return new InteractiveShell(lease(), state, keep);
  };
}
