// Synchronous name resolution for servers in containers, without a shell.

import { isIPv4Address } from '#lib/formats/ip.ts';
import { type Instant, seededInt } from '#lib/sim/index.ts';
import {
  formatGoLookupError,
  inHosts,
  type LookupFailure,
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

interface NameLookup {
  address?: string | undefined;
  /** Set if there is no address. */
  failure?: LookupFailure | undefined;
}

/** Resolves a fully qualified name, using the DNS servers of /etc/resolv.conf by default. */
export function resolveFqdn(
  start: ResolverContext,
  name: string,
  at: Instant,
  servers = parseResolvConf(start.file('/etc/resolv.conf')).servers,
): NameLookup {
  const { network, ip } = start;
  const connections = network ? servers.map((server) => toConnectResult(network.connect(server, 53, at, 'UDP'))) : [];
  const { host, failure } = resolveSearchNames([name.replace(/\.?$/, '.')], (each) =>
    queryDnsServers(connections, { name: each, types: ['A', 'AAAA'] }, { client: ip }),
  );
  return { address: host?.addresses[0], failure };
}

function resolveWithSearchList(
  start: ResolverContext,
  name: string,
  resolveCandidate: (candidate: string) => NameLookup,
): NameLookup {
  if (isIPv4Address(name)) return { address: name };
  const known =
    inHosts(start.file('/etc/hosts'), name)?.addresses[0] ?? (name === 'localhost' ? '127.0.0.1' : undefined);
  if (known !== undefined) return { address: known };

  let failure: LookupFailure | undefined;
  for (const candidate of listSearchNames(name, parseResolvConf(start.file('/etc/resolv.conf')))) {
    const found = resolveCandidate(candidate);
    if (found.address !== undefined) return found;
    if (found.failure !== 'notFound') failure ??= found.failure;
  }
  return { failure: failure ?? 'notFound' };
}

/** Resolves a hostname like the C library: /etc/hosts first, then DNS with the search domains. */
export const resolveContainerHostname = (start: ResolverContext, name: string, at: Instant): string | undefined =>
  resolveWithSearchList(start, name, (each) => resolveFqdn(start, each, at)).address;

/** Like `resolveContainerHostname`, with the error that a program written in Go prints. */
export function resolveInGo(start: ResolverContext, name: string, at: Instant): { ip: string } | { error: string } {
  const { address, failure = 'notFound' } = resolveWithSearchList(start, name, (each) => resolveFqdn(start, each, at));
  if (address !== undefined) return { ip: address };

  const server = parseResolvConf(start.file('/etc/resolv.conf')).servers.at(-1) ?? '';
  const source = `${start.ip}:${32_768 + seededInt(28_232, 'port', start.ip, at)}`;
  return { error: formatGoLookupError(name, failure, server, source) };
}

/** Returns the address that a hostname had when the server started. It is not resolved again. */
export const resolveAtStartup = (start: ResolverContext, name: string): string | undefined =>
  resolveWithSearchList(start, name, (each) => ({ address: start.file(dnsPathPrefix + each.slice(0, -1)) })).address;
