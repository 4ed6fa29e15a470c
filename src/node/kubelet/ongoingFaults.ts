// The errors that a kubelet logs again and again while their cause persists, so that they end its journal.

import type { Instant, RequeueAt } from '#lib/sim/index.ts';
import { type HostPod, type HostState, isActive } from '#linux/host/index.ts';
import { formatUnknownServiceError, isCriAvailable } from '../runtime/index.ts';
import { faultCheckIntervalMs, logOngoingFault } from './journal.ts';
import { networkNotReadyMessage } from './node.ts';
import { logWaitingContainer } from './podSyncContext.ts';

/** How often the kubelet checks the runtime and its network, in milliseconds. */
const runtimeCheckIntervalMs = 5_000;

const missingSocketError =
  'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: no such file or directory"';

/** Returns the error of every CRI call, or undefined if the runtime is available. */
export function findRuntimeError(host: HostState): string | undefined {
  if (host.runtime === 'hollow' || isCriAvailable(host)) return undefined;
  return isActive(host, 'containerd') ? formatUnknownServiceError() : missingSocketError;
}

/** Logs that the runtime or its network is not ready. Returns when to check again if so. */
export function logRuntimeFaults(host: HostState, now: Instant): RequeueAt {
  if (host.runtime === 'hollow') return undefined;
  const err = findRuntimeError(host);
  if (err) {
    logOngoingFault(host, now, runtimeCheckIntervalMs, 'E', 'log.go:32', 'Status from runtime service failed', {
      err,
    });
    logOngoingFault(host, now, runtimeCheckIntervalMs, 'E', 'kubelet.go:2661', 'Skipping pod synchronization', {
      err: 'container runtime is down',
    });
    return now + faultCheckIntervalMs;
  }
  const unready = networkNotReadyMessage(host, now);
  if (!unready) return undefined;
  logOngoingFault(host, now, runtimeCheckIntervalMs, 'E', 'kubelet.go:3117', 'Container runtime network not ready', {
    networkReady: unready.replace('container runtime network not ready: ', ''),
  });
  return now + faultCheckIntervalMs;
}

const isActivePod = ({ stopping, failed }: HostPod): boolean => !stopping && !failed;

/** Logs the containers that cannot start. Returns when to check again if there are any. */
export function logWaitingContainers(host: HostState, now: Instant): RequeueAt {
  if (host.runtime === 'hollow' || !isCriAvailable(host)) return undefined;
  let next: RequeueAt;
  for (const record of Object.values(host.pods).filter(isActivePod))
    for (const name in record.containers)
      if (logWaitingContainer(host, now, record, name)) next = now + faultCheckIntervalMs;
  return next;
}
