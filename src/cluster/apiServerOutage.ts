// Turns the outage after an edit of the API server's manifest on or off, and finds when the cluster has recovered from it.
import type { Instant } from '#lib/sim/index.ts';
import type { HostState } from '#linux/host/index.ts';
import { apiServerDelayMs, apiServerPodName, isApiServerPod } from '#node/kubelet/apiServerDelay.ts';
import { findStaticPod } from '#node/kubelet/staticPods.ts';

/** The time from a new Pod until the components that lost their Leases during the outage are ready again. */
const recoveryMs = 90_000;
/** The time in which etcd restarts, and the API server too if it is not slow. */
const restartMs = 3000;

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
        if (record.manifest !== undefined && record.name.startsWith('etcd-'))
          return (stopping?.from ?? seenAt) + restartMs;
        if (!isApiServerPod(host, record)) return [];
        if (stopping) return stopping.from + (host.hasSlowApiServer ? recoveryMs : restartMs);
        // The delay outlasts a test that is submitted during it.
        return seenAt + (sandbox && sandbox.readyAt - seenAt >= apiServerDelayMs ? recoveryMs : restartMs);
      }),
    ),
  );

/** The UID of a static Pod is a hash of its manifest, so every edit changes it. */
export const listApiServerUids = (hosts: readonly HostState[]): string[] =>
  hosts.flatMap((host) => findStaticPod(host, `kube-system/${apiServerPodName(host)}`)?.pod.metadata.uid ?? []);
