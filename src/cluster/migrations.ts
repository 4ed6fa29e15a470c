// Migrates clusters saved by older cka-lab versions by adding missing state with the defaults of a new cluster.

import { createBaseHost, migrateLegacyHost } from './profiles/index.ts';
import type { ClusterState } from './state.ts';

type SavedHost = ClusterState['base'];

/** Adds the kernel, the packages and the user's base host, which older saves lack. */
export function migrateLegacyHosts(state: ClusterState): ClusterState {
  const migrateHost = (otherHost: SavedHost, inCluster: boolean): SavedHost => {
    if (otherHost.kernel) return otherHost;
    const copy = structuredClone(otherHost);
    migrateLegacyHost(copy, inCluster);
    // In older saves, containers did not write files to their hosts.
    if (copy.files['/etc/cni/net.d/10-flannel.conflist'])
      copy.files['/opt/cni/bin/flannel'] ??= { text: 'ELF\n', mode: 0o755, owner: 'root' };
    return copy;
  };
  const hosts = state.hosts.map((host) => migrateHost(host, true));
  return { ...state, hosts, base: migrateHost(state.base ?? createBaseHost(hosts, state.sim.now), false) };
}
