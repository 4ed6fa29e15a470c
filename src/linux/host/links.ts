// The network interfaces and routes of a host (its NIC and those created by the CNI plugin) and of a Pod.
import { seededBytes } from '#lib/sim/index.ts';
import { listDirectory, readFile } from './files.ts';
import { netnsNameOf } from './mounts.ts';
import type { HostState } from './state.ts';

export interface NetworkLink {
  name: string;
  /** The MTU, qdisc, state and group, as shown on the first line of `ip link`. */
  about: string;
  hardware: string;
  /** The address and its attributes, such as `172.30.1.2/24 brd 172.30.1.255`. */
  inet?: string;
  /** For veth interfaces, the suffixes printed after the name (`peer`) and after the MAC address (`namespace`). */
  peer?: string;
  namespace?: string;
}

export interface NetworkRoute {
  /** The destination: a CIDR such as `10.244.1.0/24`, or `default`. */
  to: string;
  via?: string;
  device: string;
  /** The source address of packets sent over the route. */
  source: string;
  /** The line printed by `ip route`. */
  text: string;
}

export const primaryInterface = 'eth0';
const macAddressCache = new Map<string, string>();
/** Derives a unique, deterministic MAC address from the key. */
export function deriveMacAddress(...key: string[]): string {
  const name = key.join('/');
  return macAddressCache.getOrInsertComputed(name, () =>
    ['02', ...Array.from(seededBytes(5, ...key), (byte) => byte.toString(16).padStart(2, '0'))].join(':'),
  );
}
/** The MAC address of a host interface, given its name, or of a Pod's interface, given the Pod's IP. */
export const macAddressOf = (host: HostState, name: string): string =>
  deriveMacAddress(host.facts.machineID, 'hardware', name);

/** The first three octets of an address. Each rack of hosts has a separate /24 network. */
export const subnetPrefixOf = (address: string): string => address.replace(/\.\d+(\/\d+)?$/, '');

/** The first three octets of the host's Pod subnet, if flannel or a CNI bridge configuration defines one. */
function podSubnetOf(host: HostState): { prefix: string; isFlannel: boolean } | undefined {
  const flannel = /^FLANNEL_SUBNET=(\d+\.\d+\.\d+)\./m.exec(readFile(host, '/run/flannel/subnet.env') ?? '')?.[1];
  if (flannel !== undefined) return { prefix: flannel, isFlannel: true };
  const directory = '/etc/cni/net.d';
  const bridges = (listDirectory(host, directory) ?? []).flatMap(
    (name) => /"subnet": *"(\d+\.\d+\.\d+)\./.exec(readFile(host, `${directory}/${name}`) ?? '')?.[1] ?? [],
  );
  return bridges[0] === undefined ? undefined : { prefix: bridges[0], isFlannel: false };
}

/** Calico uses no bridge; the host has a route to each of its Pods. */
const usesCalico = (host: HostState): boolean =>
  (listDirectory(host, '/etc/cni/net.d') ?? []).some((name) => name.endsWith('calico.conflist'));

/** The name of the host's end of a Pod's veth pair. */
export function vethOf(host: HostState, ip: string): string {
  const name = (length: number): string => Buffer.from(seededBytes(length, host.name, 'veth', ip)).toString('hex');
  return usesCalico(host) ? `cali${name(6).slice(1)}` : `veth${name(4)}`;
}

/** The cluster-wide Pod CIDR. */
export const podNetworkOf = (host: HostState): string =>
  `${(podSubnetOf(host)?.prefix ?? '10.244.0').split('.').slice(0, 2).join('.')}.0.0/16`;

/** The host's IP address on the named interface. */
export const interfaceAddressOf = (host: HostState, name: string): string | undefined =>
  ownLinksOf(host, podSubnetOf(host))
    .find((each) => each.name === name)
    ?.inet?.replace(/\/.*/, '');

/** The IPs of the host's Pods in the subnet, which excludes hostNetwork Pods. */
const podAddresses = (host: HostState, prefix: string): string[] =>
  Object.values(host.pods).flatMap(({ sandbox }) => (sandbox?.ip.startsWith(`${prefix}.`) ? [sandbox.ip] : []));

const routedPods = (host: HostState): string[] =>
  usesCalico(host)
    ? Object.values(host.pods).flatMap(({ sandbox }) =>
        sandbox && sandbox.ip !== host.facts.address ? [sandbox.ip] : [],
      )
    : [];

const buildLink = (host: HostState, name: string, about: string, more: Partial<NetworkLink> = {}): NetworkLink => ({
  name,
  about,
  hardware: macAddressOf(host, name),
  ...more,
});

/** The interfaces that carry a host address: the NIC, flannel's VXLAN device and the Pod bridge. */
function ownLinksOf(host: HostState, pods: ReturnType<typeof podSubnetOf>): NetworkLink[] {
  const { address } = host.facts;
  const own = buildLink(host, primaryInterface, 'mtu 1500 qdisc fq_codel state UP group default qlen 1000', {
    inet: `${address}/24 brd ${subnetPrefixOf(address)}.255`,
  });
  if (!pods) return [own];

  const { prefix, isFlannel } = pods;
  const mtu = isFlannel ? 1450 : 1500;
  const tunnel = isFlannel
    ? [buildLink(host, 'flannel.1', 'mtu 1450 qdisc noqueue state UNKNOWN group default ', { inet: `${prefix}.0/32` })]
    : [];
  const isUsed = podAddresses(host, prefix).length > 0;
  if (!isUsed && isFlannel) return [own, ...tunnel];

  const bridge = buildLink(
    host,
    'cni0',
    `mtu ${mtu} qdisc noqueue state ${isUsed ? 'UP' : 'DOWN'} group default qlen 1000`,
    { inet: `${prefix}.1/24 brd ${prefix}.255` },
  );
  return [own, ...tunnel, bridge];
}

