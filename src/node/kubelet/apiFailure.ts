// The errors that a kubelet logs while it cannot use the API server, or find its Node.

import type { Instant } from '#lib/sim/index.ts';
import { type HostState, nodeNameOf } from '#linux/host/index.ts';
import { logOngoingFault } from './journal.ts';

/** The longest backoff of the Lease controller, of registration and of certificate requests, in milliseconds. */
const backoffMs = { lease: 7_000, registration: 7_000, certificate: 32_000 };
/** The default of nodeStatusUpdateFrequency, in milliseconds. */
const statusUpdateIntervalMs = 10_000;

export function logApiFailure(host: HostState, now: Instant): void {
  if (!host.apiError) return;
  const { layer, requests, registration } = host.apiError;
  const { nodes, leases, certificatesigningrequests } = requests;
  const node = nodeNameOf(host);
  const log = (every: number, source: string, message: string, values: Record<string, string>): void =>
    logOngoingFault(host, now, every, 'E', source, message, values);
  if (certificatesigningrequests)
    log(
      backoffMs.certificate,
      'certificate_manager.go:596',
      'Failed while requesting a signed certificate from the control plane',
      {
        err: `cannot create certificate signing request: ${certificatesigningrequests}`,
      },
    );

  if (registration) {
    const [line, detail] = layer === 'authorization' ? [113, ', error getting existing node'] : [106, ''];
    log(backoffMs.registration, `kubelet_node_status.go:${line}`, `Unable to register node with API server${detail}`, {
      err: registration,
      node,
    });
  } else if (nodes)
    log(statusUpdateIntervalMs, 'kubelet_node_status.go:548', 'Error updating node status, will retry', {
      err: `error getting node "${node}": ${nodes}`,
    });

  if (leases)
    log(backoffMs.lease, 'controller.go:145', 'Failed to ensure lease exists, will retry', {
      err: leases,
      interval: '7s',
    });
}

/** Logs that the kubelet's Node does not exist. Returns when to check again. */
export function logMissingNode(host: HostState, now: Instant): Instant {
  const node = nodeNameOf(host);
  const err = `nodes "${node}" not found`;
  const log = (source: string, message: string, values: Record<string, string>): void =>
    logOngoingFault(host, now, statusUpdateIntervalMs, 'E', source, message, values);
  log('nodelease.go:49', 'Failed to get node when trying to set owner ref to the node lease', { err, node });
  log('kubelet_node_status.go:548', 'Error updating node status, will retry', {
    err: `error getting node "${node}": ${err}`,
  });
  return now + statusUpdateIntervalMs;
}
