// Builds CoreDNS's runtime configuration from a Corefile: the zones served on each port and their plugin chains.

import { withErrorPrefix } from '#lib/errors.ts';
import { isLoopbackAddress } from '#lib/formats/ip.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { DnsMessage, DnsQuery } from '#lib/wire/dns.ts';
import type { ContainerRequest, ContainerResponse, ContainerStartContext } from '../../program.ts';
import { type CorefileEnvironment, hashCorefile, parseCorefile, type ServerBlock } from './corefile.ts';
import type {
  CoreDnsHandler,
  CoreDnsPlugin,
  CoreDnsReply,
  CoreDnsRequest,
  PluginHttpEndpoint,
  ServerBlockContext,
} from './plugin.ts';
import { coreDnsPlugins } from './plugins/index.ts';
import { CorefileTokenReader } from './tokens.ts';
import { isWithinZone, reverseZones, toFqdn } from './zones.ts';

interface Zone {
  name: string;
  port: number;
  answer: CoreDnsHandler | undefined;
}

export interface CoreDnsConfig {
  zones: readonly Zone[];
  pages: readonly PluginHttpEndpoint[];
  /** Warnings logged while the Corefile is loaded. */
  warnings: readonly string[];
  digest: string;
  lameduck: number;
  needsApi: boolean;
  reload: CoreDnsPlugin['reload'];
  fault(start: ContainerStartContext): string | undefined;
}

const defaultPort = 53;
const maxAliasDepth = 10;

