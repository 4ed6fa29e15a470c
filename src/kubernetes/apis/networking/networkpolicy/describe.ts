// The output of `kubectl describe networkpolicy`: the allowed ingress and egress traffic of the selected Pods.
import { formatLabelSelector } from '../../../apimachinery/labels.ts';
import type { Describer } from '../../describe/contract.ts';
import type { DescribeWriter } from '../../describe/describeWriter.ts';
import { formatGoTimestamp, orNone, writeLabelsAndAnnotations, writeName } from '../../describe/metadata.ts';
import type {
  LabelSelector,
  NetworkPolicy,
  NetworkPolicyEgressRule,
  NetworkPolicyIngressRule,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../types.ts';

interface Direction {
  type: 'Ingress' | 'Egress';
  word: 'ingress' | 'egress';
  /** The field of a rule that holds the peers; `title` is its label in the output. */
  peers: 'from' | 'to';
  title: 'From' | 'To';
  end: 'source' | 'destination';
}

const directions: readonly Direction[] = [
  { type: 'Ingress', word: 'ingress', peers: 'from', title: 'From', end: 'source' },
  { type: 'Egress', word: 'egress', peers: 'to', title: 'To', end: 'destination' },
];

function writePorts(out: DescribeWriter, ports: NetworkPolicyPort[] = []): void {
  if (ports.length === 0) out.row(2, 'To Port: <any> (traffic allowed to all ports)');
  for (const { protocol = 'TCP', port = '<nil>', endPort } of ports) {
    out.row(
      2,
      endPort === undefined ? `To Port: ${port}/${protocol}` : `To Port Range: ${port}-${endPort}/${protocol}`,
    );
  }
}

function writePeer(out: DescribeWriter, { podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer): void {
  if (namespaceSelector) out.row(3, `NamespaceSelector: ${formatLabelSelector(namespaceSelector)}`);
  if (podSelector) out.row(3, `PodSelector: ${formatLabelSelector(podSelector)}`);
  if (podSelector || namespaceSelector || !ipBlock) return;
  out.row(3, 'IPBlock:');
  out.row(4, `CIDR: ${ipBlock.cidr}`);
  out.row(4, `Except: ${(ipBlock.except ?? []).join(', ')}`);
}

function writeRules(
  out: DescribeWriter,
  rules: (NetworkPolicyIngressRule & NetworkPolicyEgressRule)[] = [],
  { word, peers, title, end }: Direction,
): void {
  if (rules.length === 0) out.row(2, `<none> (Selected pods are isolated for ${word} connectivity)`);
  rules.forEach((rule, i) => {
    if (i > 0) out.row(2, '----------');
    writePorts(out, rule.ports);
    const all = rule[peers] ?? [];
    if (all.length === 0) out.row(2, `${title}: <any> (traffic not restricted by ${end})`);
    for (const peer of all) {
      out.row(2, `${title}:`);
      writePeer(out, peer);
    }
  });
}

const selectsAll = ({ matchLabels, matchExpressions }: LabelSelector = {}): boolean =>
  Object.keys(matchLabels ?? {}).length === 0 && !matchExpressions?.length;

export const networkPolicyDescriber: Describer<NetworkPolicy> = {
  resource: 'networkpolicies.networking.k8s.io',
  events: 'none',
  describe(policy, out) {
    const { podSelector, policyTypes = [] } = policy.spec;
    writeName(out, policy);
    out.field('Created on', formatGoTimestamp(policy.metadata.creationTimestamp));
    writeLabelsAndAnnotations(out, policy);
    out.heading('Spec');
    out.row(
      1,
      `PodSelector:     ${selectsAll(podSelector) ? '<none> (Allowing the specific traffic to all pods in this namespace)' : formatLabelSelector(podSelector)}`,
    );

    for (const direction of directions) {
      const affects = policyTypes.includes(direction.type);
      out.row(1, affects ? `Allowing ${direction.word} traffic:` : `Not affecting ${direction.word} traffic`);
      if (affects) writeRules(out, policy.spec[direction.word], direction);
    }

    out.row(1, `Policy Types: ${orNone(policyTypes.join(', '))}`);
  },
};
