// The specification of a NetworkPolicy, from which its manifest, its description and its connections are derived.
import type { Labels } from '#kubernetes/apimachinery/labels.ts';
import type { LabelSelector, NetworkPolicyPeer, NetworkPolicySpec } from '#kubernetes/apis/types.ts';
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import type { TrafficEnd, TrafficFlow } from '../../labs/checks/traffic/spec.ts';
import type { Manifest } from '../manifests.ts';
import { code, codeList, formatLabels } from '../text.ts';

export type Direction = 'ingress' | 'egress';

export interface PodPeer {
  /** The policy's namespace, one namespace by name, the namespaces of a team, or all namespaces. */
  scope: 'own' | 'named' | 'team' | 'all';
  /** A namespace in that scope, where the setup runs the peer's Pods. */
  namespace: string;
  team: string;
  /** Undefined for all Pods. */
  labels: Labels | undefined;
}

export type Peer = PodPeer | { scope: 'cidr'; cidr: string; except: string | undefined };

export interface Port {
  protocol: 'TCP' | 'UDP';
  port: number;
  endPort?: number;
}

/** An empty list matches everything, as in the API. */
export interface Rule {
  peers: readonly Peer[];
  ports: readonly Port[];
  /** The task names this Service, whose port 80 forwards to the rule's port, instead of the port. */
  service?: string;
  isDns?: true;
}

export interface Policy {
  name: string;
  namespace: string;
  /** The `app` label of the selected Pods. Undefined for all Pods. */
  app: string | undefined;
  /** The direction of the rules. */
  direction: Direction;
  rules: readonly Rule[];
  /** The policy also denies all traffic in the other direction. */
  hasBothTypes?: boolean;
}

export const servicePort = 80;
export const peerField = { ingress: 'from', egress: 'to' } as const;

export const oppositeOf = (direction: Direction): Direction => (direction === 'ingress' ? 'egress' : 'ingress');

export const policyTypesOf = ({ direction, hasBothTypes }: Policy): ('Ingress' | 'Egress')[] =>
  hasBothTypes ? ['Ingress', 'Egress'] : [direction === 'ingress' ? 'Ingress' : 'Egress'];

/** With `usesExpressions`, the selectors have `matchExpressions` instead of `matchLabels`. */
export function policySpec(policy: Policy, usesExpressions = false): NetworkPolicySpec {
  const { app, direction, rules } = policy;
  const select = (labels: Labels | undefined): LabelSelector => {
    if (!labels) return {};
    if (!usesExpressions) return { matchLabels: labels };
    return {
      matchExpressions: Object.entries(labels).map(([key, value]) => ({ key, operator: 'In', values: [value] })),
    };
  };
  const toPeer = (peer: Peer): NetworkPolicyPeer => {
    if (peer.scope === 'cidr') return { ipBlock: { cidr: peer.cidr, ...(peer.except && { except: [peer.except] }) } };
    if (peer.scope === 'own') return { podSelector: select(peer.labels) };
    const labels = {
      named: { 'kubernetes.io/metadata.name': peer.namespace },
      team: { team: peer.team },
      all: undefined,
    };
    return { namespaceSelector: select(labels[peer.scope]), ...(peer.labels && { podSelector: select(peer.labels) }) };
  };
  const entries = rules.map(({ peers, ports }) => ({
    ...(peers.length > 0 && { [peerField[direction]]: peers.map(toPeer) }),
    ...(ports.length > 0 && { ports }),
  }));
  return {
    podSelector: select(app === undefined ? undefined : { app }),
    policyTypes: policyTypesOf(policy),
    ...(entries.length > 0 && { [direction]: entries }),
  };
}

export const policyManifest = (policy: Policy, spec = policySpec(policy)): Manifest => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: policy.name, namespace: policy.namespace },
  spec,
});

