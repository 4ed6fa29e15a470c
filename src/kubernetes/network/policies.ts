// Evaluates NetworkPolicies: whether a connection is allowed and, if not, which direction denies it.
import { inNetwork } from '#lib/formats/ip.ts';
import type { Json } from '#lib/json.ts';
import { fromLabelSelector } from '../apimachinery/labels.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import type { NetworkObjectCache } from './objectCache.ts';

/** One end of a connection: a Pod with its own IP, or any other address. */
export interface ConnectionPeer {
  ip: string;
  pod?: KubeObject | undefined;
}

export interface NetworkPolicyContext {
  view: Pick<NetworkObjectCache, 'policies' | 'labelsOfNamespace'>;
  /** Whether an agent on the node enforces NetworkPolicies. */
  enforces(node: string): boolean;
}

type Direction = 'Ingress' | 'Egress';

const typesOf = ({ spec }: KubeObject): Direction[] =>
  spec.policyTypes ?? ['Ingress', ...(spec.egress ? (['Egress'] as const) : [])];

function matchesPeer(
  view: NetworkPolicyContext['view'],
  peer: Json,
  { ip, pod }: ConnectionPeer,
  namespace: string,
): boolean {
  if (peer.ipBlock)
    return inNetwork(ip, peer.ipBlock.cidr) && !(peer.ipBlock.except ?? []).some((cidr: string) => inNetwork(ip, cidr));
  if (!pod) return false;
  const podNamespace = pod.metadata.namespace as string;
  const inNamespace = peer.namespaceSelector
    ? fromLabelSelector(peer.namespaceSelector).matches(view.labelsOfNamespace(podNamespace))
    : podNamespace === namespace;
  return inNamespace && (!peer.podSelector || fromLabelSelector(peer.podSelector).matches(pod.metadata.labels ?? {}));
}

function matchesPort(rule: Json, target: KubeObject | undefined, number: number, protocol: string): boolean {
  if ((rule.protocol ?? 'TCP') !== protocol) return false;
  if (rule.port === undefined) return true;
  if (typeof rule.port === 'number') return number >= rule.port && number <= (rule.endPort ?? rule.port);
  return (target?.spec.containers ?? []).some(({ ports = [] }: Json) =>
    ports.some((port: Json) => port.name === rule.port && port.containerPort === number),
  );
}

/** Returns the NetworkPolicies that select a Pod for the given direction. */
export const findSelectingPolicies = (
  policies: readonly KubeObject[],
  direction: Direction,
  { metadata: { namespace, labels = {} } }: KubeObject,
): KubeObject[] =>
  policies.filter(
    (policy) =>
      policy.metadata.namespace === namespace &&
      typesOf(policy).includes(direction) &&
      fromLabelSelector(policy.spec.podSelector ?? {}).matches(labels),
  );

/** Returns the NetworkPolicies that select a Pod, if its node enforces them. */
export const listEnforcedPolicies = (
  { view, enforces }: NetworkPolicyContext,
  direction: Direction,
  pod: KubeObject | undefined,
): KubeObject[] =>
  !pod || pod.spec.hostNetwork || !enforces(pod.spec.nodeName)
    ? []
    : findSelectingPolicies(view.policies(), direction, pod);

/** Evaluates the policies of one end. All traffic is allowed if no enforced policy selects the Pod. */
function allows(
  context: NetworkPolicyContext,
  direction: Direction,
  own: ConnectionPeer,
  other: ConnectionPeer,
  target: KubeObject | undefined,
  port: number,
  protocol: string,
): boolean {
  const { view } = context;
  const namespace = own.pod?.metadata.namespace as string;
  const chosen = listEnforcedPolicies(context, direction, own.pod);
  if (chosen.length === 0) return true;
  return chosen.some(({ spec }) => {
    const rules: Json[] = (direction === 'Ingress' ? spec.ingress : spec.egress) ?? [];
    return rules.some((rule) => {
      const peers: Json[] = (direction === 'Ingress' ? rule.from : rule.to) ?? [];
      const ports: Json[] = rule.ports ?? [];
      return (
        (peers.length === 0 || peers.some((peer) => matchesPeer(view, peer, other, namespace))) &&
        (ports.length === 0 || ports.some((each) => matchesPort(each, target, port, protocol)))
      );
    });
  });
}

/** Returns the direction whose policies deny the connection; undefined if both allow it. */
export function findBlockingDirection(
  rules: NetworkPolicyContext,
  from: ConnectionPeer,
  to: ConnectionPeer,
  port: number,
  protocol: string,
): Direction | undefined {
  // A Pod can always connect to itself.
  if (from.pod && to.pod && from.pod.metadata.uid === to.pod.metadata.uid) return undefined;
  if (!allows(rules, 'Egress', from, to, to.pod, port, protocol)) return 'Egress';
  return allows(rules, 'Ingress', to, from, to.pod, port, protocol) ? undefined : 'Ingress';
}
