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

export const simulatedShellVariables = { CKA_LAB_SHELL: 'cka-lab', [shellKindVariable]: 'simulated' };
