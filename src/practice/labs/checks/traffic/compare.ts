// Compares the connections that a cluster's NetworkPolicies allow with a task's, and reports one example for each kind
// of difference.

import type { Labels } from '#kubernetes/apimachinery/labels.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { deepEqual } from '#lib/json.ts';
import type { LabCluster } from '../../labCluster.ts';
import { limitedPoints } from '../../score.ts';
import type { Finding } from '../kind.ts';
import { listIfAvailable, listInOwnNamespaces, listOwnNamespaces } from '../scope.ts';
import { allOf, anyOf, exactly, type Formula, not } from '../sets/formula.ts';
import { type ConnectionEnd, connectionsOf, type NamespaceLabels, possibleConnections } from './connections.ts';
import { describeDeciders } from './deciders.ts';
import { describeConnection, findConnection } from './example.ts';
import { allowedConnections, allowedInDirection, type PolicyEnvironment, type PolicySummary } from './policies.ts';
import type { TrafficFlow, TrafficSpec } from './spec.ts';

export interface TrafficBaseline {
  policies: PolicySummary[];
  namespaces: [name: string, labels: Labels][];
}

export interface TrafficEnvironment extends PolicyEnvironment {
  /** The address ranges of the Pod network. */
  podRanges: readonly string[];
}

const readPolicies = (world: LabCluster): PolicySummary[] =>
  listInOwnNamespaces(world, 'networkpolicies.networking.k8s.io').map(
    ({ metadata: { namespace = '', name }, spec }) => ({
      namespace,
      name,
      spec,
    }),
  );

const readNamespaces = (world: LabCluster): TrafficBaseline['namespaces'] =>
  listIfAvailable(world, 'namespaces').map(({ metadata: { name, labels = {} } }) => [name, labels]);

export function readTrafficBaseline(world: LabCluster): TrafficBaseline {
  const own = listOwnNamespaces(world);
  return {
    policies: readPolicies(world),
    namespaces: readNamespaces(world).filter(([name]) => own?.includes(name) ?? true),
  };
}

function readPodRanges(world: LabCluster): string[] {
  const kubeadm = listIfAvailable(world, 'configmaps', 'kube-system').find(
    ({ metadata }) => metadata.name === 'kubeadm-config',
  );
  const subnets = /podSubnet: *"?([^\s"]+)/.exec(kubeadm?.data?.ClusterConfiguration ?? '')?.[1]?.split(',');
  return subnets ?? listIfAvailable(world, 'nodes').flatMap(({ spec }) => spec?.podCIDRs ?? []);
}

export function readTrafficEnvironment(world: LabCluster): TrafficEnvironment {
  let pods: Pod[] | undefined;
  return {
    policies: readPolicies(world),
    namespaces: new Map(readNamespaces(world)),
    pods: () => (pods ??= listIfAvailable(world, 'pods')),
    podRanges: readPodRanges(world),
  };
}

/** The existing namespaces, with the labels that they had in the baseline. */
export const labelsAt = (start: TrafficBaseline, { namespaces }: PolicyEnvironment): NamespaceLabels =>
  new Map([...namespaces, ...start.namespaces.filter(([name]) => namespaces.has(name))]);

/** A set of connections that must be empty, and how to report a member of it. */
interface TrafficViolation {
  kind: 'missing' | 'excess' | 'blocked';
  connections: Formula;
}

/** Without `start`, the connections in `keep` are not compared. */
export function listViolations(
  { allow = [], deny = [], keep = [], tolerate = [] }: TrafficSpec,
  current: TrafficEnvironment,
  start: TrafficBaseline | undefined,
): TrafficViolation[] {
  const { namespaces } = current;
  const allowed = allowedConnections(current);
  const denied = connectionsOf(deny, namespaces);
  const isJudged = not(connectionsOf([...allow, ...tolerate], namespaces, true));
  const initial = start && {
    ...current,
    policies: start.policies,
    namespaces: labelsAt(start, current),
  };
  const hasChanged =
    initial && !deepEqual([initial.policies, [...initial.namespaces]], [current.policies, [...namespaces]]);
  const kept = hasChanged ? connectionsOf(keep, namespaces) : false;
  const wasAllowed = hasChanged ? allowedConnections(initial) : false;
  const possible = possibleConnections(current.podRanges);
  return [
    { kind: 'missing', connections: allOf(possible, connectionsOf(allow, namespaces), not(allowed)) },
    { kind: 'excess', connections: allOf(possible, anyOf([denied, allOf(kept, not(wasAllowed))]), isJudged, allowed) },
    { kind: 'blocked', connections: allOf(possible, kept, not(denied), isJudged, wasAllowed, not(allowed)) },
  ];
}

export function reportViolation({ kind, connections }: TrafficViolation, current: TrafficEnvironment): Finding[] {
  const { namespaces } = current;
  const connection = findConnection(connections, namespaces);
  if (!connection) return [];

  const isOutside = (set: Formula, free?: string): boolean =>
    findConnection(allOf(possibleConnections(current.podRanges), exactly(connection, free), not(set)), namespaces) !==
    undefined;
  const dependsOnAddress = (end: ConnectionEnd): boolean => isOutside(connections, `${end}.address`);
  const describe = (verb: string): string => describeConnection(connection, verb, namespaces, dependsOnAddress);
  const source = describeDeciders(current, (set) => !isOutside(set));
  if (kind === 'excess')
    return [
      {
        expected: 'only the traffic that the task allows',
        found: describe('can also connect'),
        source,
        maxPoints: limitedPoints,
      },
    ];
  if (kind === 'blocked')
    return [{ expected: 'other traffic is not affected', found: describe('can no longer connect'), source }];

  const direction = isOutside(allowedInDirection('Egress', current)) ? 'egress' : 'ingress';
  return [{ expected: describe('can connect'), found: `no ${direction} rule allows it`, source }];
}

const dnsQueries: TrafficFlow = { to: { pods: 'k8s-app=kube-dns' }, ports: ['UDP/53', 'TCP/53'] };

/** Allowing DNS is a habit that other tasks teach, so it is a slight excess unless there is another one. */
function reportExcess(violation: TrafficViolation, current: TrafficEnvironment): Finding[] {
  const findings = reportViolation(violation, current);
  if (findings.length === 0) return [];

  const connections = allOf(violation.connections, not(connectionsOf([dnsQueries], current.namespaces)));
  const harmful = reportViolation({ ...violation, connections }, current);
  return harmful.length > 0
    ? harmful
    : findings.map(({ maxPoints: _, ...finding }) => ({ ...finding, isSlight: true }));
}

export function compareTraffic(
  spec: TrafficSpec,
  current: TrafficEnvironment,
  start: TrafficBaseline | undefined,
): Finding[] {
  return listViolations(spec, current, start).flatMap((violation) =>
    violation.kind === 'excess' ? reportExcess(violation, current) : reportViolation(violation, current),
  );
}
