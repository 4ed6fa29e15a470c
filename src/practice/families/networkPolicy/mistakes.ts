// The typical mistakes in a NetworkPolicy. They serve as wrong answers, as drafts to reject and as faults to repair.
import { type OptionalItems, presentItems } from '../text.ts';
import { oppositeOf, type Peer, type Policy, type Rule, servicePort } from './policy.ts';

interface Mistake<Result> {
  name: string;
  /** Completes a sentence whose subject is the policy or the script. */
  effect: string;
  result: Result;
  /** What the mistake does to the traffic of its rule. By default, it allows more. */
  change?: 'narrower' | 'different';
}

export type PolicyMistake = Mistake<Policy> & {
  /** The rule whose traffic is no longer allowed, if `change` is set. */
  rule?: Rule | undefined;
};

function listPeerMistakes(peer: Peer, ownNamespace: string): OptionalItems<Mistake<Peer[]>> {
  if (peer.scope === 'cidr')
    return [
      {
        name: 'wider-range',
        effect: 'has a `/16` range, which also allows other networks',
        result: [{ ...peer, cidr: peer.cidr.replace(/\d+\.0\/24$/, '0.0/16') }],
      },
      peer.except !== undefined && {
        name: 'no-except',
        effect: 'omits `except`, which allows the whole range',
        result: [{ ...peer, except: undefined }],
      },
    ];
  const everyPod = { ...peer, labels: undefined };
  const local: Peer = { ...peer, scope: 'own', namespace: ownNamespace };
  const isRemote = peer.scope !== 'own';
  return [
    isRemote &&
      peer.labels && {
        name: 'separate-selectors',
        effect: 'has `namespaceSelector` and `podSelector` in separate list items, so matching either one is enough',
        result: [everyPod, local],
      },
    isRemote && {
      name: 'no-namespace-selector',
      effect: "has a peer without a `namespaceSelector`, which matches only Pods in the policy's own namespace",
      result: [local],
      change: peer.scope === 'all' ? 'narrower' : 'different',
    },
    peer.labels && {
      name: 'any-pod',
      effect: "ignores the labels of the peer's Pods, which also allows the other Pods in their namespace",
      result: [everyPod],
    },
  ];
}

function listRuleMistakes(rule: Rule, namespace: string): Mistake<Rule>[] {
  const { ports, service, isDns } = rule;
  const [peer, ...otherPeers] = rule.peers;
  const changePorts = (
    name: string,
    effect: string,
    changed: Rule['ports'],
    change?: Mistake<Rule>['change'],
  ): Mistake<Rule> => ({ name, effect, ...(change && { change }), result: { ...rule, ports: changed } });
  const tcpPorts = ports.filter(({ protocol }) => protocol === 'TCP');
  if (isDns)
    return [
      changePorts('dns-over-tcp', 'allows DNS only over TCP, although lookups use UDP first', tcpPorts, 'narrower'),
    ];
  return presentItems([
    ...presentItems(peer && listPeerMistakes(peer, namespace)).map((mistake) => ({
      ...mistake,
      result: { ...rule, peers: [...mistake.result, ...otherPeers] },
    })),
    ports.length > 0 && changePorts('no-ports', 'has a rule without `ports`, which allows every port', []),
    service !== undefined &&
      changePorts(
        'service-port',
        "allows the Service's port, although policies match the port of the Pod",
        [{ protocol: 'TCP', port: servicePort }],
        'different',
      ),
    tcpPorts.length < ports.length &&
      changePorts(
        'default-protocol',
        'uses the default protocol, TCP, for the UDP port',
        ports.map((port) => ({ ...port, protocol: 'TCP' })),
        'different',
      ),
    ports.some(({ endPort }) => endPort) &&
      changePorts(
        'no-end-port',
        'omits `endPort`, which allows only the first port of the range',
        ports.map(({ protocol, port }) => ({ protocol, port })),
        'narrower',
      ),
  ]);
}

/** Lists one mistake of each kind. The rules before `firstRule` are left as they are. */
export function listMistakes(policy: Policy, firstRule = 0): PolicyMistake[] {
  const { rules, namespace, direction, app } = policy;
  const [first, second, ...rest] = rules.filter(({ isDns }) => !isDns);
  const onAllPorts = rules.find(({ ports }) => ports.length === 0);
  const mistakes = presentItems<PolicyMistake>([
    ...rules.flatMap((rule, i) =>
      listRuleMistakes(rule, namespace).map(
        (mistake) =>
          i >= firstRule && { ...mistake, rule, result: { ...policy, rules: rules.with(i, mistake.result) } },
      ),
    ),
    first &&
      second && {
        name: 'one-rule',
        ...(onAllPorts && { change: 'narrower', rule: onAllPorts }),
        effect: 'has both peers in one rule, so both get the same ports',
        result: {
          ...policy,
          rules: [
            { peers: [...first.peers, ...second.peers], ports: [...first.ports, ...second.ports] },
            ...rest,
            ...rules.filter(({ isDns }) => isDns),
          ],
        },
      },
    app !== undefined && {
      name: 'all-pods',
      effect: 'has an empty `spec.podSelector`, which applies it to every Pod in the namespace',
      result: { ...policy, app: undefined },
    },
  ]);
  const unique = mistakes.filter(({ name }, i) => mistakes.findIndex((other) => other.name === name) === i);
  return direction === 'egress' && rules.length > 1 && rules.at(-1)?.isDns
    ? [
        ...unique,
        {
          name: 'no-dns',
          change: 'narrower',
          rule: rules.at(-1),
          effect: 'has no rule for DNS, so the Pods cannot resolve names',
          result: { ...policy, rules: rules.slice(0, -1) },
        },
      ]
    : unique;
}

export const bothTypesMistake = (policy: Policy): PolicyMistake => ({
  name: 'both-types',
  effect: `lists both policy types, which also denies all ${oppositeOf(policy.direction)} traffic`,
  result: { ...policy, hasBothTypes: true },
});
