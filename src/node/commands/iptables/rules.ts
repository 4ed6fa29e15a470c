// Generates the iptables rules that the kubelet and kube-proxy write on a node. Mirrors pkg/proxy/iptables/proxier.go.

import { createHash } from 'node:crypto';
import { base32 } from '@scure/base';
import type { ServiceProxyRule } from '#kubernetes/network/index.ts';
import type { PacketCounter } from '#linux/host/index.ts';

type Match = readonly [saved: string, listed: string];

export interface IptablesRule {
  chain: string;
  /** A CIDR such as `10.96.0.1/32`; the prefix `! ` negates it. */
  source?: string;
  destination?: string;
  /** The input and output interfaces. */
  in?: string;
  out?: string;
  protocol?: string;
  comment?: string;
  port?: number;
  /**
   * Extra matches, in saved and listed form: `first` precedes the comment, `before` precedes the port match, and
   * `match` follows it.
   */
  first?: readonly Match[];
  before?: readonly Match[];
  match?: readonly Match[];
  /** The target chain or action, with its options. */
  target?: string;
  /** The target's options as shown by -L. */
  detail?: string;
  counter?: PacketCounter;
}

export interface IptablesTable {
  /** The built-in chains, whose default policy is ACCEPT. */
  builtIn: readonly string[];
  chains: readonly string[];
  rules: readonly IptablesRule[];
  /** Non-default policies of the built-in chains. */
  policies?: Readonly<Record<string, string>>;
  counters?: Readonly<Record<string, PacketCounter>> | undefined;
}

/** Chain names are limited to 28 characters, so they contain a hash of the Service port or endpoint. */
const hashChainName = (...parts: readonly string[]): string =>
  base32.encode(createHash('sha256').update(parts.join('')).digest()).slice(0, 16);

const mark = '0x4000/0x4000';
const marked = [`-m mark --mark ${mark}`, 'mark match 0x4000/0x4000'] as const;
const unmarked = [`-m mark ! --mark ${mark}`, 'mark match ! 0x4000/0x4000'] as const;
const state = (states: string, not = ''): readonly [string, string] => [
  `-m conntrack ${not}--ctstate ${states}`,
  `${not}ctstate ${states}`,
];
const local = (side: 'src' | 'dst'): readonly [string, string] => [
  `-m addrtype --${side}-type LOCAL`,
  `ADDRTYPE match ${side}-type LOCAL`,
];
const nfacctMatch = (name: string): readonly [string, string] => [
  `-m nfacct --nfacct-name  ${name}`,
  `nfacct-name  ${name}`,
];
const masquerade = 'KUBE-MARK-MASQ';
const refuse = {
  target: 'REJECT --reject-with icmp-port-unreachable',
  detail: 'reject-with icmp-port-unreachable',
} as const;

/**
 * Matches with probability 1/`left`, where `left` is the number of remaining endpoints, rounded to the kernel's
 * precision.
 */
function probabilityMatch(left: number): readonly [string, string][] {
  if (left < 2) return [];
  const share = Math.round(Number((1 / left).toFixed(10)) * 2 ** 31) / 2 ** 31;
  return [
    [
      `-m statistic --mode random --probability ${share.toFixed(11)}`,
      `statistic mode random probability ${share.toFixed(11)}`,
    ],
  ];
}

export interface ServiceChainNames {
  /** The chains for internal traffic, external traffic and node-local endpoints. */
  service: string;
  external: string;
  nodes: string;
}

export const serviceChainNamesOf = ({
  name,
  protocol,
}: Pick<ServiceProxyRule, 'name' | 'protocol'>): ServiceChainNames => {
  const hash = hashChainName(name, protocol);
  return { service: `KUBE-SVC-${hash}`, external: `KUBE-EXT-${hash}`, nodes: `KUBE-SVL-${hash}` };
};

const endpointChain = ({ name, protocol }: ServiceProxyRule, place: string): string =>
  `KUBE-SEP-${hashChainName(name, protocol, place)}`;

/** The rules from a Service chain to its endpoints: session affinity first, then random selection. */
function endpointSelectionRules(
  portal: ServiceProxyRule,
  chain: string,
  endpoints: ServiceProxyRule['endpoints'],
): IptablesRule[] {
  const places = endpoints.map(({ ip, port }) => `${ip}:${port}`);
  const affinityRules = places.flatMap((place): IptablesRule[] => {
    const target = endpointChain(portal, place);
    const match = [
      `-m recent --rcheck --seconds ${portal.affinity} --reap --name ${target} --mask 255.255.255.255 --rsource`,
      `recent: CHECK seconds: ${portal.affinity} reap name: ${target} side: source mask: 255.255.255.255`,
    ] as const;
    return portal.affinity === undefined
      ? []
      : [{ chain, comment: `${portal.name} -> ${place}`, match: [match], target }];
  });
  return [
    ...affinityRules,
    ...places.map(
      (place, i): IptablesRule => ({
        chain,
        comment: `${portal.name} -> ${place}`,
        match: probabilityMatch(places.length - i),
        target: endpointChain(portal, place),
      }),
    ),
  ];
}

