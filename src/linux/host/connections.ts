// Derives the established TCP connections on the host network from the servers that each program is configured to use,
// provided that they are listening.
import { isLoopbackAddress } from '#lib/formats/ip.ts';
import { type Instant, seededInt } from '#lib/sim/index.ts';
import { readFile } from './files.ts';
import { parseProgramFlags } from './flags.ts';
import { parseHostsFile } from './hostsFile.ts';
import { type HostProcess, processesOf } from './processes.ts';
import type { ListeningSocket } from './sockets.ts';
import type { HostState } from './state.ts';

export interface ConnectedSocket extends ListeningSocket {
  pid: number;
  peer: { address: string; port: number };
}

const urls = (text: string | undefined): string[] => (text ?? '').split(',').filter(Boolean);

/** The server URL in a kubeconfig. Control plane components see the file at the same path as the host does. */
const serverIn = (host: HostState, path: string | undefined): string[] =>
  /^\s*server: *(\S+)/m.exec(path === undefined ? '' : (readFile(host, path) ?? ''))?.slice(1) ?? [];

const kubeconfigOf = (host: HostState, argv: readonly string[]): string[] =>
  serverIn(host, parseProgramFlags<'kubelet' | 'kube-controller-manager' | 'kube-scheduler'>(argv).get('kubeconfig'));

/** The server URLs that a program keeps a connection to, keyed by process name. */
const servers: Readonly<Record<string, (host: HostState, argv: readonly string[]) => string[]>> = {
  'kube-apiserver': (_, argv) => urls(parseProgramFlags<'kube-apiserver'>(argv).get('etcd-servers')),
  'kube-controller': kubeconfigOf,
  // kubeadm configures kube-proxy with the same server as the kubelet.
  'kube-proxy': (host) => kubeconfigOf(host, host.processes.kubelet ?? []),
  'kube-scheduler': kubeconfigOf,
  kubelet: kubeconfigOf,
};

/** The process listening on the address and port, or undefined if there is none. */
function listenerAt(
  host: HostState,
  address: string,
  port: number,
  now: Instant,
): { process: HostProcess; socket: ListeningSocket } | undefined {
  for (const process of processesOf(host, now)) {
    const socket = process.sockets.find(
      (each) => each.protocol === 'tcp' && each.port === port && ['*', '0.0.0.0', address].includes(each.address),
    );
    if (socket) return { process, socket };
  }
  return undefined;
}

const firstPort = 32_768;
const ports = 28_000;

/** Yields both ends of each connection opened by the host's processes. */
function* outgoingConnections(
  host: HostState,
  hosts: readonly HostState[],
  now: Instant,
): Generator<{ host: HostState; end: ConnectedSocket }> {
  for (const { comm, argv, pid, sockets } of processesOf(host, now)) {
    for (const [i, url] of (servers[comm]?.(host, argv) ?? []).entries()) {
      const [, name = '', port = '443'] = /^https?:\/\/([^:/]+)(?::(\d+))?/.exec(url) ?? [];
      const address =
        parseHostsFile(readFile(host, '/etc/hosts') ?? '').find(({ names }) => names.includes(name))?.address ?? name;
      const isLoopback = isLoopbackAddress(address);
      const serverHost = isLoopback ? host : hosts.find(({ facts }) => facts.address === address);
      const found = serverHost && listenerAt(serverHost, address, Number(port), now);
      if (!found) continue;
      const own = {
        address: isLoopback ? address : host.facts.address,
        port: firstPort + seededInt(ports, host.name, 'connection', pid, i),
      };
      yield {
        host,
        end: { protocol: 'tcp', ...own, fd: 10 + sockets.length + i, pid, peer: { address, port: Number(port) } },
      };
      // A dual-stack listener shows IPv4 addresses as IPv4-mapped IPv6 addresses.
      const shown = (text: string): string => (found.socket.address === '*' ? `[::ffff:${text}]` : text);
      const peer = { address: shown(own.address), port: own.port };
      yield {
        host: serverHost,
        end: {
          protocol: 'tcp',
          address: shown(address),
          port: Number(port),
          fd: 20 + (own.port % 200),
          pid: found.process.pid,
          peer,
        },
      };
    }
  }
}

export const listConnections = (host: HostState, hosts: readonly HostState[], now: Instant): ConnectedSocket[] =>
  hosts.flatMap((each) =>
    [...outgoingConnections(each, hosts, now)].flatMap((one) => (one.host === host ? [one.end] : [])),
  );
