// Connects the kubelets to the API server with the kubeconfig and the client certificate that each loaded at startup.
import { ApiClient } from '#kubernetes/client/index.ts';
import { credentialFromKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import { tryOr } from '#lib/errors.ts';
import { parseTime } from '#lib/json.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import type { Instant } from '#lib/sim/index.ts';
import { type ApiConnectionError, type HostState, type KubeletClient, nodeNameOf } from '#linux/host/index.ts';
import { loadKubeletClient, recordLastHeartbeats } from '#node/kubelet/index.ts';
import { hostKey } from '#node/kubelet/key.ts';
import { type ApiClientConfig, findApiConnectionError, type RequiredRequest } from '../apiServerConnectivity.ts';
import { kubeletCacheCredential } from '../components.ts';
import { isServing } from '../profiles/etcdConnection.ts';
import type { ApiClientDeps } from './deps.ts';

const requiredRequests = (name: string, { isBootstrap }: KubeletClient): RequiredRequest[] =>
  isBootstrap
    ? [{ verb: 'create', group: 'certificates.k8s.io', resource: 'certificatesigningrequests' }]
    : [
        { verb: 'get', group: '', resource: 'nodes', name },
        { verb: 'get', group: 'coordination.k8s.io', resource: 'leases', namespace: 'kube-node-lease', name },
      ];

function describeClient(host: HostState, client: KubeletClient, now: Instant): ApiClientConfig {
  const { access, user, isChecked } = client;
  const name = nodeNameOf(host);
  const expiry = user && tryOr(() => parseTime(parseCertificate(access?.certificate ?? '').notAfter), undefined);
  return {
    host,
    access,
    credential: access
      ? credentialFromKubeconfig(access)
      : { kind: 'component', user: `system:node:${name}`, groups: ['system:nodes'] },
    // A running kubelet rotates its certificate before it expires.
    validAt: Math.min(now, expiry ?? now),
    requests: requiredRequests(name, client),
    isEstablished: isChecked === true && !host.apiError,
  };
}

/** A kubelet that may not create its Node tries to get it, and reports the error of that request. */
function findRegistrationError(
  { access }: ApiClientConfig,
  { layer, cause, requests }: ApiConnectionError,
): string | undefined {
  if (layer === 'authorization') return requests.nodes;
  return layer === 'authentication' ? cause : `Post "${access?.server}/api/v1/nodes": ${cause}`;
}

const standaloneError: ApiConnectionError = { layer: 'address', cause: 'standalone mode', requests: {} };

/** Disconnects a running kubelet that cannot use the API server, and reconnects one that can again. */
export function syncKubeletClient(host: HostState, { state, server, components, enqueue }: ApiClientDeps): void {
  const { hosts, sim } = state;
  const client = host.kubeletClient ?? loadKubeletClient(host, sim.now);
  const config = describeClient(host, client, sim.now);
  host.kubeletClient = { ...client, isChecked: true };

  const before = host.apiError;
  const error = client.isStandalone ? standaloneError : findApiConnectionError(config, { hosts, server });
  const name = `kubelet/${host.name}`;
  if (!error) {
    delete host.apiError;
    if (before) components.handleReconnect(name);
    return;
  }

  const isRegistering = error.requests.leases !== undefined && host.registeredStart !== host.units.kubelet?.since;
  const isKnown = client.isChecked && before?.cause === error.cause;
  const registration = isKnown ? before.registration : isRegistering && findRegistrationError(config, error);

  // The last heartbeats can be written only while an API server is serving.
  const isRecorded = before?.isRecorded ?? isServing(hosts);
  host.apiError = { ...error, ...(isRecorded ? { isRecorded } : {}), ...(registration ? { registration } : {}) };
  if (isRecorded && !before?.isRecorded) components.handleDisconnect(name);
  if (!isKnown) enqueue(name, hostKey);
}

/** Call when a kubelet has been restarted under another name: nothing renews the Lease of its previous Node. */
export function abandonNode(host: HostState, nodeName: string, { state, server }: ApiClientDeps): void {
  if (host.apiError || !isServing(state.hosts) || !state.running.includes(`kubelet/${host.name}`)) return;
  const client = new ApiClient(server, kubeletCacheCredential(nodeName), 'kubelet');
  recordLastHeartbeats({ ...host, nodeName }, { client, now: state.sim.now });
}
