// The kind of lab shell in which a command of cka-lab was typed. The shell declares it in the environment.

/** `following` and `fixed` are the user's own shell, which does or does not change to the directory of the open lab. */
type LabShellKind = 'simulated' | 'following' | 'fixed';

export const shellKindVariable = 'CKA_LAB_SHELL_KIND';

/** Returns undefined outside a lab shell, where kubectl and ssh are the user's real tools. */
export function detectLabShell({ env } = process): LabShellKind | undefined {
  if (!env.CKA_LAB_SHELL) return undefined;
  const kind = env[shellKindVariable];
  return kind === 'simulated' || kind === 'following' ? kind : 'fixed';
}

/** The last line of an interactive `cka-lab shell`. */
export const describeClosedShell = (): string =>
  detectLabShell()
    ? 'cka-lab: you are back in the previous lab shell.\n'
    : 'cka-lab: you have left the lab shell. kubectl, helm, and ssh are your own again.\n';

export const simulatedShellVariables = { CKA_LAB_SHELL: 'cka-lab', [shellKindVariable]: 'simulated' };
