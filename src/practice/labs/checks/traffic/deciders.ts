// Names the NetworkPolicies and the rules that decide one connection, so that the user knows what to edit.
import { formatFieldValue } from '../differences.ts';
import type { Formula } from '../sets/formula.ts';
import { allowedInDirection, type PolicyEnvironment, type PolicySummary } from './policies.ts';

type Direction = 'Ingress' | 'Egress';

const ends = { Ingress: 'destination', Egress: 'source' };
const ruleFields = { Ingress: 'ingress', Egress: 'egress' } as const;
const maxRuleLength = 200;

const describePolicy = ({ namespace, name, spec }: PolicySummary): string =>
  `NetworkPolicy ${namespace}/${name} (podSelector: ${formatFieldValue(spec.podSelector?.matchExpressions ? spec.podSelector : (spec.podSelector?.matchLabels ?? {}))})`;

/** `contains` tests whether the connection is in a set. */
export function describeDeciders(environment: PolicyEnvironment, contains: (set: Formula) => boolean): string {
  const allows = (policy: PolicySummary, direction: Direction, rules: readonly object[]): boolean => {
    const spec = { ...policy.spec, [ruleFields[direction]]: rules };
    return contains(allowedInDirection(direction, { ...environment, policies: [{ ...policy, spec }] }));
  };
  const decide = (direction: Direction): { isAllowed: boolean; text: string } => {
    const field = ruleFields[direction];
    const selecting = environment.policies.filter((policy) => !allows(policy, direction, []));
    if (selecting.length === 0)
      return { isAllowed: true, text: `no NetworkPolicy selects the ${ends[direction]} for ${direction}` };
    for (const policy of selecting)
      for (const [i, rule] of (policy.spec[field] ?? []).entries())
        if (allows(policy, direction, [rule])) {
          const text = `${field}[${i}] of ${describePolicy(policy)} allows it: ${formatFieldValue(rule, maxRuleLength)}`;
          return { isAllowed: true, text };
        }
    const policies = selecting.map((policy) => {
      const rules = policy.spec[field] ?? [];
      return `${describePolicy(policy)} with ${rules.length > 0 ? `${field}: ${formatFieldValue(rules, maxRuleLength)}` : 'no rules'}`;
    });
    return {
      isAllowed: false,
      text: `the ${ends[direction]} is isolated for ${direction} by ${policies.join(', and by ')}`,
    };
  };
  const decisions = [decide('Egress'), decide('Ingress')];
  const denial = decisions.find(({ isAllowed }) => !isAllowed);
  return denial?.text ?? decisions.map(({ text }) => text).join(', and ');
}
