// DNS query logic shared by nslookup, dig and host: sends a query to one DNS server and waits for the response.
import { isIPv4Address } from '#lib/formats/ip.ts';
import type { DnsMessage, DnsQuery } from '#lib/wire/dns.ts';
import type { CommandCall } from '../../machine.ts';
import { networkEnvironmentOf } from '../../networkEnvironment.ts';
import { type DnsQueryFailure, queryDnsServer, readResolverConfig, resolveHostname } from '../../resolver.ts';
import type { ShellProgram } from '../../tasks.ts';

/** BIND's tools try three times. */
const tries = 3;
const queryTimeoutMs = 5_000;

const reasons = { refused: 'connection refused', timeout: 'timed out', unreachable: 'host unreachable' } as const;

/** Formats the error that BIND's tools print when the server does not respond. */
export const formatCommunicationError = ({ address, port }: DnsQueryServer, silence: DnsQueryFailure): string =>
  `;; communications error to ${address}#${port}: ${reasons[silence]}\n`.repeat(tries);

export interface DnsQueryServer {
  /** The server as the user specified it. */
  name: string;
  address: string;
  port: number;
}

/** Resolves the DNS server to query. Returns undefined if its name cannot be resolved. */
export function* resolveDnsServer(
  call: CommandCall,
  given: string | undefined,
  port = 53,
): ShellProgram<DnsQueryServer | undefined> {
  const [defaultServer = ''] = readResolverConfig(call.shell.machine).servers;
  if (given === undefined || isIPv4Address(given))
    return { name: given ?? defaultServer, address: given ?? defaultServer, port };
  const found = yield* resolveHostname(call, given);
  if (typeof found !== 'string') return { name: given, address: found.addresses[0] as string, port };
  call.err.push(`${call.name}: couldn't get address for '${given}': not found\n`);
  return undefined;
}

/**
 * Sends a query and waits for the simulated latency. A timeout is retried, since the server may have started listening
 * in the meantime.
 */
export function* sendDnsQuery(
  call: CommandCall,
  { address, port }: DnsQueryServer,
  query: DnsQuery,
  wait = queryTimeoutMs,
  times = tries,
): ShellProgram<DnsMessage[] | DnsQueryFailure> {
  const network = networkEnvironmentOf(call);
  for (let left = times; ; left--) {
    const messages = queryDnsServer(network.connect(call, { host: address, address, port, protocol: 'UDP' }), query, {
      client: network.address,
    });
    const took =
      messages === 'timeout'
        ? wait
        : typeof messages === 'string'
          ? 0
          : Math.max(...messages.map((message) => message.took ?? 0));
    if (took > 0) yield { for: 'instant', at: call.shell.machine.now() + took };
    if (messages !== 'timeout' || left === 1) return messages;
  }
}

export interface DnsSearchResult {
  /** The fully qualified name that was found, or the name whose failure is reported. */
  name: string;
  messages: DnsMessage[];
}

/** Queries each candidate name until one exists. */
export function* searchDnsNames(
  call: CommandCall,
  server: DnsQueryServer,
  names: readonly string[],
  types: readonly string[],
): ShellProgram<DnsSearchResult | DnsQueryFailure> {
  let last: DnsSearchResult | undefined;
  for (const name of names) {
    const messages = yield* sendDnsQuery(call, server, { name, types });
    if (typeof messages === 'string') return messages;
    if (messages.some(({ status }) => status === 'NOERROR')) return { name, messages };
    // A failure such as SERVFAIL is more informative than a later NXDOMAIN, so keep it.
    if (!last?.messages.some(({ status }) => status !== 'NXDOMAIN')) last = { name, messages };
  }
  return last as DnsSearchResult;
}

export const stripTrailingDot = (name: string): string => name.replace(/(.)\.$/, '$1');