export function linksOf(host: HostState): NetworkLink[] {
  const pods = podSubnetOf(host);
  const about = pods
    ? `mtu ${pods.isFlannel ? 1450 : 1500} qdisc noqueue master cni0 state UP group default qlen 1000`
    : 'mtu 1480 qdisc noqueue state UP group default qlen 1000';
  const ends = (pods ? podAddresses(host, pods.prefix) : routedPods(host)).map((ip) =>
    buildLink(host, vethOf(host, ip), about, { peer: '@if2', namespace: ` link-netns ${netnsNameOf(host, ip)}` }),
  );
  return [...ownLinksOf(host, pods), ...ends];
}

/** A route to a directly connected network. */
const connectedRoute = (to: string, device: string, source: string): NetworkRoute => ({
  to,
  device,
  source,
  text: `${to} dev ${device} proto kernel scope link src ${source} `,
});
const defaultRoute = (via: string, source: string): NetworkRoute => ({
  to: 'default',
  via,
  device: primaryInterface,
  source,
  text: `default via ${via} dev ${primaryInterface} `,
});

/** The host's routes in `ip route` order. `others` are the other hosts on the network. */
export function routesOf(host: HostState, others: readonly HostState[]): NetworkRoute[] {
  const { address } = host.facts;
  const own = podSubnetOf(host);
  // A plain bridge exists before any Pod does; flannel creates its bridge with the first Pod.
  const pods: NetworkRoute[] =
    own && (!own.isFlannel || podAddresses(host, own.prefix).length > 0)
      ? [connectedRoute(`${own.prefix}.0/24`, 'cni0', `${own.prefix}.1`)]
      : [];
  const tunnels = own?.isFlannel
    ? others.flatMap((each) => (each.name === host.name ? [] : (podSubnetOf(each)?.prefix ?? [])))
    : [];
  const over = tunnels.map(
    (each): NetworkRoute => ({
      to: `${each}.0/24`,
      via: `${each}.0`,
      device: 'flannel.1',
      source: `${own?.prefix}.0`,
      text: `${each}.0/24 via ${each}.0 dev flannel.1 onlink `,
    }),
  );
  const direct = own
    ? []
    : routedPods(host).map(
        (ip): NetworkRoute => ({
          to: ip,
          device: vethOf(host, ip),
          source: address,
          text: `${ip} dev ${vethOf(host, ip)} scope link `,
        }),
      );
  return [
    // The base host has the .1 address itself, so its gateway is .254.
    defaultRoute(`${subnetPrefixOf(address)}.${address.endsWith('.1') ? 254 : 1}`, address),
    ...direct,
    ...[...pods, ...over].sort((a, b) => Number(a.to.split('.')[2]) - Number(b.to.split('.')[2])),
    connectedRoute(`${subnetPrefixOf(address)}.0/24`, primaryInterface, address),
  ];
}

/** The single interface of the Pod with this IP: a veth whose peer is on the host. */
export function podLinksOf(host: HostState, ip: string): NetworkLink[] {
  const outside = linksOf(host);
  const isOwn = usesCalico(host);
  const end = outside.findIndex(({ namespace }) => namespace === ` link-netns ${netnsNameOf(host, ip)}`);
  const mtu = podSubnetOf(host)?.isFlannel ? 1450 : 1500;
  return [
    {
      name: primaryInterface,
      about: `mtu ${mtu} qdisc noqueue state UP group default qlen 1000`,
      hardware: macAddressOf(host, ip),
      inet: isOwn ? `${ip}/32` : `${ip}/24 brd ${subnetPrefixOf(ip)}.255`,
      peer: `@if${end + 2}`,
      namespace: ' link-netnsid 0',
    },
  ];
}

/** The link-local gateway for Calico Pods, served by proxy ARP. */
const calicoGateway = '169.254.1.1';

export function podRoutesOf(host: HostState, ip: string): NetworkRoute[] {
  if (usesCalico(host))
    return [
      defaultRoute(calicoGateway, ip),
      {
        to: calicoGateway,
        device: primaryInterface,
        source: ip,
        text: `${calicoGateway} dev ${primaryInterface} scope link `,
      },
    ];
  const gateway = `${subnetPrefixOf(ip)}.1`;
  const all = podNetworkOf(host);
  const flannelRoutes: NetworkRoute[] = podSubnetOf(host)?.isFlannel
    ? [
        {
          to: all,
          via: gateway,
          device: primaryInterface,
          source: ip,
          text: `${all} via ${gateway} dev ${primaryInterface} `,
        },
      ]
    : [];
  return [
    defaultRoute(gateway, ip),
    ...flannelRoutes,
    connectedRoute(`${subnetPrefixOf(ip)}.0/24`, primaryInterface, ip),
  ];
}
