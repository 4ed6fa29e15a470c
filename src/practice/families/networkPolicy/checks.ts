// The checks of a task, which compare the traffic that the policies allow with the traffic that the task describes.

import type { CheckCondition } from '../../labs/checks/condition.ts';
import { compareTraffic, type TrafficEnvironment } from '../../labs/checks/traffic/compare.ts';
import type { TrafficFlow, TrafficSpec } from '../../labs/checks/traffic/spec.ts';
import { limitedPoints } from '../../labs/score.ts';
import type { TaskCheck } from '../checks.ts';
import type { MinimumPoints } from '../family.ts';
import { defeatedPoints } from '../points.ts';
import { plainText } from '../text.ts';
import {
  describeRule,
  flowsOf,
  oppositeOf,
  type Policy,
  peerField,
  policySpec,
  policyTypesOf,
  type Rule,
} from './policy.ts';
import { listWorkloads } from './setup.ts';

export const policyResource = 'networkpolicies.networking.k8s.io';

const nameLabel = 'kubernetes.io/metadata.name';

const anyTraffic: Rule = { peers: [], ports: [] };

/** The connections that the policy denies unless a rule allows them. */
const isolatedFlowsOf = (policy: Policy): TrafficFlow[] =>
  (policy.hasBothTypes ? (['ingress', 'egress'] as const) : [policy.direction]).flatMap((direction) =>
    flowsOf({ ...policy, direction }, anyTraffic),
  );

/** The starting state, as far as the comparison of traffic needs it. */
function describeStart(intended: readonly Policy[], initial: readonly Policy[]): TrafficEnvironment {
  const namespaces = listWorkloads([...intended, ...initial]).filter(({ kind }) => kind === 'Namespace');
  return {
    policies: initial.map((policy) => ({ ...policy, spec: policySpec(policy) })),
    namespaces: new Map(namespaces.map(({ metadata: { name, labels } }) => [name, { ...labels, [nameLabel]: name }])),
    pods: () => [],
    podRanges: ['10.0.0.0/8'],
  };
}

/** A rule for any peer cannot allow what the peer's own policies deny. DNS does not depend on the task's namespaces. */
function listRequiredFlows(policy: Policy, rule: Rule, intended: readonly Policy[]): TrafficFlow[] {
  const closed = rule.isDns
    ? intended
    : intended.filter(({ direction, hasBothTypes }) => hasBothTypes || direction !== policy.direction);
  const flows = flowsOf(policy, rule);
  if (rule.peers.length > 0 || closed.length === 0) return flows;
  const names = new Set(closed.map(({ namespace }) => namespace));
  const ends = [{ namespaces: `${nameLabel} notin (${[...names].join()})` }, { cidr: '8.0.0.0/7' }];
  return flows.flatMap((flow) => ends.map((end) => ({ ...flow, [peerField[policy.direction]]: end })));
}

/** For a policy that wrongly has both types at the start. `reverse` is that policy in its other direction. */
const createReopeningCheck = (reverse: Policy, intended: readonly Policy[]): TaskCheck => ({
  id: 'other-direction',
  kind: 'probe',
  title: `The ${reverse.direction} traffic is not restricted`,
  why: 'A policy type without rules denies all traffic in that direction.',
  weight: 30,
  traffic: { allow: listRequiredFlows(reverse, anyTraffic, intended) },
});

/** A Pod labeled as a DNS Pod in another namespace is not worth a deduction. */
const dnsTolerance = (policy: Policy, rule: Rule): TrafficFlow[] =>
  flowsOf(policy, rule).map((flow) => (flow.to ? { ...flow, to: { pods: 'k8s-app=kube-dns' } } : flow));

