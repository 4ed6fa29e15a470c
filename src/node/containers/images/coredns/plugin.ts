// The interface of a CoreDNS plugin: it parses its directive once, then answers queries or passes them to the next
// plugin.
import type { Instant } from '#lib/sim/index.ts';
import type { DnsMessage } from '#lib/wire/dns.ts';
import type { ServiceCatalog } from '#lib/wire/index.ts';
import type { ContainerResponse, ContainerStartContext } from '../../program.ts';
import type { CorefileTokenReader } from './tokens.ts';

/** A DNS query passing through the plugin chain. */
export interface CoreDnsRequest {
  /** Fully qualified and lowercase. */
  name: string;
  type: string;
  /** The maximum response size, if the client advertises one. */
  size?: number | undefined;
  client: string;
  at: Instant;
  /** Set for a predicted query, which has no side effects and is not logged. */
  isImagined: boolean;
  /** The number of servers that have forwarded the query. `aliases` counts the CNAMEs followed so far. */
  hops: number;
  aliases: number;
  /** The CoreDNS container's environment, including its network and files. */
  start: ContainerStartContext;
  /** Writes a line to the CoreDNS log. */
  log(text: string): void;
  /** Sends a new query to this server, to resolve a CNAME target or another record type. */
  resolve(name: string, type?: string): DnsMessage;
}

export interface CoreDnsReply extends DnsMessage {
  /** The error that caused this failure response. */
  error?: string;
  /** If set, no response is sent to the client. */
  isDropped?: true;
}

export type CoreDnsHandler = (request: CoreDnsRequest) => CoreDnsReply;

/** An HTTP endpoint that a plugin serves. */
export interface PluginHttpEndpoint {
  port: number;
  path: string;
  answer(start: ContainerStartContext): ContainerResponse;
}

export interface CoreDnsPlugin {
  answer?(request: CoreDnsRequest, next: CoreDnsHandler): CoreDnsReply;
  page?: PluginHttpEndpoint;
  /** If set, CoreDNS starts serving only after it has synced with the API server or the wait has timed out. */
  needsApi?: true;
  /** How long CoreDNS keeps serving after it is signaled to stop, in milliseconds. */
  lameduck?: number;
  /** The interval and jitter for checking the Corefile for changes. */
  reload?: { interval: number; jitter: number };
  /** Returns an error that prevents CoreDNS from running, if any. */
  fault?(start: ContainerStartContext): string | undefined;
  /** The upstream servers for names that are not resolved locally. */
  upstreams?: readonly { address: string; port: number }[];
  /** Returns the client's search domains, for the autopath plugin. */
  searchFor?(request: CoreDnsRequest): readonly string[] | undefined;
  /** If set, CoreDNS exits when it detects a forwarding loop. */
  findsLoops?: true;
}

/** The server block for which a plugin is set up. */
export interface ServerBlockContext {
  /** Fully qualified zone names. */
  zones: readonly string[];
  port: number;
  /** The names of all plugins in the block. */
  plugins: readonly string[];
  /** Returns another plugin in the block. Call it only after all plugins are set up. */
  other(name: string): CoreDnsPlugin | undefined;
  file(path: string): string | undefined;
  /** Logs a nonfatal configuration warning. */
  warn(text: string): void;
}

/** Parses a plugin's directive and creates the plugin. Throws if the directive is invalid. */
export type CoreDnsPluginSetup = (reader: CorefileTokenReader, site: ServerBlockContext) => CoreDnsPlugin;

/**
 * Returns the Services known from the API server, or undefined until CoreDNS has synced with it. While the connection
 * is lost, it does not learn of new Services.
 */
export function serviceCatalogOf({ network, api }: ContainerStartContext): ServiceCatalog | undefined {
  const catalog = api && api.syncedAt === undefined ? undefined : network?.catalogue();
  const lostAt = api?.error?.since;
  if (!catalog || lostAt === undefined) return catalog;
  return {
    ...catalog,
    service: (namespace, name, at) => catalog.service(namespace, name, Math.min(at, lostAt)),
    services: (at) => catalog.services(Math.min(at, lostAt)),
  };
}
