// Sets up the cluster for an exam task. The user starts on a bastion host and connects to the task's host from there.
import type { HostState } from '#linux/host/index.ts';
import { hostProcessName } from './hostLifecycle.ts';
import { createBastionHost, equipTaskHost, pointBastionAt, renameBaseHost } from './profiles/index.ts';
import type { ClusterState, TaskNumbers } from './state.ts';

/** Makes a node the host on which the user works, in place of the base host. */
export function assignTaskHost(state: ClusterState, host: string, otherTasks: TaskNumbers): ClusterState {
  equipTaskHost(host, state.hosts);
  return { ...state, examTask: { host, otherTasks } };
}

/** Replaces the base host with the bastion host as the user left it, or with a new one for the first task. */
export function replaceBaseWithBastion(state: ClusterState, existingBastion?: HostState): ClusterState {
  const { base, hosts, sim } = state;
  const bastion = existingBastion ?? createBastionHost(hosts, sim.now, base.facts.address);
  pointBastionAt(bastion, hosts);
  return { ...state, base: bastion };
}

/**
 * For an exam that was started before task hosts were nodes: the base host becomes the task's host, and a separate
 * bastion host is put in front of it.
 */
export function placeBehindBastion(
  state: ClusterState,
  name: string,
  tasks: TaskNumbers,
  existingBastion?: HostState,
): ClusterState {
  const { base, hosts } = state;
  if (base.name !== name) {
    renameBaseHost(base, name);
    // The bastion host takes over the process registered under the old name.
    state.running.push(hostProcessName(base));
  }
  const host = existingBastion ?? createBastionHost(hosts, state.sim.now, '172.30.1.253');
  pointBastionAt(host, [base, ...hosts]);
  return { ...state, bastion: { host, tasks } };
}
