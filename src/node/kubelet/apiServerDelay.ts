// The outage after an edit of the API server's manifest. A real kubelet starts the new Pod only after the old server has
// drained its connections, so that requests are refused for about 25 seconds.
import type { Instant } from '#lib/sim/index.ts';
import { type HostPod, type HostState, nodeNameOf } from '#linux/host/index.ts';

const startDelayMs = 23_000;
/** The time from a new Pod until the components that lost their Leases during the outage are ready again. */
const recoveryMs = 90_000;

export const apiServerPodName = (host: HostState): string => `kube-apiserver-${nodeNameOf(host)}`;

const isApiServer = (host: HostState, { manifest, name }: HostPod): boolean =>
  manifest !== undefined && name === apiServerPodName(host);

/** A Pod whose sandbox is only recreated, as after a reboot, has no predecessor to wait for. */
export const getSandboxDelay = (host: HostState, record: HostPod): number =>
  host.hasSlowApiServer && isApiServer(host, record) && !record.sandboxes ? startDelayMs : 0;

export function setSlowApiServer(hosts: readonly HostState[], isSlow: boolean): void {
  for (const host of hosts) {
    if (isSlow) host.hasSlowApiServer = true;
    else delete host.hasSlowApiServer;
  }
}

/** Returns when the control plane will have recovered from the latest edit, or `now` if it has. */
export const findRecoveryTime = (hosts: readonly HostState[], now: Instant): Instant =>
  Math.max(
    now,
    ...hosts.flatMap((host) =>
      Object.values(host.pods).flatMap((record) => {
        const { stopping, sandbox, seenAt } = record;
        if (!isApiServer(host, record)) return [];
        if (stopping) return host.hasSlowApiServer ? stopping.from + recoveryMs : [];
        // The delay outlasts a test that is submitted during it.
        return sandbox && sandbox.readyAt - seenAt >= startDelayMs ? seenAt + recoveryMs : [];
      }),
    ),
  );
