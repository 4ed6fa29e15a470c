// The forward plugin: sends queries to upstream DNS servers.

import { parseGoDuration } from '#lib/go/duration.ts';
import { getOwn } from '#lib/json.ts';
import { seededInt } from '#lib/sim/index.ts';
import { parseResolvConf, queryDnsServer, toConnectResult } from '#linux/shell/index.ts';
import type { CoreDnsPluginSetup, CoreDnsReply, CoreDnsRequest, ServerBlockContext } from '../plugin.ts';
import type { CorefileTokenReader } from '../tokens.ts';
import { isWithinZone, zonesFrom } from '../zones.ts';

interface Server {
  address: string;
  port: number;
}

const maxUpstreams = 15;
/** The timeout for one upstream and for all upstreams together, in milliseconds. */
const timeoutsMs = { one: 2_000, all: 6_000 };
/** A query in a forwarding loop times out after this many hops. */
const maxHops = 4;

/** Parses an upstream: `10.0.0.1`, `dns://10.0.0.1:5353`, or the path of a file in resolv.conf format. */
function parseUpstreams(to: string, { file }: ServerBlockContext): Server[] {
  const [, scheme = 'dns', place = ''] = /^(?:(\w+):\/\/)?(.*)$/.exec(to) ?? [];
  if (!/^(dns|tls|https)$/.test(scheme))
    throw new Error(`'${scheme}' is not supported as a destination protocol in forward: ${to}`);
  const [, address, port] = /^(\d+(?:\.\d+){3})(?::(\d+))?$/.exec(place) ?? [];
  if (address !== undefined)
    return [{ address, port: Number(port ?? (scheme === 'tls' ? 853 : scheme === 'https' ? 443 : 53)) }];
  const text = file(place);
  if (text === undefined) throw new Error(`not an IP address or file: "${place}"`);
  return parseResolvConf(text).servers.map((each) => ({ address: each, port: 53 }));
}

const properties: Readonly<Record<string, RegExp>> = {
  ...Object.fromEntries(
    ['force_tcp', 'prefer_udp', 'failfast_all_unhealthy_upstreams', 'next_on_nodata'].map((name) => [name, /^$/]),
  ),
  ...Object.fromEntries(
    ['max_fails', 'max_concurrent', 'max_connect_attempts', 'max_idle_conns'].map((name) => [name, /^\d+$/]),
  ),
  ...Object.fromEntries(
    ['tls', 'next', 'failover', 'health_check', 'tls_servername', 'doh_method', 'resolver', 'source_address'].map(
      (name) => [name, /./],
    ),
  ),
};

/** Parses one option in the plugin's block and returns the settings it changes. */
function parseOption(
  reader: CorefileTokenReader,
  site: ServerBlockContext,
): { except?: readonly string[]; policy?: string } {
  const property = reader.word;
  const args = reader.rest();
  if (property === 'except' && args.length > 0) return { except: zonesFrom(args, site) };
  const [value] = args;
  if (property === 'policy' && value !== undefined) {
    if (!/^(random|round_robin|sequential)$/.test(value)) throw reader.error(`unknown policy '${value}'`);
    return { policy: value };
  }
  if (/^(expire|max_age|read_timeout)$/.test(property) && value !== undefined) parseGoDuration(value);
  else if (!Object.hasOwn(properties, property) && !/^(except|policy|expire|max_age|read_timeout)$/.test(property))
    throw reader.error(`unknown property '${property}'`);
  else if (!getOwn(properties, property)?.test(args.join(' ')))
    throw args.length === 0
      ? reader.argumentError()
      : new Error(`strconv.ParseUint: parsing ${JSON.stringify(args[0])}: invalid syntax`);
  return {};
}

/** Formats Go's error for a UDP query that got no response. */
function formatUdpError({ start, name, at }: CoreDnsRequest, { address, port }: Server, isTimeout: boolean): string {
  const from = `${start.ip}:${32_768 + seededInt(28_000, 'socket', name, at)}`;
  return `read udp ${from}->${address}:${port}: ${isTimeout ? 'i/o timeout' : 'read: connection refused'}`;
}

function forwardQuery(request: CoreDnsRequest, servers: readonly Server[]): CoreDnsReply {
  const { start, at, name, type, size, hops, isImagined } = request;
  let took = 0;
  let error = '';
  for (const server of servers) {
    const query = { name, types: [type], ...(size ? { size } : {}) };
    const reached = toConnectResult(
      (hops < maxHops && start.network?.connect(server.address, server.port, at, 'UDP')) || { outcome: 'timeout' },
    );
    const reply = queryDnsServer(reached, query, { client: start.ip, isImagined, hops: hops + 1 });
    const [message] = Array.isArray(reply) ? reply : [];
    if (message && took + (message.took ?? 0) < timeoutsMs.all)
      return took > 0 ? { ...message, took: took + (message.took ?? 0) } : message;
    const isTimeout = reply !== 'refused';
    if (isTimeout) took += timeoutsMs.one;
    error = formatUdpError(request, server, isTimeout);
    if (took >= timeoutsMs.all) break;
  }
  return { status: 'SERVFAIL', answers: [], error, ...(took > 0 ? { took } : {}) };
}

export const forward: CoreDnsPluginSetup = (reader, site) => {
  const all: { from: string; servers: readonly Server[]; except: readonly string[]; policy: string }[] = [];
  while (reader.next()) {
    if (!reader.nextArgument()) throw reader.argumentError();
    const [from = '.'] = zonesFrom([reader.word], site);
    const to = reader.rest();
    if (to.length === 0) throw reader.argumentError();
    const one: { from: string; servers: readonly Server[]; except: readonly string[]; policy: string } = {
      from,
      servers: [],
      except: [],
      policy: 'random',
    };
    while (reader.nextProperty()) Object.assign(one, parseOption(reader, site));
    one.servers = to.flatMap((each) => parseUpstreams(each, site));
    if (one.servers.length > maxUpstreams)
      throw new Error(`more than ${maxUpstreams} TOs configured: ${one.servers.length}`);
    all.push(one);
  }
  return {
    answer(request, next) {
      const { name, at } = request;
      const one = all.find(
        ({ from, except }) =>
          isWithinZone(name, from) && (name === from || !except.some((zone) => isWithinZone(name, zone))),
      );
      if (!one) return next(request);
      const first = one.policy === 'sequential' ? 0 : seededInt(one.servers.length, 'upstream', name, at);
      return forwardQuery(request, [...one.servers.slice(first), ...one.servers.slice(0, first)]);
    },
    upstreams: all.filter(({ from }) => from === '.').flatMap(({ servers }) => servers),
  };
};
