// Adds what the programs of a host have loaded at their start. Early builds did not save it, and read the files instead.

import { Cluster, type ClusterState } from '#cluster/index.ts';
import { createKubeletContext } from '#cluster/kubeletContext.ts';
import { allMachines } from '#cluster/state.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import { type HostState, readFile, readUnitDefinition } from '#linux/host/index.ts';
import { addRuntimeConfigs, readKubeletConfigFile } from '#node/kubelet/index.ts';
import type { Migration } from '../savedKinds.ts';

function addLoadedFiles(host: HostState): void {
  const { kubelet, containerd } = host.units;
  if (kubelet?.active === 'active') host.kubeletConfig ??= readKubeletConfigFile(host);
  if (containerd?.active === 'active') host.runtimeConfig ??= readFile(host, '/etc/containerd/config.toml') ?? '';

  for (const [key, { definition }] of Object.entries(host.units)) {
    if (!definition || definition.restart !== undefined) continue;
    const { restart, restartAfter } = readUnitDefinition(host, key);
    if (restart !== undefined) Object.assign(definition, { restart }, restartAfter !== undefined && { restartAfter });
  }
}

const lacksRuntimeConfig = ({ runtime, pods }: HostState): boolean =>
  runtime !== 'hollow' &&
  Object.values(pods).some(
    ({ sandbox, containers }) =>
      (sandbox && !sandbox.config) || Object.values(containers).some(({ run }) => run && !run.config),
  );

/** Reads the Pods from etcd, because the API server may be down. */
function addMissingRuntimeConfigs(state: ClusterState): void {
  const hosts = state.hosts.filter(lacksRuntimeConfig);
  if (hosts.length === 0) return;

  const cluster = new Cluster(state, false);
  for (const host of hosts)
    addRuntimeConfigs(host, listStoredObjects(state, 'Pod'), createKubeletContext(host, cluster));
}

export const addLoadedSettings: Migration = {
  cluster(state) {
    for (const host of allMachines(state)) addLoadedFiles(host);
    addMissingRuntimeConfigs(state);
    return state;
  },
};
