// What the goals of the family have in common: the outline, scripts, hints and explanations that follow from the rules.

import type { DocsLink } from '../../labs/lab.ts';
import type { PassageId } from '../../labs/pages/references.ts';
import type { TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import type { ScriptLabels, TaskContent, TaskOutline, TaskScript } from '../family.ts';
import { applyCommand, taskScript } from '../scripts.ts';
import { code, gradedBy, type OptionalItems, paragraph, presentItems, taughtIn } from '../text.ts';
import { policyResource } from './checks.ts';
import type { PolicyMistake } from './mistakes.ts';
import { describeRule, type Policy, policyManifest, policySpec, servicePort, shapeOfRule } from './policy.ts';
import { listWorkloads, podPeersOf } from './setup.ts';

export const outlinePolicy = (
  title: string,
  minutes: number,
  { direction, rules }: Policy,
  ...shape: OptionalItems<string>
): TaskOutline => ({
  title,
  skills: [direction === 'ingress' ? 'network-policies' : 'egress-policies', 'pod-connectivity'],
  minutes,
  shape: [direction, ...rules.map(shapeOfRule), ...shape],
});

/** Returns the passage with the least common field of these rules. */
export function selectPolicyPassage({ direction, rules }: Pick<Policy, 'direction' | 'rules'>): PassageId {
  const scopes = rules.flatMap(({ peers }) => peers.map(({ scope }) => scope));
  if (rules.some(({ ports }) => ports.some(({ endPort }) => endPort))) return 'network-policies#allow-a-range-of-ports';
  if (direction === 'egress' || scopes.includes('cidr'))
    return 'network-policies#allow-egress-to-an-ip-range-and-to-dns';
  return scopes.every((scope) => scope === 'own')
    ? 'network-policies#allow-ingress-from-specific-pods'
    : 'network-policies#allow-ingress-from-another-namespace';
}

export const allowSteps = ({ rules, direction }: Policy) =>
  rules.map((rule, i) =>
    taughtIn(
      selectPolicyPassage({ direction, rules: [rule] }),
      gradedBy(`Allow ${describeRule(rule, direction)}.`, `rule-${i + 1}`),
    ),
  );

/** External hosts accept only web traffic, so a correct rule would seem to block a test connection. */
export const noteUnreachableRanges = ({ direction, rules }: Policy): string | false =>
  direction === 'egress' &&
  rules.some(({ peers, ports }) => ports.length > 0 && peers.some(({ scope }) => scope === 'cidr')) &&
  'The external hosts do not respond on the required ports yet.';

export const applyPolicies = (...policies: readonly Policy[]): string =>
  applyCommand(...policies.map((policy) => policyManifest(policy)));

export const deletePolicy = ({ name, namespace }: Policy): string =>
  `kubectl delete networkpolicy ${name} -n ${namespace}`;

/** `others` are the policies that the script gets right. */
export const mistakeScript = ({ name, effect, result }: PolicyMistake, ...others: readonly Policy[]): TaskScript =>
  taskScript(name, `The policy ${effect}.`, applyPolicies(...others, result));

export const expressionsScript = (...policies: readonly Policy[]): TaskScript =>
  taskScript(
    'match-expressions',
    'Writes the selectors with `matchExpressions`, which selects the same Pods as `matchLabels`.',
    applyCommand(...policies.map((policy) => policyManifest(policy, policySpec(policy, true)))),
  );

/** Wrong answers that fit every task: no traffic at all, and a policy in the wrong namespace. */
export const listBluntMistakes = (policy: Policy): TaskScript[] =>
  presentItems([
    policy.rules.length > 0 &&
      mistakeScript({
        name: 'no-rules',
        effect: 'has no rules, so it allows nothing',
        result: { ...policy, rules: [] },
      }),
    mistakeScript({
      name: 'default-namespace',
      effect: 'is created in the `default` namespace, so it does not apply to the Pods of the task',
      result: { ...policy, namespace: 'default' },
    }),
  ]);

export const dnsLabelNote = 'The DNS Pods have the label `k8s-app=kube-dns` in `kube-system`.';

/** One sentence for each feature of the rules that is easy to get wrong. */
export function explainRules({ rules, namespace }: Policy): string[] {
  const peers = rules.flatMap(podPeersOf);
  const ports = rules.flatMap((rule) => (rule.isDns ? [] : rule.ports));
  const viaService = rules.find(({ service }) => service);
  return presentItems([
    peers.some(({ scope, labels }) => scope !== 'own' && labels) &&
      'A `namespaceSelector` and a `podSelector` in the same list item must both match. In separate items, either one is enough.',
    peers.some(({ scope }) => scope === 'own') && `A \`podSelector\` alone matches only Pods in ${code(namespace)}.`,
    peers.some(({ scope }) => scope === 'named') &&
      'Every namespace has the label `kubernetes.io/metadata.name`, which selects it by name.',
    peers.some(({ scope }) => scope === 'team') &&
      'A `namespaceSelector` matches the labels of namespaces, including those that are created later.',
    peers.some(({ scope }) => scope === 'all') && 'An empty `namespaceSelector` matches every namespace.',
    rules.some((rule) => rule.peers.some(({ scope }) => scope === 'cidr')) &&
      'An `ipBlock` matches the addresses in its `cidr`, except for the ranges in `except`. A single address is a `/32` range.',
    rules.some((rule) => rule.peers.length > 1) && 'A connection needs to match only one of the peers of a rule.',
    rules.filter(({ isDns }) => !isDns).length > 1 && 'Peers with different ports need separate rules.',
    viaService &&
      `Policies apply after the Service address is translated, so the rule needs the Service's \`targetPort\`, ${code(viaService.ports[0]?.port ?? '')}, and not its port ${code(servicePort)}.`,
    ports.some(({ protocol }) => protocol === 'UDP') && 'The `protocol` of a port defaults to TCP.',
    ports.some(({ endPort }) => endPort) && '`port` and `endPort` define a range.',
    rules.some(({ isDns, peers: own }) => isDns && own.length > 0) && dnsLabelNote,
    rules.some(({ peers: own }) => own.length === 0) && 'A rule without `to` matches every destination.',
  ]);
}

export const explainIsolation = ({ direction }: Policy): string =>
  paragraph(
    `Once a policy of the type ${code(direction === 'ingress' ? 'Ingress' : 'Egress')} selects a Pod, only the ${direction} traffic that a rule allows gets through.`,
    direction === 'egress' && 'Set `policyTypes` explicitly, because the default always includes `Ingress`.',
  );

export function policyDocs({ rules }: Policy): DocsLink[] {
  const hasRange = rules.some(({ ports }) => ports.some(({ endPort }) => endPort));
  const section = rules.length === 0 ? 'Default policies' : 'The NetworkPolicy resource';
  return [section, ...(hasRange ? ['Targeting a range of ports'] : [])].map((heading) =>
    kubernetesDocs('Network Policies', 'concepts/services-networking/network-policies', 'network policy', heading),
  );
}

/**
 * The fields that follow from the policies at the start, and from those that the Pods must exist for. The first of the
 * latter is the subject of the task.
 */
export function describeEnvironment(
  initial: readonly Policy[],
  subjects: readonly [Policy, ...Policy[]],
): Pick<TaskContent, 'namespace' | 'docs' | 'setup'> {
  const [{ namespace }] = subjects;
  return {
    namespace,
    docs: subjects.flatMap((policy) => [policy, { ...policy, rules: policy.rules.slice(-1) }]).flatMap(policyDocs),
    setup: [...listWorkloads(subjects), ...initial.map((policy) => policyManifest(policy))],
  };
}

/** Grades "Do not modify the Pods", and "Do not modify or delete" for the policies in `kept`. */
export function createProtectionCheck(
  subjects: readonly Policy[],
  kept: readonly Policy[],
  paths?: string[],
): TaskCheck {
  const namespaces = listWorkloads(subjects).filter(({ kind }) => kind === 'Namespace');
  return {
    id: 'unchanged',
    kind: 'unchanged',
    title: `The ${paths ? 'files, the ' : ''}Pods${kept.length > 0 ? ' and the existing NetworkPolicies' : ''} are unchanged`,
    why: 'Other applications rely on the existing labels and policies, so changing them can open or block their traffic.',
    weight: 5,
    ...(paths && { paths }),
    objects: [
      ...namespaces.map(({ metadata }) => ({ resource: 'pods', namespace: metadata.name, allowRecreate: true })),
      ...kept.map(({ name, namespace }) => ({ resource: policyResource, namespace, name, allowRecreate: true })),
    ],
  };
}

/** `intended` are the policies of `createTrafficChecks`. Every mistake also fails the checks in `always`. */
export function labelMistakes(
  mistakes: readonly PolicyMistake[],
  intended: readonly Policy[],
  ...always: string[]
): ScriptLabels {
  const rules = intended.flatMap((policy) => policy.rules);
  return Object.fromEntries(
    mistakes.map(({ name, change, rule }) => [
      name,
      [...always, change && rule && `rule-${rules.indexOf(rule) + 1}`, change !== 'narrower' && 'denied'],
    ]),
  );
}
