// Connects programs in containers to the API server.
import { ApiClient, type Client, type Transport } from '#kubernetes/client/index.ts';
import { resolveInGo } from '../../nameResolution.ts';
import type { ContainerWorld } from '../../shell/world.ts';
import { createNetworkTransport } from './transport.ts';

/** The parts of the container's context that a client needs. Both shell commands and servers can provide them. */
type ContainerClientContext = Pick<ContainerWorld, 'start' | 'clock' | 'textOf' | 'network'>;

/** Resolves a hostname using the container's files and DNS servers. */
export const resolveFromContainer = (world: ContainerClientContext, name: string): ReturnType<typeof resolveInGo> =>
  resolveInGo({ ...world.start, file: (path) => world.textOf(path) }, name, world.clock);

export function connectFromContainer(world: ContainerClientContext, server: string): Transport | undefined {
  const [, host = '', port = '443'] = /^https?:\/\/([^/:]+)(?::(\d+))?/.exec(server) ?? [];
  const found = resolveFromContainer(world, host);
  const address = 'ip' in found && found.ip;
  const connect = () =>
    (address && world.network()?.connect(address, Number(port), world.clock)) || { outcome: 'refused' as const };
  return connect().outcome === 'open' ? createNetworkTransport(`${host}:${port}`, world.start.ip, connect) : undefined;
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
  const transport = connectFromContainer(world, `https://${host}:${port}`);
  return transport && new ApiClient(transport, { kind: 'token', token }, userAgent);
}
