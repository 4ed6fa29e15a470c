// Records the user's last request as a list of hops: its DNS lookup, its connection, and the connections that a proxy
// makes for it. The hops are saved, so that they remain true after the cluster has changed.

import type { ConnectionDecision, ConnectionTracer } from '#kubernetes/network/decision.ts';
import { isIPv4Address, isLoopbackAddress } from '#lib/formats/ip.ts';
import type { DnsMessage, DnsQuery } from '#lib/wire/dns.ts';
import type { AbortCause, Connection, WebRequest, WebResponse } from '#lib/wire/index.ts';
import type { HostState } from '#linux/host/index.ts';
import { type Hop, listHops } from './hops.ts';

export interface RequestTrace {
  /** Differs between two requests that follow each other. */
  serial: number;
  hops: readonly Hop[];
}

/** A lookup that has succeeded. `at` is when the client got the response. */
interface Lookup {
  client: string;
  at: number;
  name: string;
  addresses: readonly string[];
  hop: Hop;
}

/** A connection uses the result of a lookup if it follows within this many milliseconds. */
const lookupLifetime = 50;

const findFailure = (hops: readonly Hop[]): Hop | undefined => hops.find(({ failure }) => failure);

/** `upstream` has the hops of the server's own connection for this request, without its client. */
function addResponse(
  hops: readonly Hop[],
  { path, headers }: WebRequest,
  { status, routing: { service, refusal } = {} }: WebResponse,
  upstream: readonly Hop[] | undefined,
): Hop[] {
  const server = hops.at(-1);
  if (!server) return [];

  const params = { status, url: `${headers.Host ?? ''}${path}`, ...service };
  const failure = status >= 400 || status === 0 ? 'error' : undefined;
  if (refusal && service && (service.problem || refusal !== 'badBackend')) {
    const event = service.problem ?? (refusal === 'noBackend' ? 'emptyBackend' : refusal);
    return [
      ...hops.with(-1, { ...server, event: 'matched', params }),
      { kind: 'service', name: service.name, host: server.host, event, params, failure },
    ];
  }

  if (refusal || !upstream || (!failure && findFailure(upstream))) {
    const event = refusal ?? (status === 0 ? 'noResponse' : 'responded');
    return hops.with(-1, { ...server, event, params, failure });
  }

  const isOwnError = status >= 500 && upstream.at(-1)?.params?.status !== status;
  const event = isOwnError ? 'proxyError' : service ? 'matched' : 'proxied';
  const whole = [...hops.with(-1, { ...server, event, params }), ...upstream];
  const backend = upstream.at(-1);
  if (!failure || !backend || findFailure(upstream)) return whole;

  return backend.event === 'accepted'
    ? whole.with(-1, { ...backend, event: 'noResponse', failure })
    : hops.with(-1, { ...server, event: 'responded', params, failure });
}

/** Ends the request at its server, which has accepted the connection. */
function addAbort(hops: readonly Hop[], { reason, ...params }: AbortCause): Hop[] {
  const server = hops.at(-1);
  const failure = reason === 'late' ? 'timeout' : 'error';
  return server ? hops.with(-1, { ...server, event: reason, params, failure }) : [];
}

export class RequestTracer implements ConnectionTracer {
  /** The servers that are handling a traced request, innermost last. */
  private readonly serving: { ip: string; upstream?: readonly Hop[] }[] = [];
  private lookup: Lookup | undefined;
  private lastEcho: ConnectionDecision['flow']['echo'];

  constructor(
    private readonly state: { lastRequest?: RequestTrace },
    private readonly listHosts: () => readonly HostState[],
  ) {}

  isServing(ip: string): boolean {
    return this.serving.at(-1)?.ip === ip;
  }

