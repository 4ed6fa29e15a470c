// Translates NetworkPolicies into the set of connections that they allow. This is the symbolic counterpart of
// kubernetes/network/policies.ts, which evaluates one connection, and a property test keeps the two in agreement.
import { fromLabelSelector } from '#kubernetes/apimachinery/labels.ts';
import type { NetworkPolicyPeer, NetworkPolicyPort, NetworkPolicySpec, Pod } from '#kubernetes/apis/types.ts';
import { allOf, anyOf, type Formula, isOneOf, not } from '../sets/formula.ts';
import {
  type ConnectionEnd,
  hasNamespaceLabels,
  hasPodLabels,
  isInBlock,
  isInNamespace,
  isPod,
  type NamespaceLabels,
  usesPort,
} from './connections.ts';

export interface PolicySummary {
  namespace: string;
  name?: string;
  spec: NetworkPolicySpec;
}

export interface PolicyEnvironment {
  policies: readonly PolicySummary[];
  namespaces: NamespaceLabels;
  /** The existing Pods, which give port names their meaning. */
  pods(): readonly Pod[];
}

function matchesPeer(end: ConnectionEnd, peer: NetworkPolicyPeer, own: string, namespaces: NamespaceLabels): Formula {
  if (peer.ipBlock) return isInBlock(end, peer.ipBlock);
  return allOf(
    peer.namespaceSelector
      ? hasNamespaceLabels(end, fromLabelSelector(peer.namespaceSelector), namespaces)
      : isInNamespace(end, own),
    hasPodLabels(end, fromLabelSelector(peer.podSelector ?? {})),
  );
}

/** The existing Pods that a peer selects by label. Without a peer or with an ipBlock, any Pod may be the destination. */
const listSelectedPods = (peer: NetworkPolicyPeer | undefined, own: string, environment: PolicyEnvironment): Pod[] =>
  environment.pods().filter(({ metadata: { namespace = '', labels } }) => {
    if (!peer || peer.ipBlock) return true;
    const isInScope = peer.namespaceSelector
      ? fromLabelSelector(peer.namespaceSelector).matches(environment.namespaces.get(namespace))
      : namespace === own;
    return isInScope && fromLabelSelector(peer.podSelector ?? {}).matches(labels);
  });

/**
 * A port name stands for a number if the existing destination Pods agree on it, because future replicas will too.
 * Otherwise, a Pod may give that name to any port.
 */
function matchesPort(entry: NetworkPolicyPort, destinations: () => readonly Pod[]): Formula {
  if (typeof entry.port !== 'string') return usesPort(entry);
  const declared = destinations().flatMap(({ spec }) => spec.containers.flatMap(({ ports }) => ports ?? []));
  const [port, ...others] = new Set(declared.flatMap((each) => (each.name === entry.port ? each.containerPort : [])));
  return port !== undefined && others.length === 0
    ? allOf(isPod('to'), usesPort({ ...entry, port }))
    : allOf(isPod('to'), usesPort(entry), isOneOf('portName', [entry.port]));
}

function allowedByRules(
  { namespace, spec }: PolicySummary,
  direction: 'Ingress' | 'Egress',
  environment: PolicyEnvironment,
): Formula {
  const { namespaces } = environment;
  const matchesPorts = (ports: NetworkPolicyPort[] | undefined, destination?: NetworkPolicyPeer): Formula =>
    !ports?.length ||
    anyOf(ports.map((port) => matchesPort(port, () => listSelectedPods(destination, namespace, environment))));
  if (direction === 'Ingress')
    return anyOf(
      (spec.ingress ?? []).map(({ from, ports }) =>
        allOf(
          !from?.length || anyOf(from.map((peer) => matchesPeer('from', peer, namespace, namespaces))),
          matchesPorts(ports, { podSelector: spec.podSelector ?? {} }),
        ),
      ),
    );
  return anyOf(
    (spec.egress ?? []).map(({ to, ports }) => {
      if (!to?.length) return matchesPorts(ports);
      const isPeer = (peer: NetworkPolicyPeer): Formula => matchesPeer('to', peer, namespace, namespaces);
      // Only a port name depends on the peer. Keeping the others apart avoids a term for each peer and port.
      const named = (ports ?? []).filter(({ port }) => typeof port === 'string');
      const numbered = (ports ?? []).filter(({ port }) => typeof port !== 'string');
      return anyOf([
        allOf(anyOf(to.map(isPeer)), !ports?.length || anyOf(numbered.map(usesPort))),
        named.length > 0 && anyOf(to.map((peer) => allOf(isPeer(peer), matchesPorts(named, peer)))),
      ]);
    }),
  );
}

/** The connections that the policies of one end allow: all of them, unless a policy selects the Pod. */
export function allowedInDirection(direction: 'Ingress' | 'Egress', environment: PolicyEnvironment): Formula {
  const end = direction === 'Ingress' ? 'to' : 'from';
  const policies = environment.policies
    // The API server always sets policyTypes.
    .filter(({ spec }) => spec.policyTypes?.includes(direction))
    .map((policy) => ({
      selects: matchesPeer(
        end,
        { podSelector: policy.spec.podSelector ?? {} },
        policy.namespace,
        environment.namespaces,
      ),
      allows: allowedByRules(policy, direction, environment),
    }));
  return anyOf([
    not(anyOf(policies.map(({ selects }) => selects))),
    ...policies.map(({ selects, allows }) => allOf(selects, allows)),
  ]);
}

export const allowedConnections = (environment: PolicyEnvironment): Formula =>
  allOf(allowedInDirection('Egress', environment), allowedInDirection('Ingress', environment));
