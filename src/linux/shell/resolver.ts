// Name resolution as programs perform it: /etc/hosts first, then the DNS servers and search domains in
// /etc/resolv.conf.
import { isIPv4Address } from '#lib/formats/ip.ts';
import type { DnsMessage, DnsQuery } from '#lib/wire/dns.ts';
import type { WebRequest } from '#lib/wire/index.ts';
import { parseHostsFile } from '../host/hostsFile.ts';
import { parseResolvConf, type ResolverConfig } from '../host/resolvConf.ts';
import { type CommandCall, type ShellMachine, tryReadFile } from './machine.ts';
import { networkEnvironmentOf } from './networkEnvironment.ts';
import type { AddressLookup, ConnectResult } from './networkTypes.ts';
import type { ShellProgram } from './tasks.ts';

export const readResolverConfig = (machine: ShellMachine): ResolverConfig =>
  parseResolvConf(tryReadFile(machine.files, '/etc/resolv.conf'));

/** The fully qualified names to query for a name, in the order in which the C library tries them. */
export function listSearchNames(name: string, { search, ndots }: ResolverConfig): string[] {
  if (name.endsWith('.')) return [name];
  const searched = search.map((domain) => `${name}.${domain.replace(/\.$/, '')}.`);
  return name.split('.').length - 1 >= ndots ? [`${name}.`, ...searched] : [...searched, `${name}.`];
}

/** `203.0.113.7` → `7.113.0.203.in-addr.arpa.` */
export const reverseLookupName = (ip: string): string => `${ip.split('.').reverse().join('.')}.in-addr.arpa.`;

export type DnsQueryFailure = Exclude<ConnectResult['outcome'], 'open'>;

interface DnsQueryOptions {
  /** The client's IP address. */
  client: string;
  isImagined?: boolean;
  /** The number of servers that have forwarded the query. */
  hops?: number;
}

/** In milliseconds. The C library makes two attempts of five seconds each. */
export const dnsTimeouts = { once: 5_000, whole: 10_000 };

/** Queries a DNS server. Returns one response per record type, or the reason why there is none. */
export function queryDnsServer(
  reached: ConnectResult,
  query: DnsQuery,
  { client, isImagined = false, hops = 0 }: DnsQueryOptions,
): DnsMessage[] | DnsQueryFailure {
  const headers: Record<string, string> = hops > 0 ? { hops: String(hops) } : {};
  const request: WebRequest = {
    method: 'dns',
    path: '',
    headers,
    body: JSON.stringify(query),
    tls: false,
    client,
    ...(isImagined ? { isImagined } : {}),
  };
  if (reached.outcome !== 'open') {
    const answer = reached.oneWayListener?.converse?.(request);
    reached.flow?.exchanges.push({ request, ...(answer ? { answer } : {}) });
    return reached.outcome;
  }

  if (!reached.converse) return 'refused';
  const answer = reached.converse(request);

  // Programs simulated by older versions recorded no response for a nonexistent name.
  if (!answer) return query.types.map(() => ({ status: 'NXDOMAIN', answers: [] }));
  if (answer.status === 0) return 'refused';

  const messages = answer.status === 200 ? (JSON.parse(answer.body) as DnsMessage[]) : [];
  return messages.length === 0 || messages.some(({ took = 0 }) => took >= dnsTimeouts.once) ? 'timeout' : messages;
}

/** Queries the servers in order until one responds. */
export function queryDnsServers(
  servers: readonly ConnectResult[],
  query: DnsQuery,
  options: DnsQueryOptions,
): DnsMessage[] | DnsQueryFailure {
  let waited = 0;
  let failure: DnsQueryFailure = 'refused';
  for (const server of servers) {
    const messages = queryDnsServer(server, query, options);
    if (typeof messages !== 'string')
      return waited > 0 ? messages.map((message) => ({ ...message, took: waited + (message.took ?? 0) })) : messages;
    if (messages === 'timeout') waited += dnsTimeouts.once;
    if (server.outcome === 'timeout' && server.flow) server.flow.tried = dnsTimeouts.whole;
    failure = failure === 'timeout' ? failure : messages;
  }
  return failure;
}

