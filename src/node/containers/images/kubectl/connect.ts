// Connects programs in containers to the API server.

import { createHttpTransport } from '#kubernetes/client/http.ts';
import { ApiClient, type Client, type Transport } from '#kubernetes/client/index.ts';
import { RequestTimeoutError } from '#kubernetes/client/requestTimeout.ts';
import { dialErrorMessages } from '#lib/wire/index.ts';
import { resolveInGo } from '../../nameResolution.ts';
import type { ContainerWorld } from '../../shell/world.ts';
import { createNetworkTransport } from './transport.ts';

/** The parts of the container's context that a client needs. Both shell commands and servers can provide them. */
type ContainerClientContext = Pick<ContainerWorld, 'start' | 'clock' | 'textOf' | 'network'>;

/** Resolves a hostname using the container's files and DNS servers. */
export const resolveFromContainer = (world: ContainerClientContext, name: string): ReturnType<typeof resolveInGo> =>
  resolveInGo({ ...world.start, file: (path) => world.textOf(path) }, name, world.clock);

/** How long each failure takes, in milliseconds: client-go's dial timeout, and the kernel's ARP probes. */
const dialDurations = { timeout: 30_000, unreachable: 3_000 };

function dialServer(world: ContainerClientContext, server: string): { transport: Transport } | { error?: Error } {
  const [, host = '', port = '443'] = /^https?:\/\/([^/:]+)(?::(\d+))?/.exec(server) ?? [];
  const found = resolveFromContainer(world, host);
  const address = 'ip' in found && found.ip;
  const connect = () =>
    (address && world.network()?.connect(address, Number(port), world.clock)) || { outcome: 'refused' as const };
  const { outcome } = connect();
  if (outcome === 'open') return { transport: createNetworkTransport(`${host}:${port}`, world.start.ip, connect) };
  if (outcome === 'refused') return {};

  const reason = `dial tcp ${address}:${port}: ${dialErrorMessages[outcome]}`;
  return { error: new RequestTimeoutError(dialDurations[outcome], reason, true) };
}

/** Returns undefined if the connection is refused. If its packets are lost, each request fails after a wait. */
export function connectFromContainer(world: ContainerClientContext, server: string): Transport | undefined {
  const dialed = dialServer(world, server);
  if ('transport' in dialed) return dialed.transport;

  const { error } = dialed;
  return (
    error &&
    createHttpTransport(() => {
      throw error;
    })
  );
}

/**
 * Creates an in-cluster client with the Pod's ServiceAccount token, like client-go. Returns undefined outside a cluster
 * or if the API server is unreachable.
 */
export function createInClusterClient(
  world: ContainerClientContext,
  env: Readonly<Record<string, string>>,
  userAgent: string,
): Client | undefined {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = env;
  const token = world.textOf('/var/run/secrets/kubernetes.io/serviceaccount/token');
  if (!host || !token) return undefined;
  const dialed = dialServer(world, `https://${host}:${port}`);
  return 'transport' in dialed ? new ApiClient(dialed.transport, { kind: 'token', token }, userAgent) : undefined;
}
