// Derives the sockets that programs listen on in the host's network namespace from their flags and configuration files.

import type {
  ConfigurableProgram,
  DeclaredConfig,
  DeclaredFlag,
  FlagReader,
  LeaderElectedFlag,
} from '#lib/settings/index.ts';
import { seededInt } from '#lib/sim/index.ts';
import { readFile } from './files.ts';
import { parseArgvFlags } from './flags.ts';
import { haproxyConfigPath, parseHaproxyPorts } from './haproxy.ts';
import type { HostState } from './state.ts';

export interface ListeningSocket {
  protocol: 'tcp' | 'udp';
  /** `*` means all IPv4 and IPv6 addresses. */
  address: string;
  port: number;
  fd: number;
  /** The listen backlog. Defaults to 4096. */
  backlog?: number;
}

type ListenAddress = Omit<ListeningSocket, 'fd' | 'protocol'> & { protocol?: ListeningSocket['protocol'] };
type ListenRule<Flag extends string = DeclaredFlag<ConfigurableProgram>> = (
  host: HostState,
  flags: FlagReader<Flag>,
) => readonly ListenAddress[];

const loopback = '127.0.0.1';
/** Go listens on both IPv4 and IPv6 when the address is missing, empty or unspecified. */
const normalizeBindAddress = (address: string | undefined): string =>
  address === undefined || address === '' || address === '0.0.0.0' || address === '::' ? '*' : address;

type KubeletField = keyof DeclaredConfig<'kubelet'>;

/** Reads a top-level field of the kubelet's configuration file. */
const readConfigField = (text: string | undefined, field: KubeletField): string | undefined =>
  new RegExp(`^${field}:\\s*"?([^"\\s]+)`, 'm').exec(text ?? '')?.[1];

const kubelet: ListenRule<DeclaredFlag<'kubelet'>> = (host, flags) => {
  const config = host.kubeletConfig;
  const port = (flag: DeclaredFlag<'kubelet'>, field: KubeletField, defaultPort: number): number =>
    Number(flags.get(flag) ?? readConfigField(config, field) ?? defaultPort);
  const address = normalizeBindAddress(flags.get('address') ?? readConfigField(config, 'address'));
  const addresses = [
    {
      address: flags.get('healthz-bind-address') ?? readConfigField(config, 'healthzBindAddress') ?? loopback,
      port: port('healthz-port', 'healthzPort', 10248),
    },
    { address, port: port('port', 'port', 10250) },
    { address, port: port('read-only-port', 'readOnlyPort', 0) },
  ];
  return addresses.filter((place) => place.port > 0);
};

const secure =
  (defaultPort: number): ListenRule<DeclaredFlag<'kube-apiserver'> & LeaderElectedFlag> =>
  (_, flags) => [
    { address: normalizeBindAddress(flags.get('bind-address')), port: Number(flags.get('secure-port') ?? defaultPort) },
  ];

/** Parses a list such as `https://127.0.0.1:2379,https://172.30.1.2:2379`. */
const parseListenUrls = (text: string | undefined): ListenAddress[] =>
  [...(text ?? '').matchAll(/\/\/(\[[^\]]*\]|[^:,/]+):(\d+)/g)].map(([, address, port]) => ({
    address: normalizeBindAddress(address),
    port: Number(port),
  }));

const rules: Readonly<Record<string, ListenRule>> = {
  haproxy: (host) =>
    [...parseHaproxyPorts(readFile(host, haproxyConfigPath) ?? '').keys()].map((port) => ({
      address: '0.0.0.0',
      port,
    })),
  containerd: (host) => [
    { address: loopback, port: 32_768 + seededInt(28_000, host.name, 'streaming', host.units.containerd?.since ?? 0) },
  ],
  etcd: (_, flags: FlagReader<DeclaredFlag<'etcd'>>) => [
    ...parseListenUrls(flags.get('listen-peer-urls')),
    ...parseListenUrls(flags.get('listen-client-urls')),
    ...parseListenUrls(flags.get('listen-metrics-urls')),
  ],
  'kube-apiserver': secure(6443),
  'kube-controller': secure(10257),
  'kube-proxy': () => [
    { address: '*', port: 10256 },
    { address: loopback, port: 10249 },
  ],
  'kube-scheduler': secure(10259),
  kubelet,
  sshd: () => [
    { address: '0.0.0.0', port: 22, backlog: 128 },
    { address: '[::]', port: 22, backlog: 128 },
  ],
  'systemd-resolve': () =>
    ['127.0.0.53%lo', '127.0.0.54'].flatMap((address) => [
      { protocol: 'udp' as const, address, port: 53 },
      { protocol: 'tcp' as const, address, port: 53 },
    ]),
};

/** Programs that open separate IPv4 and IPv6 sockets. All others use one dual-stack socket. */
const separateStackPrograms = new Set(['nginx', 'postgres', 'redis-server', 'sshd']);

/** The listen addresses of a program that is configured with a port but no address. */
const wildcardAddresses = (comm: string, port: number): ListenAddress[] =>
  (separateStackPrograms.has(comm) ? ['0.0.0.0', '[::]'] : ['*']).map((address) => ({ address, port }));

/** Lower file descriptors are stdin, stdout and stderr. */
const firstFree = 3;

const assignDescriptors = (addresses: readonly ListenAddress[]): ListeningSocket[] =>
  addresses.map((place, i) => ({ protocol: 'tcp', ...place, fd: firstFree + i }));

/** The sockets of a program for which only the ports are known. */
export const socketsForPorts = (comm: string, ports: readonly number[]): ListeningSocket[] =>
  assignDescriptors(ports.flatMap((port) => wildcardAddresses(comm, port)));

/** `ports` is the fallback for programs that have no specific rule. */
export function socketsOf(
  host: HostState,
  comm: string,
  argv: readonly string[],
  ports: readonly number[] = [],
): ListeningSocket[] {
  const addresses = rules[comm]?.(host, parseArgvFlags(argv.slice(1))) ?? [];
  return addresses.length > 0 ? assignDescriptors(addresses) : socketsForPorts(comm, ports);
}
