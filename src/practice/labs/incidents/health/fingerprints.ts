// Fingerprints of what each host reads when it boots. A host whose fingerprint is that of the healthy cluster is known
// to recover, so the health check saves the cost of rebooting it.

import { fnv32 } from '#lib/sim/index.ts';
import type { HostState } from '#linux/host/index.ts';
import type { LabCluster } from '../../labCluster.ts';

/** Logs, runtime state, application data and home directories. */
const notConfiguration =
  /^\/(home|root|run|srv|tmp|opt\/local-path-provisioner|var\/(log|lib\/(containerd|cni|etcd|kubelet\/pods)))(\/|$)/;

/** The add-ons in these namespaces read their ConfigMaps only when they start. */
const addonNamespaces = ['kube-system', 'kube-flannel'];

function describeConfiguration({ files, gone = [] }: HostState): unknown[] {
  const entries = Object.entries(files).map(([path, { text, mode, link }]) => JSON.stringify([path, text, mode, link]));
  const paths = Object.keys(files);
  return [entries.filter((_, i) => !notConfiguration.test(paths[i] as string)).sort(), [...gone].sort()];
}

export type BootFingerprints = Readonly<Record<string, number>>;

/** Throws if the API server is not reachable. */
export function computeBootFingerprints({ hosts, client }: LabCluster): BootFingerprints {
  const addons = addonNamespaces.map((namespace) => client.list('configmaps', { namespace }).map(({ data }) => data));
  return Object.fromEntries(
    hosts.map((host) => [host.name, fnv32(JSON.stringify([describeConfiguration(host), addons]))]),
  );
}
