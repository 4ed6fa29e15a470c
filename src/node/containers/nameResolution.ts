// Synchronous name resolution for servers in containers, without a shell.

import type { Instant } from '#lib/sim/index.ts';
import {
  inHosts,
  isIPv4Literal,
  listSearchNames,
  parseResolvConf,
  queryDnsServers,
  resolveSearchNames,
  toConnectResult,
} from '#linux/shell/index.ts';
import type { ContainerStartContext } from './program.ts';

/** The inputs of the C library's resolver: /etc/hosts, /etc/resolv.conf and the network. */
type ResolverContext = Pick<ContainerStartContext, 'file' | 'network' | 'ip'>;

/**
 * Prefix that turns a hostname into a pseudo file path, so that a server snapshots its address at startup like a file.
 */
export const dnsPathPrefix = 'dns:';

/** Resolves a fully qualified name, using the DNS servers of /etc/resolv.conf by default. */
export function resolveFqdn(
  start: ResolverContext,
  name: string,
  at: Instant,
  servers = parseResolvConf(start.file('/etc/resolv.conf')).servers,
): string | undefined {
  const { network, ip } = start;
  const connections = network ? servers.map((server) => toConnectResult(network.connect(server, 53, at, 'UDP'))) : [];
  return resolveSearchNames([name.replace(/\.?$/, '.')], (each) =>
    queryDnsServers(connections, { name: each, types: ['A', 'AAAA'] }, { client: ip }),
  ).host?.addresses[0];
}

function resolveWithSearchList(
  start: ResolverContext,
  name: string,
  resolveCandidate: (candidate: string) => string | undefined,
): string | undefined {
  if (isIPv4Literal(name)) return name;
  const known =
    inHosts(start.file('/etc/hosts'), name)?.addresses[0] ?? (name === 'localhost' ? '127.0.0.1' : undefined);
  if (known !== undefined) return known;
  for (const candidate of listSearchNames(name, parseResolvConf(start.file('/etc/resolv.conf')))) {
    const address = resolveCandidate(candidate);
    if (address !== undefined) return address;
  }
  return undefined;
}

/** Resolves a hostname like the C library: /etc/hosts first, then DNS with the search domains. */
export const resolveContainerHostname = (start: ResolverContext, name: string, at: Instant): string | undefined =>
  resolveWithSearchList(start, name, (each) => resolveFqdn(start, each, at));

/** Returns the address that a hostname had when the server started. It is not resolved again. */
export const resolveAtStartup = (start: ResolverContext, name: string): string | undefined =>
  resolveWithSearchList(start, name, (each) => start.file(dnsPathPrefix + each.slice(0, -1)));
