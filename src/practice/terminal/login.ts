// Where the user's terminals start, and the changes that a lab's foreground scripts made to their shells.
import { type ClusterState, type ShellChange, type TerminalLogin, workHostOf } from '#cluster/state.ts';
import type { HostState } from '#linux/host/state.ts';
import type { Shell } from '#linux/shell/index.ts';
import { restoreShellState, type ShellStateDiff } from './shellState.ts';

export const loginOf = ({ login, bastion, base }: ClusterState): TerminalLogin =>
  login ?? { host: (bastion?.host ?? base).name, user: 'candidate', changes: [] };

/** In an exam, logging in is part of the task. Its repair opens on the task's host, for which the hints are written. */
export const findRepairHost = (state: ClusterState): HostState | undefined =>
  state.examTask && state.attempt && !state.attempt.isExamTask ? workHostOf(state) : undefined;

/** These variables point a client to one cluster, or to its files. */
const clusterVariable = /^(?:KUBECONFIG$|HELM_KUBE|HELM_NAMESPACE$|ETCDCTL_)/;

/** Returns the state for a shell in another cluster. KUBECONFIG is unset even if ~/.bashrc sets it. */
export const resetClusterVariables = (memory: ShellStateDiff = {}): ShellStateDiff => ({
  ...Object.fromEntries(Object.entries(memory).filter(([key]) => !clusterVariable.test(key.replace(/^variable /, '')))),
  'variable KUBECONFIG': null,
});

/** Prepares a shell for the next lab, in which its directory and its settings for the last cluster would mislead. */
export function returnHome(shell: Shell): void {
  const { variables, machine } = shell;
  for (const name of variables.names())
    if (clusterVariable.test(name) && !variables.find(name)?.readonly) variables.unset(name);
  applyShellChanges(shell, [{ cwd: machine.homeOf(machine.user) ?? '/' }]);
}

export function applyShellChanges(shell: Shell, changes: readonly ShellChange[]): void {
  for (const { cwd, memory } of changes) {
    if (memory) restoreShellState(shell, memory);
    if (cwd === undefined || !shell.machine.files.stat(cwd)?.directory) continue;
    shell.cwd = cwd;
    shell.variables.set('PWD', cwd);
  }
}
