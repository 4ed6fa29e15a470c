// kubeadm's etcd membership client: adds a member when a control plane node joins and removes it on reset.

import { CobraError } from '#clients/cobra/index.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { tryOr } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import { findServerCertificateError } from '#lib/pki/certificateVerification.ts';
import type { EtcdMemberInfo, EtcdReply, EtcdStatusResponse, MembersResponse } from '#lib/wire/etcd.ts';
import { type CommandCall, networkEnvironmentOf, type ShellProgram } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import type { KubeadmApiEndpoint } from './phases/configuration.ts';
import { peerURL } from './phases/manifests.ts';
import { loadPkiCertificate } from './pki.ts';
import { pollUntil, retryUntilTimeout } from './polling.ts';

export interface KubeadmEtcdClient {
  call: CommandCall;
  endpoints: readonly string[];
  certificate: string;
  authorities: string;
}

const annotation = 'kubeadm.kubernetes.io/etcd.advertise-client-urls';
const healthTimeoutMs = 120_000;

/** Reads each member's client URL from the annotation on its etcd Pod. */
function discoverEndpoints(client: Client): string[] {
  const pods = client.list('pods', { namespace: 'kube-system', labelSelector: 'component=etcd,tier=control-plane' });
  const endpoints = pods.flatMap(({ metadata }) => metadata.annotations?.[annotation] ?? []);
  if (endpoints.length === 0 || endpoints.length !== pods.length) throw new CobraError('context deadline exceeded');
  return endpoints;
}

function callEndpoint<Message>(
  { call, certificate, authorities }: KubeadmEtcdClient,
  endpoint: string,
  path: string,
  request: object,
): Message {
  const { hostname: address, port } = new URL(endpoint);
  const network = networkEnvironmentOf(call);
  const reached = network.connect(call, { host: address, address, port: Number(port) });
  if (reached.outcome !== 'open') throw new CobraError('context deadline exceeded');

  const description = { headers: {}, tls: true, client: network.address, certificate };
  const shown = reached.converse?.({ ...description, method: 'tls', path: '' });
  const reason = shown?.status
    ? findServerCertificateError(shown.body, { authorities, name: address }, machineOf(call).now())
    : 'EOF';
  if (reason) throw new CobraError(`authentication handshake failed: ${reason}`);

  const answer = reached.converse?.({ ...description, method: 'grpc', path, body: JSON.stringify(request) });
  const reply = answer?.status === 200 ? (JSON.parse(answer.body) as EtcdReply<Message>) : undefined;
  if (reply && 'message' in reply) return reply.message;

  throw new CobraError(reply && 'desc' in reply ? reply.desc : 'context deadline exceeded');
}

/** Tries each endpoint until one responds. A member that has not joined yet does not respond. */
function callAnyEndpoint<Message>(etcd: KubeadmEtcdClient, path: string, request: object): Message {
  let lastError: unknown;
  for (const endpoint of etcd.endpoints) {
    try {
      return callEndpoint(etcd, endpoint, path, request);
    } catch (error) {
      lastError = error;
    }
  }
  throw lastError;
}

export function* connectToEtcdCluster(
  call: CommandCall,
  client: Client,
  directory: string,
): ShellProgram<KubeadmEtcdClient> {
  const endpoints = yield* retryUntilTimeout(call, () => discoverEndpoints(client), {
    formatError: (reason) => `could not retrieve the list of etcd endpoints: ${reason}`,
  });
  const etcd = {
    call,
    endpoints,
    certificate: loadPkiCertificate(call, directory, 'etcd/healthcheck-client'),
    authorities: loadPkiCertificate(call, directory, 'etcd/ca'),
  };
  const members = yield* listMembers(etcd);
  return { ...etcd, endpoints: members.flatMap(({ clientURLs = [] }) => clientURLs) };
}

function* listMembers(etcd: KubeadmEtcdClient): ShellProgram<EtcdMemberInfo[]> {
  return (yield* retryUntilTimeout(etcd.call, () => callAnyEndpoint<MembersResponse>(etcd, 'Cluster/MemberList', {})))
    .members;
}

/** Waits until a majority of the members is healthy. */
export function* waitForEtcdHealth(etcd: KubeadmEtcdClient): ShellProgram<void> {
  const isEndpointHealthy = (endpoint: string): boolean =>
    tryOr(() => !callEndpoint<EtcdStatusResponse>(etcd, endpoint, 'Maintenance/Status', {}).errors?.length, false);
  const isHealthy = (): boolean => etcd.endpoints.filter(isEndpointHealthy).length > etcd.endpoints.length / 2;
  if (!(yield* pollUntil(etcd.call, healthTimeoutMs, isHealthy)))
    throw new CobraError('etcd cluster is not healthy: context deadline exceeded');
}

const hasPeerUrl =
  (url: string) =>
  ({ peerURLs }: EtcdMemberInfo): boolean =>
    peerURLs[0] === url;

/**
 * Adds a member as a non-voting learner. Returns the resulting member list, which the new member needs in its
 * configuration.
 */
export function* addLearner(
  etcd: KubeadmEtcdClient,
  name: string,
  { advertiseAddress }: KubeadmApiEndpoint,
): ShellProgram<{ name: string; peerURL: string }[]> {
  const url = peerURL(advertiseAddress);
  const add = (): EtcdMemberInfo[] => {
    const { members } = callAnyEndpoint<MembersResponse>(etcd, 'Cluster/MemberList', {});
    return members.some(hasPeerUrl(url))
      ? members
      : callAnyEndpoint<MembersResponse>(etcd, 'Cluster/MemberAdd', { peerURLs: [url], isLearner: true }).members;
  };
  const members = yield* retryUntilTimeout(etcd.call, add);
  return members.map((member) => ({
    name: hasPeerUrl(url)(member) ? name : member.name || member.ID,
    peerURL: member.peerURLs[0] ?? '',
  }));
}

export function* promoteLearner(etcd: KubeadmEtcdClient, { advertiseAddress }: KubeadmApiEndpoint): ShellProgram<void> {
  const url = peerURL(advertiseAddress);
  yield* retryUntilTimeout(etcd.call, () => {
    const member = callAnyEndpoint<MembersResponse>(etcd, 'Cluster/MemberList', {}).members.find(hasPeerUrl(url));
    if (!member) throw new CobraError('no member id found for the given peer URL');
    if (!member.isLearner) return;
    if (!member.name) throw new CobraError(`the etcd member ${member.ID} is not started`);
    callAnyEndpoint<Json>(etcd, 'Cluster/MemberPromote', { ID: member.ID });
  });
}

/** Removes this node's member, unless it is the last one. */
export function* removeMember(etcd: KubeadmEtcdClient, { advertiseAddress }: KubeadmApiEndpoint): ShellProgram<void> {
  const members = yield* listMembers(etcd);
  const own = members.find(hasPeerUrl(peerURL(advertiseAddress)));
  if (own && members.length > 1)
    yield* retryUntilTimeout(etcd.call, () =>
      callAnyEndpoint<MembersResponse>(etcd, 'Cluster/MemberRemove', { ID: own.ID }),
    );
}
