// Describes sets of connections as formulas. The variables are the protocol, the port and, for each end, its address,
// its namespace (none for an address outside the Pod network), and the labels of the Pod and of a future namespace.

import { type Labels, parseSelector, type Selector } from '#kubernetes/apimachinery/labels.ts';
import type { IPBlock, NetworkPolicyPort } from '#kubernetes/apis/types.ts';
import { countAddresses, formatIpAddress, networkOf, parseIpPrefix } from '#lib/formats/ip.ts';
import { allOf, anyOf, type Formula, isBetween, isOneOf, not } from '../sets/formula.ts';
import { highestPort, parsePortEntry, protocols, type TrafficEnd, type TrafficFlow } from './spec.ts';

export type ConnectionEnd = 'from' | 'to';

/** The labels of the existing namespaces, by name. */
export type NamespaceLabels = ReadonlyMap<string, Labels>;

const nameLabel = 'kubernetes.io/metadata.name';

/** IPv6 addresses follow the IPv4 addresses on one scale. */
const firstIpv6 = 1n << 32n;

export const formatAddress = (value: bigint): string =>
  formatIpAddress(value < firstIpv6 ? { family: 4, bits: value } : { family: 6, bits: value - firstIpv6 });

function isInRange(end: ConnectionEnd, cidr: string): Formula {
  const prefix = parseIpPrefix(cidr);
  if (!prefix) return false;
  const first = networkOf(prefix).bits + (prefix.family === 4 ? 0n : firstIpv6);
  return isBetween(`${end}.address`, first, first + countAddresses(prefix) - 1n);
}

export const isInBlock = (end: ConnectionEnd, { cidr, except }: IPBlock): Formula =>
  allOf(isInRange(end, cidr), not(anyOf((except ?? []).map((range) => isInRange(end, range)))));

export const isPod = (end: ConnectionEnd): Formula => not(isOneOf(`${end}.namespace`, [null]));
export const isInNamespace = (end: ConnectionEnd, name: string): Formula => isOneOf(`${end}.namespace`, [name]);

const matchesSelector = ({ requirements }: Selector, variableOf: (key: string) => string): Formula => ({
  all: requirements.map(({ key, operator, values }) => {
    const test = isOneOf(variableOf(key), operator === 'exists' || operator === '!' ? [null] : values);
    return ['exists', 'notin', '!='].includes(operator) ? not(test) : test;
  }),
});

export const hasPodLabels = (end: ConnectionEnd, selector: Selector): Formula =>
  allOf(
    isPod(end),
    matchesSelector(selector, (key) => `${end}.label:${key}`),
  );

const isInFutureNamespace = (end: ConnectionEnd, existing: NamespaceLabels): Formula =>
  not(isOneOf(`${end}.namespace`, [null, ...existing.keys()]));

export const hasNamespaceLabels = (end: ConnectionEnd, selector: Selector, existing: NamespaceLabels): Formula =>
  anyOf([
    isOneOf(
      `${end}.namespace`,
      [...existing].flatMap(([name, labels]) => (selector.matches(labels) ? [name] : [])),
    ),
    allOf(
      isInFutureNamespace(end, existing),
      matchesSelector(selector, (key) => (key === nameLabel ? `${end}.namespace` : `${end}.namespaceLabel:${key}`)),
    ),
  ]);

/** Matches future namespaces that have a label which only the named namespace has today. */
function resemblesNamespace(end: ConnectionEnd, name: string, existing: NamespaceLabels): Formula {
  const others = [...existing].flatMap(([other, labels]) => (other === name ? [] : [labels]));
  const tests = Object.entries(existing.get(name) ?? {}).map(([key, value]) => {
    const variable = `${end}.namespaceLabel:${key}`;
    if (key === nameLabel || others.some((labels) => labels[key] === value)) return false;
    return others.some((labels) => Object.hasOwn(labels, key))
      ? isOneOf(variable, [value])
      : not(isOneOf(variable, [null]));
  });
  return allOf(isInFutureNamespace(end, existing), anyOf(tests));
}

export const usesPort = ({ protocol = 'TCP', port, endPort }: NetworkPolicyPort): Formula =>
  allOf(
    isOneOf('protocol', [protocol]),
    typeof port !== 'number' || isBetween('port', BigInt(port), BigInt(endPort ?? port)),
  );

/**
 * The connections of a task's flows. A policy may identify a namespace by a label that no other one has, so a set that
 * `isUpperBound` also includes future namespaces with such a label.
 */
export function connectionsOf(flows: readonly TrafficFlow[], existing: NamespaceLabels, isUpperBound = false): Formula {
  const matchesEnd = (end: ConnectionEnd, { namespace, namespaces, pods, cidr, except = [] }: TrafficEnd = {}) =>
    allOf(
      !namespace ||
        anyOf([isInNamespace(end, namespace), isUpperBound && resemblesNamespace(end, namespace, existing)]),
      !namespaces || hasNamespaceLabels(end, parseSelector(namespaces), existing),
      !pods || hasPodLabels(end, parseSelector(pods)),
      !cidr || isInBlock(end, { cidr, except }),
    );
  return anyOf(
    flows.map(({ from, to, ports }) =>
      allOf(
        matchesEnd('from', from),
        matchesEnd('to', to),
        !ports || anyOf(ports.flatMap((entry) => parsePortEntry(entry) ?? []).map(usesPort)),
      ),
    ),
  );
}

/** The connections that can occur. If the Pod network is unknown, a Pod may have any address. */
export function possibleConnections(podRanges: readonly string[]): Formula {
  const hasValidAddress = (end: ConnectionEnd): Formula => {
    const isInPodNetwork = anyOf(podRanges.map((range) => isInRange(end, range)));
    return allOf(
      isBetween(`${end}.address`, 0n, firstIpv6 + (1n << 128n) - 1n),
      podRanges.length === 0 || anyOf([allOf(isPod(end), isInPodNetwork), allOf(not(isPod(end)), not(isInPodNetwork))]),
    );
  };
  return allOf(
    isOneOf('protocol', protocols),
    isBetween('port', 1n, BigInt(highestPort)),
    anyOf([isPod('from'), isPod('to')]),
    hasValidAddress('from'),
    hasValidAddress('to'),
  );
}