  trace(decision: ConnectionDecision, connection: Connection): Connection {
    const { client, destination, server = destination, protocol, at, echo } = decision.flow;
    const outer = this.isServing(client) ? this.serving.at(-1) : undefined;
    if (outer && protocol !== 'TCP') return connection;

    // Only the first packet of a ping follows a lookup.
    const isRepeat = echo && this.lastEcho?.id === echo.id && echo.sequence > this.lastEcho.sequence;
    this.lastEcho = echo;
    if (isRepeat) return connection;

    let hops = listHops(this.listHosts(), decision);
    if (protocol === 'UDP' && destination.port === 53) return this.traceLookup(decision, hops, connection);

    const lookup = this.findLookup(client, at);
    if (lookup?.addresses.includes(destination.ip)) hops = hops.toSpliced(1, 0, lookup.hop);
    if (!outer) this.lookup = undefined;

    const save = (all: readonly Hop[]): void => {
      if (outer) outer.upstream = all.slice(1);
      else this.save(all);
    };
    save(hops);
    if (connection.outcome !== 'open') return connection;

    const listener = { ...connection.listener, abort: (cause: AbortCause) => save(addAbort(hops, cause)) };
    const handle = listener.respond?.bind(listener);
    if (!handle) return { ...connection, listener };

    const respond = (request: WebRequest): WebResponse => {
      if (request.isImagined) return handle(request);
      const own: (typeof this.serving)[number] = { ip: server.ip };
      this.serving.push(own);
      try {
        const response = handle(request);
        save(addResponse(hops, request, response, own.upstream));
        // A server that relays this response has not made the routing decision.
        const { routing: _routing, ...relayed } = response;
        return relayed;
      } finally {
        this.serving.pop();
      }
    };
    return { ...connection, listener: { ...listener, respond } };
  }

  private save(hops: readonly Hop[]): void {
    this.state.lastRequest = { serial: (this.state.lastRequest?.serial ?? 0) + 1, hops };
  }

  private findLookup(client: string, at: number): Lookup | undefined {
    const { lookup } = this;
    return lookup?.client === client && at - lookup.at <= lookupLifetime ? lookup : undefined;
  }

  /** The whole connection to the DNS server becomes one hop. */
  private traceLookup({ flow, service }: ConnectionDecision, hops: readonly Hop[], connection: Connection): Connection {
    const [client] = hops;
    if (!client) return connection;

    const dns = { kind: 'dns', host: client.host } as const;
    const fail = (hop: Hop): void => this.save([client, hop, { kind: 'address', event: 'unreached' }]);
    const failed = findFailure(hops);
    if (failed)
      fail({
        ...dns,
        event: failed.event,
        failure: failed.failure,
        ...(failed.params && { params: failed.params }),
        cause: { kind: failed.kind, name: failed.name },
      });

    if (connection.outcome !== 'open' || !connection.listener.converse) return connection;
    const handle = connection.listener.converse.bind(connection.listener);
    const noName = service
      ? 'noName'
      : client.kind === 'host' && isLoopbackAddress(flow.destination.ip)
        ? 'noNameOnHost'
        : 'noNameAt';
    let shortest: string | undefined;
    const converse = (request: WebRequest): WebResponse => {
      const response = handle(request);
      if (request.method !== 'dns' || request.isImagined) return response;

      const name = (JSON.parse(request.body ?? '{}') as DnsQuery).name.replace(/\.$/, '');
      const messages: DnsMessage[] = response.status === 200 ? JSON.parse(response.body) : [];
      const records = messages.flatMap(({ answers }) => answers).map(({ data }) => data);

      // A resolver tries a name with each search domain, and nslookup continues after it has found one.
      const isFound = this.findLookup(flow.client, flow.at)?.name.split('.')[0] === name.split('.')[0];
      if (name.endsWith('.arpa') || (isFound && records.length === 0)) return response;

      if (shortest === undefined || name.length < shortest.length) shortest = name;
      const [address = records[0]] = records.filter(isIPv4Address);
      if (address === undefined) {
        const { status } = messages[0] ?? {};
        const event = status === undefined ? 'timeout' : /^(NXDOMAIN|NOERROR)$/.test(status) ? noName : 'dnsError';
        fail({
          ...dns,
          event,
          params: { name: shortest, status: status ?? '', server: flow.destination.ip },
          failure: 'error',
        });
        return response;
      }

      const hop = { ...dns, event: 'resolved', params: { name: name.replace(/\.svc\..*/, ''), address } };
      const at = flow.at + Math.max(...messages.map(({ took = 0 }) => took));
      this.lookup = { client: flow.client, at, name, addresses: records, hop };
      this.save([client, hop]);
      return response;
    };
    return { ...connection, listener: { converse } };
  }
}
