// Resolves an API server URL to a Transport.
import type { Transport } from '#kubernetes/client/index.ts';
import { findCommandLine, getHaproxyBackends } from '#linux/host/index.ts';
import type { Cluster } from './index.ts';
import { servingHosts } from './profiles/etcdConnection.ts';

/**
 * The maximum number of load balancers in a connection, which stops one that forwards to itself from looping forever.
 */
const maxLoadBalancerHops = 3;

/**
 * Returns the transport to the API server at `https://host:port`, directly or through a load balancer. Returns
 * undefined if none is listening.
 */
export function connectToApiServer(cluster: Cluster, origin: string, hops = 0): Transport | undefined {
  if (!URL.canParse(origin) || hops > maxLoadBalancerHops) return undefined;
  const { protocol, hostname, port } = new URL(origin);
  if (protocol !== 'https:') return undefined;

  const at = Number(port || 443);
  const matchingHosts = cluster.state.hosts.filter(({ name, facts }) =>
    [name, facts.address, 'localhost', '127.0.0.1', 'kubernetes'].includes(hostname),
  );
  const host = at === cluster.port ? matchingHosts.find((each) => findCommandLine(each, 'kube-apiserver')) : undefined;
  if (host) return cluster.listenerOn(host);

  const backends = matchingHosts.flatMap((each) => getHaproxyBackends(each, at) ?? []);
  // The load balancer's health check prefers API servers that can reach etcd.
  const serving =
    backends.length > 0 ? servingHosts(cluster.state.hosts).flatMap(({ name, facts }) => [name, facts.address]) : [];
  const healthy = backends.filter((server) => serving.includes(server.replace(/:\d+$/, '')));
  for (const server of [...healthy, ...backends]) {
    const found = connectToApiServer(cluster, `https://${server}`, hops + 1);
    if (found) return found;
  }

  return undefined;
}