function endpointRules(portal: ServiceProxyRule): IptablesRule[] {
  const { name: comment, protocol, affinity } = portal;
  return portal.endpoints.flatMap(({ ip, port }): IptablesRule[] => {
    const chain = endpointChain(portal, `${ip}:${port}`);
    const remember = [
      `-m recent --set --name ${chain} --mask 255.255.255.255 --rsource`,
      `recent: SET name: ${chain} side: source mask: 255.255.255.255`,
    ] as const;
    return [
      { chain, source: `${ip}/32`, comment, target: masquerade },
      {
        chain,
        protocol,
        comment,
        match: [...(affinity === undefined ? [] : [remember]), [`-m ${protocol}`, protocol]],
        target: `DNAT --to-destination ${ip}:${port}`,
        detail: `to:${ip}:${port}`,
      },
    ];
  });
}

/**
 * The rules for external traffic to a Service. It is masqueraded when another node may have to reply through this one.
 */
function externalRules(
  { name, externalLocal, endpoints }: ServiceProxyRule,
  { service, external: chain, nodes }: ServiceChainNames,
  node: string,
  podCIDR: string,
): IptablesRule[] {
  if (!externalLocal)
    return [
      { chain, comment: `masquerade traffic for ${name} external destinations`, target: masquerade },
      { chain, target: service },
    ];
  return [
    { chain, source: podCIDR, comment: `pod traffic for ${name} external destinations`, target: service },
    {
      chain,
      comment: `masquerade LOCAL traffic for ${name} external destinations`,
      match: [local('src')],
      target: masquerade,
    },
    { chain, comment: `route LOCAL traffic for ${name} external destinations`, match: [local('src')], target: service },
    ...(endpoints.some((each) => each.node === node) ? [{ chain, target: nodes }] : []),
  ];
}

function servicePortRules(portal: ServiceProxyRule, node: string, podCIDR: string): IptablesRule[] {
  const { name, protocol, port, clusterIP, nodePort, endpoints, internalLocal, externalLocal } = portal;
  if (endpoints.length === 0) return [];

  const names = serviceChainNamesOf(portal);
  const here = endpoints.filter((each) => each.node === node);
  const outside = [
    ...portal.externalIPs.map((ip) => ({ ip, what: 'external IP' })),
    ...portal.ingressIPs.map((ip) => ({ ip, what: 'loadbalancer IP' })),
  ];
  const isOutside = nodePort !== undefined || outside.length > 0;
  const usesNodes = (internalLocal || (externalLocal && isOutside)) && here.length > 0;
  const inner = internalLocal ? names.nodes : names.service;
  const toCluster = { destination: `${clusterIP}/32`, protocol, comment: `${name} cluster IP`, port };
  const atNodes = {
    chain: 'KUBE-NODEPORTS',
    protocol,
    comment: name,
    ...(nodePort === undefined ? {} : { port: nodePort }),
    target: names.external,
  };
  return [
    ...(internalLocal && here.length === 0
      ? []
      : [
          { chain: 'KUBE-SERVICES', ...toCluster, target: inner },
          { chain: inner, source: `! ${podCIDR}`, ...toCluster, target: masquerade },
        ]),
    ...outside.map(
      ({ ip, what }): IptablesRule => ({
        chain: 'KUBE-SERVICES',
        destination: `${ip}/32`,
        protocol,
        comment: `${name} ${what}`,
        port,
        target: names.external,
      }),
    ),
    ...(nodePort === undefined
      ? []
      : [{ ...atNodes, destination: '127.0.0.0/8', match: [nfacctMatch('localhost_nps_accepted_pkts')] }, atNodes]),
    ...(isOutside ? externalRules(portal, names, node, podCIDR) : []),
    ...(internalLocal && !isOutside ? [] : endpointSelectionRules(portal, names.service, endpoints)),
    ...(usesNodes ? endpointSelectionRules(portal, names.nodes, here) : []),
    ...endpointRules(portal),
  ];
}

/**
 * Rejects traffic to a Service without endpoints, and drops it if a Local traffic policy has no endpoint on this node.
 */
function noEndpointRules(portal: ServiceProxyRule, node: string): IptablesRule[] {
  const {
    name,
    protocol,
    port,
    clusterIP,
    nodePort,
    endpoints,
    internalLocal,
    externalLocal,
    externalIPs,
    ingressIPs,
  } = portal;
  const hasLocal = endpoints.some((each) => each.node === node);
  const verdictFor = (isLocal: boolean): Pick<IptablesRule, 'comment' | 'target' | 'detail'> | undefined => {
    if (endpoints.length === 0) return { comment: `${name} has no endpoints`, ...refuse };
    return isLocal && !hasLocal ? { comment: `${name} has no local endpoints`, target: 'DROP' } : undefined;
  };
  const inner = verdictFor(internalLocal);
  const outer = verdictFor(externalLocal);
  const outside = outer
    ? [...externalIPs, ...ingressIPs].map(
        (ip): IptablesRule => ({ chain: 'KUBE-EXTERNAL-SERVICES', destination: `${ip}/32`, protocol, port, ...outer }),
      )
    : [];
  return [
    ...(inner ? [{ chain: 'KUBE-SERVICES', destination: `${clusterIP}/32`, protocol, port, ...inner }] : []),
    ...outside,
    ...(outer && nodePort !== undefined
      ? [{ chain: 'KUBE-EXTERNAL-SERVICES', protocol, before: [local('dst')], port: nodePort, ...outer }]
      : []),
  ];
}

