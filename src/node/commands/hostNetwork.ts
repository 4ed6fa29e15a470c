// A host's network environment: its DNS resolver, its connectivity, and the local ports that kubectl listens on.

import { parseRequestBody, parseRequestHeaders } from '#kubernetes/client/httpRequest.ts';
import type { WatchCursor } from '#kubernetes/client/index.ts';
import type { LocalPortService, PortForwardService, ProxyService } from '#kubernetes/client/localPortServices.ts';
import { readWatchChunk } from '#kubernetes/client/watchStream.ts';
import { transmitConnection } from '#kubernetes/network/index.ts';
import { isLoopbackAddress } from '#lib/formats/ip.ts';
import type { ServeWait } from '#lib/sim/index.ts';
import type { IcmpEcho, NetworkFlow } from '#lib/wire/flow.ts';
import type { Connection, NetworkClient, WebRequest, WebResponse } from '#lib/wire/index.ts';
import { type ListeningSocket, linksOf, listNeighbors, processesOf, routesOf } from '#linux/host/index.ts';
import {
  type CommandCall,
  inHosts,
  lookUpAddress,
  type NetworkEnvironment,
  type PingResult,
  serializeHttpRequest,
  toConnectResult,
} from '#linux/shell/index.ts';
import { listenUntilKilled } from './backgroundProcesses.ts';
import type { HostMachine } from './commandEnvironment.ts';
import { createStubResolver, stubResolverAddress } from './network/resolved.ts';
import { startPacketCapture } from './packetCapture.ts';

export const isLocalAddress = (address: string, machine: HostMachine): boolean =>
  isLoopbackAddress(address) || address === machine.host.facts.address;

export const lookUpInHostsFile = ({ files }: HostMachine, name: string): string | undefined =>
  name === 'localhost'
    ? '127.0.0.1'
    : inHosts(files.stat('/etc/hosts') ? files.read('/etc/hosts') : '', name)?.addresses[0];

/**
 * Sends bytes to the Pod and returns its response. Returns an empty string if the Pod is unreachable, which may end the
 * port forwarding.
 */
function exchangeWithPod(wait: ServeWait, port: number, data: string): string {
  const service = wait.service as PortForwardService;
  service.opened(port);
  try {
    return service.exchange(port, data).data;
  } catch (error) {
    wait.isOver = !service.failed(port, error);
    return '';
  }
}

/** Sends an HTTP request through a port forward and parses the response. */
function forwardHttpRequest(wait: ServeWait, port: number, request: WebRequest): WebResponse {
  const data = exchangeWithPod(wait, port, Buffer.from(serializeHttpRequest(request)).toString('latin1'));
  const [head = '', ...rest] = Buffer.from(data, 'latin1').toString('utf8').split('\r\n\r\n');
  const [first = '', ...fields] = head.split('\r\n');
  return {
    status: Number(/^HTTP\/\S+ (\d+)/.exec(first)?.[1] ?? 0),
    headers: Object.fromEntries(
      fields.map((field) => [field.slice(0, field.indexOf(':')), field.slice(field.indexOf(':') + 1).trim()]),
    ),
    body: rest.join('\r\n\r\n'),
  };
}

/** Streams the events of a watch as they arrive. */
function streamWatch(service: ProxyService, watch: WatchCursor): WebResponse {
  let at: WatchCursor | undefined = watch;
  const more = (): string | undefined => {
    if (!at) return undefined;
    const { text, rest } = readWatchChunk(service.transport(), at);
    at = rest;
    return text;
  };
  return { status: 200, body: more() ?? '', headers: { 'Content-Type': 'application/json' }, more };
}

function proxyApiRequest(service: ProxyService, { method, path, headers, body }: WebRequest): WebResponse {
  const [bare = '/', search = ''] = path.split('?');
  const routed = service.route({ method, path: bare, host: headers.Host ?? '' });
  if (!('path' in routed)) return { status: routed.code, body: String(routed.text) };
  const query = Object.fromEntries(new URLSearchParams(search));
  const answer = service.transport().request(
    service.prepare({
      method: method as 'GET',
      path: routed.path,
      query,
      headers: parseRequestHeaders(headers),
      ...(body === undefined ? {} : { body: parseRequestBody(body) }),
    }),
  );
  if (answer.watch) return streamWatch(service, answer.watch);
  return {
    status: answer.code,
    body: typeof answer.body === 'string' ? answer.body : `${JSON.stringify(answer.body, undefined, 2)}\n`,
  };
}