/** Parses a server block key such as `dns://corp.lab:5300`, `10.0.0.0/24` or `.` into zones and ports. */
function parseServerKey(key: string): { name: string; port: number }[] {
  const place = key.replace(/^(dns|tls|https|grpc|quic):\/\//, '');
  if (place.endsWith(':')) throw new Error(`expecting data after last colon: ${JSON.stringify(place)}`);
  const [, zone = '', port] = /^(.*?)(?::(\d+))?$/.exec(place) ?? [];
  return (reverseZones(zone) ?? [toFqdn(zone)]).map((name) => ({ name, port: Number(port ?? defaultPort) }));
}

/** Chains the plugins in order. A query that passes the last plugin fails with SERVFAIL. */
function buildPluginChain(
  all: readonly (readonly [name: string, plugin: CoreDnsPlugin])[],
): CoreDnsHandler | undefined {
  const handlers = all.filter(([, { answer }]) => answer);
  if (handlers.length === 0) return undefined;
  const last = handlers.at(-1)?.[0];
  const endOfChain: CoreDnsHandler = () => ({
    status: 'SERVFAIL',
    answers: [],
    error: `plugin/${last}: no next plugin found`,
  });
  return handlers.reduceRight<CoreDnsHandler>(
    (next, [, { answer }]) =>
      (query) =>
        (answer as NonNullable<typeof answer>)(query, next),
    endOfChain,
  );
}

interface Block extends ServerBlock {
  places: readonly { name: string; port: number }[];
  ready: [name: string, plugin: CoreDnsPlugin][];
}

/** Returns the loop plugin's fatal error if the block forwards queries to this same server. */
function detectForwardingLoop({ ready, places }: Block, { ip, at }: ContainerStartContext): string | undefined {
  const [place] = places;
  const hasLoopPlugin = ready.some(([, { findsLoops }]) => findsLoops);
  const comesBack = ready
    .flatMap(([, { upstreams = [] }]) => upstreams)
    .some(({ address, port }) => (isLoopbackAddress(address) || address === ip) && port === place?.port);
  if (!hasLoopPlugin || !comesBack || !place) return undefined;
  const from = `127.0.0.1:${32_768 + (at % 28_000)}`;
  return `[FATAL] plugin/loop: Loop (${from} -> :${place.port}) detected for zone "${place.name}", see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO ${at}.${place.port}${at}.${place.name.replace(/^\.$/, '')}"`;
}

function buildConfig(file: string, blocks: readonly ServerBlock[], environment: CorefileEnvironment): CoreDnsConfig {
  const warnings: string[] = [];
  const all = blocks.map((block): Block => ({ ...block, places: block.keys.flatMap(parseServerKey), ready: [] }));

  // Each plugin is set up for all server blocks before the next plugin.
  for (const [name, setup] of coreDnsPlugins) {
    for (const block of all) {
      const words = block.plugins.get(name);
      if (!words) continue;
      const site: ServerBlockContext = {
        zones: block.places.map((place) => place.name),
        port: block.places[0]?.port ?? defaultPort,
        plugins: coreDnsPlugins.map(([each]) => each).filter((each) => block.plugins.has(each)),
        other: (each) => block.ready.find(([other]) => other === each)?.[1],
        file: environment.file,
        warn: (text) => warnings.push(`[WARNING] ${text}`),
      };
      withErrorPrefix(`plugin/${name}: `, () =>
        block.ready.push([name, setup(new CorefileTokenReader([...words], file), site)]),
      );
    }
  }

  const zones = all.flatMap(({ places, ready }) => {
    const answer = buildPluginChain(ready);
    return places.map((place): Zone => ({ ...place, answer }));
  });
  const duplicate = zones.find(
    ({ name, port }, i) => zones.findIndex((zone) => zone.name === name && zone.port === port) < i,
  );
  if (duplicate) throw new Error(`cannot serve dns://${duplicate.name}:${duplicate.port} - it is already defined`);

  const ready = all.flatMap((block) => block.ready);
  return {
    zones,
    warnings,
    digest: hashCorefile(blocks),
    pages: ready.flatMap(([, { page }]) => page ?? []),
    lameduck: Math.max(0, ...ready.map(([, { lameduck = 0 }]) => lameduck)),
    needsApi: ready.some(([, plugin]) => plugin.needsApi),
    reload: ready.find(([, plugin]) => plugin.reload)?.[1].reload,
    fault(start) {
      const faults = ready.flatMap(([name, plugin]) => {
        const text = plugin.fault?.(start);
        return text === undefined ? [] : [`plugin/${name}: ${text}`];
      });
      return faults[0] ?? all.map((block) => detectForwardingLoop(block, start)).find((text) => text !== undefined);
    },
  };
}

interface CacheEntry {
  configuration: CoreDnsConfig;
  /** The files and environment variables that the configuration depends on, with their values. */
  consulted: ReadonlyMap<string, string | undefined>;
}

const configCache = new Map<string, CacheEntry>();
const maxCacheEntries = 50;

/**
 * Loads a Corefile. The result is cached until the Corefile or a file or variable it references changes. Throws if it
 * is invalid.
 */
export function loadCoreDnsConfig(text: string, file: string, environment: CorefileEnvironment): CoreDnsConfig {
  const key = `${file}\n${text}`;
  const readDependency = (place: string): string | undefined =>
    place.startsWith('$') ? environment.variable(place.slice(1)) : environment.file(place);
  const found = configCache.get(key);
  if (found && [...found.consulted].every(([place, before]) => readDependency(place) === before))
    return found.configuration;

  const consulted = new Map<string, string | undefined>();
  const trackDependency = (place: string): string | undefined => {
    return consulted.getOrInsertComputed(place, () => readDependency(place));
  };
  const trackingEnvironment: CorefileEnvironment = {
    variable: (name) => trackDependency(`$${name}`),
    file: trackDependency,
  };
  const configuration = buildConfig(file, parseCorefile(text, file, trackingEnvironment), trackingEnvironment);
  if (configCache.size >= maxCacheEntries) configCache.clear();
  configCache.set(key, { configuration, consulted });
  return configuration;
}

/** Routes a query to the most specific matching zone. */
function routeQuery(configuration: CoreDnsConfig, port: number, query: CoreDnsRequest): CoreDnsReply {
  const fitting = configuration.zones.filter((zone) => zone.port === port && isWithinZone(query.name, zone.name));
  const zone = fitting.reduce<Zone | undefined>(
    (best, each) => (best && best.name.length >= each.name.length ? best : each),
    undefined,
  );
  return zone?.answer?.(query) ?? { status: 'REFUSED', answers: [] };
}

/** Answers a client's DNS queries and returns the resulting log lines. */
export function handleDnsRequest(
  configuration: CoreDnsConfig,
  start: ContainerStartContext,
  port: number,
  at: Instant,
  { body = '', headers, client, isImagined = false }: ContainerRequest,
): ContainerResponse {
  const { name, types, size } = JSON.parse(body) as DnsQuery;
  const logs: { text: string; stream: 'stdout' }[] = [];
  let isDropped = false;
  const resolveQuery = (question: string, type: string, aliases = 0): DnsMessage => {
    if (aliases > maxAliasDepth) return { status: 'SERVFAIL', answers: [] };
    const query: CoreDnsRequest = {
      name: question.toLowerCase(),
      type,
      size,
      client,
      at,
      isImagined,
      hops: Number(headers.hops ?? 0),
      aliases,
      start,
      log: (text) => logs.push({ text, stream: 'stdout' }),
      resolve: (other, sort = type) => resolveQuery(other, sort, aliases + 1),
    };
    const { error: _, isDropped: isSilent, ...message } = routeQuery(configuration, port, query);
    isDropped ||= isSilent === true;
    return message;
  };
  const messages = types.map((type) => resolveQuery(name, type));
  return { status: 200, body: JSON.stringify(isDropped ? [] : messages), ...(logs.length > 0 ? { logs } : {}) };
}