const chainsOf = (rules: readonly IptablesRule[], always: readonly string[]): string[] =>
  [...new Set([...always, ...rules.map(({ chain }) => chain).filter((chain) => chain.startsWith('KUBE-'))])].sort();
const newConnectionMatch = [state('NEW')];

export function buildNatTable(portals: readonly ServiceProxyRule[], node: string, podCIDR: string): IptablesTable {
  const portal = { comment: 'kubernetes service portals', target: 'KUBE-SERVICES' };
  const rules: IptablesRule[] = [
    { chain: 'PREROUTING', ...portal },
    { chain: 'OUTPUT', ...portal },
    { chain: 'POSTROUTING', comment: 'kubernetes postrouting rules', target: 'KUBE-POSTROUTING' },
    { chain: masquerade, target: 'MARK --set-xmark 0x4000/0x4000', detail: 'MARK or 0x4000' },
    { chain: 'KUBE-POSTROUTING', match: [unmarked], target: 'RETURN' },
    { chain: 'KUBE-POSTROUTING', target: 'MARK --set-xmark 0x4000/0x0', detail: 'MARK xor 0x4000' },
    {
      chain: 'KUBE-POSTROUTING',
      comment: 'kubernetes service traffic requiring SNAT',
      target: 'MASQUERADE --random-fully',
      detail: 'random-fully',
    },
    ...portals.flatMap((each) => servicePortRules(each, node, podCIDR)),
    {
      chain: 'KUBE-SERVICES',
      comment: 'kubernetes service nodeports; NOTE: this must be the last rule in this chain',
      match: [local('dst')],
      target: 'KUBE-NODEPORTS',
    },
  ];
  return {
    builtIn: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
    chains: chainsOf(rules, ['KUBE-KUBELET-CANARY', 'KUBE-NODEPORTS', 'KUBE-PROXY-CANARY']),
    rules,
  };
}

export function buildFilterTable(portals: readonly ServiceProxyRule[], node: string): IptablesTable {
  const firewall = {
    comment: 'kubernetes load balancer firewall',
    first: newConnectionMatch,
    target: 'KUBE-PROXY-FIREWALL',
  };
  const visible = {
    comment: 'kubernetes externally-visible service portals',
    first: newConnectionMatch,
    target: 'KUBE-EXTERNAL-SERVICES',
  };
  const inner = { comment: 'kubernetes service portals', first: newConnectionMatch, target: 'KUBE-SERVICES' };
  const rules: IptablesRule[] = [
    { chain: 'INPUT', ...firewall },
    { chain: 'INPUT', comment: 'kubernetes health check service ports', target: 'KUBE-NODEPORTS' },
    { chain: 'INPUT', ...visible },
    { chain: 'INPUT', target: 'KUBE-FIREWALL' },
    { chain: 'FORWARD', ...firewall },
    { chain: 'FORWARD', comment: 'kubernetes forwarding rules', target: 'KUBE-FORWARD' },
    { chain: 'FORWARD', ...inner },
    { chain: 'FORWARD', ...visible },
    { chain: 'OUTPUT', ...firewall },
    { chain: 'OUTPUT', ...inner },
    { chain: 'OUTPUT', target: 'KUBE-FIREWALL' },
    ...portals.flatMap((each) => noEndpointRules(each, node)),
    {
      chain: 'KUBE-FIREWALL',
      source: '! 127.0.0.0/8',
      destination: '127.0.0.0/8',
      comment: 'block incoming localnet connections',
      match: [state('RELATED,ESTABLISHED,DNAT', '! ')],
      target: 'DROP',
    },
    { chain: 'KUBE-FORWARD', match: [state('INVALID'), nfacctMatch('ct_state_invalid_dropped_pkts')], target: 'DROP' },
    { chain: 'KUBE-FORWARD', comment: 'kubernetes forwarding rules', match: [marked], target: 'ACCEPT' },
    {
      chain: 'KUBE-FORWARD',
      comment: 'kubernetes forwarding conntrack rule',
      match: [state('RELATED,ESTABLISHED')],
      target: 'ACCEPT',
    },
  ];
  const always = [
    'KUBE-EXTERNAL-SERVICES',
    'KUBE-KUBELET-CANARY',
    'KUBE-NODEPORTS',
    'KUBE-PROXY-CANARY',
    'KUBE-PROXY-FIREWALL',
    'KUBE-SERVICES',
  ];
  return { builtIn: ['INPUT', 'FORWARD', 'OUTPUT'], chains: chainsOf(rules, always), rules };
}
