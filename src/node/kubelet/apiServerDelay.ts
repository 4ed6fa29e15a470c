// The outage after an edit of the API server's manifest. A real kubelet starts the new Pod only after the old server has
// drained its connections, so that requests are refused for about 25 seconds.
import { type HostPod, type HostState, nodeNameOf } from '#linux/host/index.ts';

export const apiServerDelayMs = 23_000;

export const apiServerPodName = (host: HostState): string => `kube-apiserver-${nodeNameOf(host)}`;

export const isApiServerPod = (host: HostState, { manifest, name }: HostPod): boolean =>
  manifest !== undefined && name === apiServerPodName(host);

/** A Pod whose sandbox is only recreated, as after a reboot, has no predecessor to wait for. */
export const getSandboxDelay = (host: HostState, record: HostPod): number =>
  host.hasSlowApiServer && isApiServerPod(host, record) && !record.sandboxes ? apiServerDelayMs : 0;