export function describePeer(peer: Peer): string {
  if (peer.scope === 'cidr')
    return `${code(peer.cidr)}${peer.except ? `, except ${code(peer.except.replace('/32', ''))}` : ''}`;
  const place = {
    own: `namespace ${code(peer.namespace)}`,
    named: `namespace ${code(peer.namespace)}`,
    team: `namespaces labeled ${code(`team=${peer.team}`)}`,
    all: 'any namespace',
  }[peer.scope];
  return `${peer.labels ? `Pods labeled ${code(formatLabels(peer.labels))}` : 'all Pods'} in ${place}`;
}

export function describePorts({ ports, service }: Rule): string {
  const [first] = ports;
  if (service) return `connections through the Service ${code(service)}`;
  if (!first) return 'all traffic';
  if (first.endPort) return `TCP ports ${code(first.port)} to ${code(first.endPort)}`;
  return ports.every(({ protocol }) => protocol === first.protocol)
    ? `${first.protocol} port${ports.length > 1 ? 's' : ''} ${codeList(ports.map(({ port }) => port))}`
    : joinWithAnd(ports.map(({ protocol, port }) => `${protocol} port ${code(port)}`));
}

/** For example "TCP port `80` from all Pods in namespace `mesa`". */
export function describeRule(rule: Rule, direction: Direction): string {
  const { peers, isDns } = rule;
  if (isDns) return `UDP and TCP port \`53\` to ${peers.length > 0 ? "the cluster's DNS Pods" : 'any destination'}`;
  return `${describePorts(rule)} ${peers.map((peer) => `${peerField[direction]} ${describePeer(peer)}`).join(', and ')}`;
}

/** Ends a sentence with the traffic that a policy allows. Several sources or destinations become a list. */
export function listRules({ rules, direction }: Policy): string {
  const parts = rules
    .flatMap((rule) => (rule.peers.length > 1 ? rule.peers.map((peer) => ({ ...rule, peers: [peer] })) : rule))
    .map((rule) => describeRule(rule, direction));
  return parts.length === 1 ? `${parts[0]}.` : `this traffic:${parts.map((part) => `\n- ${part}`).join('')}`;
}

/** For example "the Pods labeled `app=web` in namespace `mesa`". */
export const describeSelection = ({ app, namespace }: Policy): string =>
  `${app === undefined ? 'all Pods' : `the Pods labeled ${code(`app=${app}`)}`} in namespace ${code(namespace)}`;

function endOf(peer: Peer): TrafficEnd {
  if (peer.scope === 'cidr') return { cidr: peer.cidr, ...(peer.except && { except: [peer.except] }) };
  const pods = peer.labels && { pods: formatLabels(peer.labels) };
  if (peer.scope === 'all') return { namespaces: 'kubernetes.io/metadata.name', ...pods };
  return { ...(peer.scope === 'team' ? { namespaces: `team=${peer.team}` } : { namespace: peer.namespace }), ...pods };
}

/** The connections that a rule of the policy matches. */
export function flowsOf({ namespace, app, direction }: Policy, { peers, ports }: Rule): TrafficFlow[] {
  const selected: TrafficFlow = {
    [direction === 'ingress' ? 'to' : 'from']: { namespace, ...(app && { pods: `app=${app}` }) },
    ...(ports.length > 0 && {
      ports: ports.map(({ protocol, port, endPort }) => `${protocol}/${port}${endPort ? `-${endPort}` : ''}`),
    }),
  };
  return peers.length > 0 ? peers.map((peer) => ({ ...selected, [peerField[direction]]: endOf(peer) })) : [selected];
}

/** The fields that a rule needs, without their values. */
export function shapeOfRule({ peers, ports, service, isDns }: Rule): string {
  if (isDns) return peers.length > 0 ? 'dns-pods' : 'dns-port';
  const selectors = peers.map((peer) =>
    peer.scope === 'cidr' ? `cidr${peer.except ? '-except' : ''}` : `${peer.scope}${peer.labels ? '-pods' : ''}`,
  );
  const kinds = ports.map(({ protocol, endPort }) => (endPort ? 'range' : protocol));
  return `${selectors.sort().join('|')}:${service ? 'service' : [...new Set(kinds)].join('+')}`;
}