/** Returns the handler of a `kubectl port-forward` or `kubectl proxy` that listens on a port of this host. */
function findKubectlListener(
  { shell }: CommandCall,
  host: string,
  port: number,
): ((request: WebRequest) => WebResponse) | undefined {
  const wait = shell.tasks.serving.find(
    (one) => one.host === host && (one.service as LocalPortService).ports().includes(port),
  );
  const service = wait?.service as LocalPortService | undefined;
  if (wait && service?.kind === 'forward') return (request) => forwardHttpRequest(wait, port, request);
  return service?.kind === 'proxy' ? (request) => proxyApiRequest(service, request) : undefined;
}

/** Returns the host's client for the cluster network. */
const networkClientOf = (machine: HostMachine): NetworkClient =>
  machine.environment
    .network()
    .from(undefined, machine.host.facts.address, machine.isNode() ? machine.host.name : undefined);

/** The client for the commands that run on the host. */
function tracedClientOf(machine: HostMachine): NetworkClient {
  const client = networkClientOf(machine);
  return client.traced ?? client;
}

/** Sends a connection that a host serves without the cluster network. */
function transmitDirectly(
  { environment }: HostMachine,
  flow: Omit<NetworkFlow, 'outcome' | 'exchanges'>,
  found: Connection,
): Connection {
  const network = environment.network();
  const connection = transmitConnection(network.wires(), flow, found);
  return network.tracer?.trace({ flow: { ...flow, outcome: found.outcome } }, connection) ?? connection;
}

/** Whether the destination is the host's systemd-resolved stub, which serves only local clients. */
const isStubResolver = ({ host }: HostMachine, { address, port }: { address: string; port: number }): boolean =>
  address === stubResolverAddress && port === 53 && host.units['systemd-resolved']?.active === 'active';

/** The kubelet's response on its healthz port. */
const respondToHealthz = ({ path }: WebRequest): WebResponse =>
  path === '/healthz' || path.startsWith('/healthz/')
    ? { status: 200, body: 'ok' }
    : { status: 404, body: '404 page not found\n' };

/**
 * Connects to a host process: sshd, the kubelet or a background process of the user. A host that is not a node has no
 * other listeners.
 */
function connectToHostProcess(machine: HostMachine, address: string, port: number): Connection | undefined {
  const targetHost = isLocalAddress(address, machine)
    ? machine.host
    : machine.environment.hosts().find(({ facts }) => facts.address === address);
  if (!targetHost) return undefined;
  const isHere = targetHost === machine.host && isLoopbackAddress(address);
  const listens = ({ address: own, port: at, protocol }: ListeningSocket): boolean =>
    at === port && protocol === 'tcp' && (isHere || !isLoopbackAddress(own));
  // Load balancer connections are left to the cluster network, which knows the backends.
  const found = processesOf(targetHost, machine.now()).find(
    ({ pod, unit = '', sockets }) => pod === undefined && !/^(kube-|haproxy$)/.test(unit) && sockets.some(listens),
  );
  if (found && port !== 10250)
    return {
      outcome: 'open',
      ip: address,
      port,
      listener:
        found.unit === 'kubelet' ? { respond: respondToHealthz, converse: () => ({ status: 0, body: '' }) } : {},
    };
  return machine.isNode(targetHost) ? undefined : { outcome: 'refused' };
}

const hasLinkAddress = (host: HostMachine['host'], address: string): boolean =>
  linksOf(host).some(({ inet }) => inet?.startsWith(`${address}/`));

/**
 * The TTL of a ping reply: each host on the route to a Pod decrements it, and external addresses are many hops away.
 */