export interface ResolvedHost {
  /** The canonical name, after following aliases. */
  name: string;
  addresses: string[];
}

/** Only `notFound` (NXDOMAIN) says that the name does not exist. `serverFailure` is SERVFAIL. */
export type LookupFailure = 'notFound' | 'serverFailure' | DnsQueryFailure;

/** The result of querying all candidate names, and the time that the servers took. */
export interface NameResolutionResult {
  host?: ResolvedHost;
  took: number;
  failure?: LookupFailure;
}

const bare = (name: string): string => name.replace(/\.$/, '');

function extractHost(messages: readonly DnsMessage[], queriedName: string): ResolvedHost | undefined {
  const records = messages.flatMap(({ answers }) => answers);
  const addresses = records.filter(({ type }) => type === 'A' || type === 'AAAA');
  return addresses.length > 0
    ? { name: bare(addresses[0]?.name ?? queriedName), addresses: addresses.map(({ data }) => data) }
    : undefined;
}

/** Queries the candidate names in order until one resolves. `sendQuery` performs a single query. */
export function resolveSearchNames(
  names: readonly string[],
  sendQuery: (name: string) => DnsMessage[] | DnsQueryFailure,
): NameResolutionResult {
  let took = 0;
  let failure: LookupFailure = 'notFound';
  for (const name of names) {
    const messages = sendQuery(name);
    if (typeof messages === 'string')
      return { took: messages === 'timeout' ? dnsTimeouts.whole : 0, failure: messages };
    took += Math.max(...messages.map((message) => message.took ?? 0));
    const host = extractHost(messages, name);
    if (host) return { host, took };
    if (messages.some(({ status }) => status === 'SERVFAIL')) failure = 'serverFailure';
  }
  return { took, failure };
}

/** Looks up a name in the contents of a hosts file. */
export function inHosts(text: string | undefined, name: string): ResolvedHost | undefined {
  const addresses = parseHostsFile(text ?? '')
    .filter((line) => isIPv4Address(line.address) && line.names.includes(name))
    .map(({ address }) => address);
  return addresses.length > 0 ? { name, addresses } : undefined;
}

/** Resolves a name like getaddrinfo. The clock advances while waiting for the servers, by at most `timeoutMs`. */
export function* resolveHostname(
  call: CommandCall,
  name: string,
  timeoutMs = Number.POSITIVE_INFINITY,
): ShellProgram<ResolvedHost | 'unknown' | 'silent'> {
  const { machine } = call.shell;
  if (isIPv4Address(name)) return { name, addresses: [name] };

  const known = inHosts(tryReadFile(machine.files, '/etc/hosts'), name);
  if (known) return known;

  const network = networkEnvironmentOf(call);
  const resolver = readResolverConfig(machine);
  const connections = resolver.servers.map((server) =>
    network.connect(call, { host: server, address: server, port: 53, protocol: 'UDP' }),
  );
  const { host, took, failure } = resolveSearchNames(listSearchNames(name, resolver), (each) =>
    queryDnsServers(connections, { name: each, types: ['A', 'AAAA'] }, { client: network.address }),
  );
  if (took > 0) yield { for: 'instant', at: machine.now() + Math.min(took, timeoutMs) };
  if (took > timeoutMs) return 'silent';

  return host ?? (failure === 'notFound' ? 'unknown' : 'silent');
}

/** Like `resolveHostname`, for a program that uses only the first address. */
export function* lookUpAddress(call: CommandCall, name: string, timeoutMs?: number): ShellProgram<AddressLookup> {
  const found = yield* resolveHostname(call, name, timeoutMs);
  return typeof found === 'string' ? { isTemporary: found === 'silent' } : { address: found.addresses[0] };
}

/** Returns the error of Go's resolver. `source` is the client's address and port. */
export function formatGoLookupError(name: string, failure: LookupFailure, server: string, source: string): string {
  const exchange = `read udp ${source}->${server}:53`;
  const reason = {
    notFound: 'no such host',
    serverFailure: 'server misbehaving',
    refused: `${exchange}: read: connection refused`,
    unreachable: `${exchange}: read: no route to host`,
    timeout: `${exchange}: i/o timeout`,
  }[failure];
  return `lookup ${name} on ${server}:53: ${reason}`;
}
