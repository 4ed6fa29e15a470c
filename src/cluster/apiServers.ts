// Tracks the running API servers. Each has an identity Lease, and an etcd key with its address from which the
// `kubernetes` Service's endpoints are built. Mirrors pkg/controlplane/reconcilers/lease.go.
import { createHash } from 'node:crypto';
import { formatMicroTime } from '#kubernetes/apimachinery/object.ts';
import {
  type ApiServer,
  kubernetesServiceControllerName,
  kubernetesServiceKey,
  type LiveApiServers,
} from '#kubernetes/apiserver/index.ts';
import { ApiClient, type Client } from '#kubernetes/client/index.ts';
import { lastRenewalTime, leasesResource } from '#kubernetes/client/leaderElection.ts';
import type { Etcd } from '#kubernetes/etcd/index.ts';
import type { Json } from '#lib/json.ts';
import { type Instant, seededUuid } from '#lib/sim/index.ts';
import { findCommandLine, findProgramByArgv, type HostState, listHostPrograms } from '#linux/host/index.ts';
import { leaderElectionProcessName, listCandidateKeys } from './election/candidates.ts';
import type { EnqueueReconcile } from './hostLifecycle.ts';
import { servingHosts } from './profiles/etcdConnection.ts';
import { commandLineFor } from './profiles/programs.ts';

/** The dependencies needed to write on behalf of an API server. */
interface RegistrationContext {
  etcd: Etcd;
  client: Client;
  now: Instant;
}

/**
 * The API server's loopback client. It is also used for writes that components made before the server went down, since
 * it still reaches etcd.
 */
export const createLoopbackClient = (server: ApiServer): Client =>
  new ApiClient(server, { kind: 'component', user: 'system:apiserver', groups: ['system:masters'] }, 'kube-apiserver');

const masterLeasePrefix = '/registry/masterleases/';
/** Seconds after its last renewal at which an API server's master lease expires. */
const masterLeaseTtlSeconds = 15;
/** The renewal interval of an API server's identity Lease, in milliseconds. */
export const identityRenewIntervalMs = 10_000;

const namespace = 'kube-system';

/** Returns the API server's identity name, a hash of its hostname and component name. */
export function apiServerIdentityName(hostname: string): string {
  const parts = [hostname, 'kube-apiserver'].flatMap((text) => [
    Buffer.from([text.length >> 8, text.length & 255]),
    Buffer.from(text),
  ]);
  const hash = createHash('sha256').update(Buffer.concat(parts)).digest().subarray(0, 16);
  const bits = Array.from(hash, (byte) => byte.toString(2).padStart(8, '0')).join('');
  return `apiserver-${(bits.match(/.{1,5}/g) ?? []).map((five) => 'abcdefghijklmnopqrstuvwxyz234567'[Number.parseInt(five.padEnd(5, '0'), 2)]).join('')}`;
}

/** Whether a container run was terminated gracefully and could clean up. This is assumed if its Pod is gone. */
export function wasStoppedGracefully(host: HostState, id: string | undefined): boolean {
  if (host.awayUntil !== undefined) return false;
  for (const { run } of listHostPrograms(host)) if (run?.id === id) return run?.exit?.code === 0;
  return true;
}

const addressOf = (host: HostState): string =>
  commandLineFor('kube-apiserver', [host]).text('advertise-address') ?? host.facts.address;

/**
 * Writes the master lease and the identity Lease. The previous run's Lease is deleted first, because its holder no
 * longer exists.
 */
function registerApiServer(host: HostState, run: string | undefined, { etcd, client, now }: RegistrationContext): void {
  const ip = addressOf(host);
  host.apiServer = { ip, ...(run === undefined ? {} : { run }) };
  etcd.put(`${masterLeasePrefix}${ip}`, {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: { name: '' },
    subsets: [{ addresses: [{ ip }] }],
  });

  // In the `plain` profile, the API server has no container and APIServerIdentity is off, so it needs no Lease.
  if (run === undefined) return;
  const name = apiServerIdentityName(host.name);
  if (client.find(leasesResource, name, namespace)) client.delete(leasesResource, name, namespace);

  const labels = { 'apiserver.kubernetes.io/identity': 'kube-apiserver', 'kubernetes.io/hostname': host.name };
  const spec = {
    holderIdentity: `${name}_${seededUuid('apiserver', run)}`,
    leaseDurationSeconds: 3600,
    renewTime: formatMicroTime(now),
  };
  client.create(leasesResource, {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { name, namespace, labels },
    spec,
  });
}

/** A graceful shutdown deletes the master lease and the identity Lease. Otherwise they are left to expire. */
function unregisterApiServer(
  host: HostState,
  { ip, run }: NonNullable<HostState['apiServer']>,
  { etcd, client, now }: RegistrationContext,
): void {
  const isGraceful = wasStoppedGracefully(host, run);
  const key = etcd.get(`${masterLeasePrefix}${ip}`);
  if (key && isGraceful) etcd.delete(key.key);
  else if (key) etcd.put(key.key, key.value, etcd.grant(masterLeaseTtlSeconds, now));
  const lease =
    run === undefined ? undefined : client.find(leasesResource, apiServerIdentityName(host.name), namespace);
  if (lease && isGraceful) client.delete(leasesResource, lease.metadata.name, namespace);
  else if (lease)
    client.replace(leasesResource, {
      ...lease,
      spec: {
        ...lease.spec,
        renewTime: formatMicroTime(lastRenewalTime(lease.spec, identityRenewIntervalMs, now) ?? now),
      },
    });
}

/**
 * Registers and unregisters API servers that started or stopped since the last call, then has leader election
 * candidates recheck their connection.
 */
export function syncApiServerRegistrations(
  hosts: readonly HostState[],
  server: ApiServer,
  enqueue: EnqueueReconcile,
  contain: (action: () => void) => void,
): void {
  const registry = { etcd: server.etcd, client: createLoopbackClient(server), now: server.options.now() };
  const serving = servingHosts(hosts);
  for (const host of hosts) {
    const known = host.apiServer;
    const argv = serving.includes(host) ? findCommandLine(host, 'kube-apiserver') : undefined;
    const run = argv && findProgramByArgv(host, argv)?.run?.id;
    if (known && argv && known.run === run) continue;
    delete host.apiServer;
    if (known) contain(() => unregisterApiServer(host, known, registry));
    if (argv) contain(() => registerApiServer(host, run, registry));
  }
  for (const key of listCandidateKeys(hosts)) enqueue(leaderElectionProcessName, key);
  enqueue(kubernetesServiceControllerName, kubernetesServiceKey);
}

/** Returns the live API server addresses in etcd, and the time at which the next of them expires. */
export function listMasterLeases({ etcd, options }: ApiServer): LiveApiServers {
  etcd.expire(options.now());
  const keys = etcd.entriesUnder(masterLeasePrefix);
  const ends = etcd.state.leases
    .filter(({ id }) => keys.some(({ lease }) => lease === id))
    .map(({ expiresAt }) => expiresAt);
  return {
    addresses: keys.map(({ value }) => (value as Json).subsets[0].addresses[0].ip),
    ...(ends.length > 0 ? { until: Math.min(...ends) } : {}),
  };
}