function replyTtlFor({ environment, host }: HostMachine, address: string): number {
  if (isLoopbackAddress(address) || environment.hosts().some((each) => hasLinkAddress(each, address))) return 64;
  const home = environment
    .hosts()
    .find(({ pods }) => Object.values(pods).some(({ sandbox }) => sandbox?.ip === address));
  return home === host ? 64 : home ? 63 : 52;
}

/** Handles connections that the hosts serve directly, bypassing the cluster network. */
function connectDirectly(
  call: CommandCall,
  machine: HostMachine,
  to: Parameters<NetworkEnvironment['connect']>[1],
): Connection | undefined {
  const { address: ip, port } = to;
  if (isStubResolver(machine, to))
    return { outcome: 'open', ip, port, listener: { converse: createStubResolver(machine, networkClientOf(machine)) } };
  if (to.protocol === 'UDP') return undefined;
  const respond = isLocalAddress(ip, machine) ? findKubectlListener(call, machine.host.name, port) : undefined;
  return respond ? { outcome: 'open', ip, port, listener: { respond } } : connectToHostProcess(machine, ip, port);
}

/** Pings an address. A host that is down is reported as unreachable. */
function ping(machine: HostMachine, address: string, echo: IcmpEcho | undefined): PingResult {
  const isOwnLink = hasLinkAddress(machine.host, address);
  const targetHost = machine.environment.hosts().find(({ facts }) => facts.address === address);
  if (!isOwnLink && !targetHost)
    return tracedClientOf(machine).respondsToPing(address, machine.now(), echo)
      ? { outcome: 'answer', ttl: replyTtlFor(machine, address) }
      : { outcome: 'silence' };
  const isUp = isOwnLink || targetHost?.awayUntil === undefined;
  const found: Connection = isUp ? { outcome: 'open', ip: address, port: 0, listener: {} } : { outcome: 'unreachable' };
  const { outcome } = transmitDirectly(
    machine,
    { ...describeConnection(machine, address, 0), protocol: 'ICMP', ...(echo ? { echo } : {}) },
    found,
  );
  return outcome === 'open'
    ? { outcome: 'answer', ttl: 64 }
    : { outcome: outcome === 'timeout' ? 'silence' : 'unreachable' };
}

const describeConnection = (
  { host, environment }: HostMachine,
  ip: string,
  port: number,
): Pick<NetworkFlow, 'at' | 'client' | 'destination'> => ({
  at: environment.now(),
  client: host.facts.address,
  destination: { ip, port },
});

const latestConnections = new WeakMap<HostMachine['host'], { at: number; sequence: number }>();

/** Numbers a host's connections within one instant, because a loop of commands on a host takes no simulated time. */
function nextConnectionSequence({ host, environment }: HostMachine): number {
  const at = environment.now();
  const latest = latestConnections.get(host);
  const sequence = latest?.at === at ? latest.sequence + 1 : 0;
  latestConnections.set(host, { at, sequence });
  return sequence;
}

export function createHostNetworkEnvironment(machine: HostMachine): NetworkEnvironment {
  const { environment, host } = machine;
  const { address } = host.facts;
  return {
    address,
    curl: '8.5.0',
    bind: '9.18.39-0ubuntu0.24.04.2-Ubuntu',
    links: () => linksOf(host),
    routes: () => routesOf(host, environment.hosts()),
    neighbors: () => listNeighbors(host, environment.hosts()),
    ping: (to, echo) => ping(machine, to, echo),
    recordRetransmission: (flow) => environment.network().wires()?.record(flow),
    capture: () => startPacketCapture(machine),
    listen: listenUntilKilled,
    // `::1` also refers to this host.
    lookUp: (call, name, longest) => lookUpAddress(call, name === '[::1]' ? 'localhost' : name, longest),
    connect(call, to) {
      const { address: ip, port, protocol = 'TCP' } = to;
      const found = connectDirectly(call, machine, to);
      return toConnectResult(
        found
          ? transmitDirectly(machine, { ...describeConnection(machine, ip, port), protocol }, found)
          : tracedClientOf(machine).connect(ip, port, environment.now(), protocol, nextConnectionSequence(machine)),
      );
    },
  };
}