/** `intended` are the policies that describe the result. Each of their rules gets a check, and so does `revoked`. */
export function createTrafficChecks(
  intended: readonly Policy[],
  initial: readonly Policy[],
  revoked: TrafficFlow[] = [],
): TaskCheck[] {
  const grants = intended.flatMap((policy) =>
    policy.rules.map((rule) => ({
      policy,
      rule,
      allow: listRequiredFlows(policy, rule, intended),
      tolerate: rule.isDns ? dnsTolerance(policy, rule) : flowsOf(policy, rule),
    })),
  );
  const isolated = intended.flatMap(isolatedFlowsOf);
  const reopened = (intended.some(({ hasBothTypes }) => hasBothTypes) ? [] : initial)
    .filter(({ hasBothTypes }) => hasBothTypes)
    .map((policy) => ({ ...policy, direction: oppositeOf(policy.direction) }));
  const start = describeStart(intended, initial);
  // A check that already passes at the start only protects, and earns no points by itself.
  const compare = (traffic: TrafficSpec) =>
    ({ kind: 'probe', traffic, kept: compareTraffic(traffic, start, undefined).length === 0 }) as const;
  const ruleChecks = grants.map(({ policy, rule, allow }, i): TaskCheck => {
    const comparison = compare({ allow });
    return {
      id: `rule-${i + 1}`,
      title: `Allowed: ${plainText(describeRule(rule, policy.direction))}`,
      why: rule.isDns
        ? 'An egress policy also blocks DNS unless a rule allows it, so connections by hostname would fail.'
        : 'A rule that is too narrow breaks the application, and one with more ports exposes more than it needs.',
      ...(comparison.kept && initial.length > 0 ? { weight: 10, maxPoints: defeatedPoints } : { weight: 35 }),
      ...comparison,
    };
  });
  const tolerate = grants.flatMap((grant) => grant.tolerate);
  const denial = compare({ deny: isolated, ...(grants.length > 0 && { tolerate: [...tolerate, ...revoked] }) });
  const revocation: TaskCheck = {
    id: 'revoked',
    kind: 'probe',
    title: 'The connection is denied',
    why: 'Policies are additive, so a connection stays open while any rule allows it.',
    weight: 45,
    traffic: { deny: revoked, tolerate },
  };

  return [
    ...(revoked.length > 0 ? [revocation] : []),
    ...ruleChecks,
    ...reopened.map((reverse) => createReopeningCheck(reverse, intended)),
    {
      id: 'denied',
      title: grants.length > 0 ? 'No other peer or port is allowed' : 'The traffic is denied',
      why: 'NetworkPolicies are additive: a connection is allowed if no policy selects the Pod, or if any rule matches it.',
      ...(denial.kept ? { weight: 30, maxPoints: defeatedPoints } : { weight: 45 }),
      ...denial,
    },
    {
      id: 'other-traffic',
      kind: 'probe',
      title: 'Unrelated traffic is not affected',
      why: 'A policy isolates every Pod that it selects, in every direction that policyTypes lists.',
      weight: 10,
      // A repair has this prohibition in an item.
      maxPoints: limitedPoints,
      kept: true,
      traffic: { keep: [{}], tolerate: [...isolated, ...reopened.flatMap(isolatedFlowsOf)] },
    },
  ];
}

/** A policy that restricts nothing earns less than half of the points. */
export const denialPoints: MinimumPoints = { checks: ['denied'], points: 51 };

export const expectSelection = ({ app }: Policy): CheckCondition => {
  const selector = 'object.spec.?podSelector.orValue({})';
  return {
    that: app ? `requiresLabel(${selector}, "app", "${app}")` : `size(requirements(${selector})) == 0`,
    expect: `a podSelector for ${app ? `app=${app}` : 'all Pods'}`,
    found: `describeRequirements(${selector})`,
  };
};

/** The traffic checks accept any policies, so this one verifies that the named policy does its part. */
export function createPolicyCheck(policy: Policy): TaskCheck & { kind: 'object' } {
  const { name, namespace, direction, rules } = policy;
  const types = policyTypesOf(policy);
  const count = (field: string): string => `size(object.spec.?${field}.orValue([]))`;
  const ruleCount = `${count('ingress')} + ${count('egress')}`;
  return {
    id: `policy-${name}`,
    kind: 'object',
    title: `NetworkPolicy ${name} exists in namespace ${namespace}`,
    why: 'A policy applies only to Pods in its own namespace, and only in the directions that policyTypes lists.',
    weight: 8,
    resource: policyResource,
    namespace,
    name,
    conditions: [
      ...types.map((type) => ({
        that: `"${type}" in object.spec.policyTypes`,
        expect: `the policy type ${type}`,
        found: 'object.spec.policyTypes',
      })),
      rules.length > 0
        ? { that: `${count(direction)} > 0`, expect: `at least one ${direction} rule` }
        : { that: `${ruleCount} == 0`, expect: 'no rules' },
      expectSelection(policy),
    ],
  };
}
