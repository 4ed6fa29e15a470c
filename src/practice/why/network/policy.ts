// Explains a connection that NetworkPolicies deny. A near miss is a rule that allows it once one field is relaxed.
import { formatLabelSelector, formatLabels } from '#kubernetes/apimachinery/labels.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { type ConnectionPeer, findBlockingDirection, findSelectingPolicies } from '#kubernetes/network/policies.ts';
import type { Json } from '#lib/json.ts';
import { locateInPod } from '../hosts/locations.ts';
import { kubectlCommand, locate, sentence, step } from '../steps.ts';
import type { Answer, Cause, Step, WhyContext } from '../types.ts';
import { createNetworkView, describePeer, findOnly, formatList } from './peers.ts';

interface DeniedConnection {
  from: ConnectionPeer;
  to: ConnectionPeer;
  port: number;
  protocol: string;
  /** The port to which the client connected, if a Service translated it. */
  servicePort?: number | undefined;
}

type PolicyObjects = Parameters<typeof findBlockingDirection>[0]['view'];

interface NearMiss {
  kind: 'ports' | 'peers' | 'podSelector' | 'namespaceSelector';
  policy: KubeObject;
  rule: Json;
  peer?: Json;
  field: string;
  /** The rule with that field relaxed. */
  relaxed: Json;
}

const fieldsOf = { Ingress: ['ingress', 'from'], Egress: ['egress', 'to'] } as const;
type Direction = keyof typeof fieldsOf;

/** The ways to relax one field of a rule. The narrower ones come first. */
function listRelaxations(policy: KubeObject, rule: Json, path: string, side: string): NearMiss[] {
  const peers: Json[] = rule[side] ?? [];
  const ofPeers = peers.flatMap((peer, i) =>
    (peer.ipBlock ? [] : (['podSelector', 'namespaceSelector'] as const)).map(
      (kind): NearMiss => ({
        kind,
        policy,
        rule,
        peer,
        field: `${path}.${side}[${i}].${kind}`,
        relaxed: { ...rule, [side]: [{ ...peer, [kind]: {} }] },
      }),
    ),
  );
  const portField = rule.ports?.length === 1 ? `${path}.ports[0]` : `${path}.ports`;
  return [
    { kind: 'ports', policy, rule, field: portField, relaxed: { ...rule, ports: [] } },
    ...ofPeers,
    { kind: 'peers', policy, rule, field: `${path}.${side}`, relaxed: { ...rule, [side]: [] } },
  ];
}

const isForDns = ({ ports = [] }: Json): boolean => ports.length > 0 && ports.every(({ port }: Json) => port === 53);

/** Returns at most one near miss for each rule, or undefined if the policies allow the connection. */
export function findPolicyDenial(
  { from, to, port, protocol }: DeniedConnection,
  view: PolicyObjects,
): { direction: Direction; policies: KubeObject[]; misses: NearMiss[] } | undefined {
  const decide = (policies: Json[]) =>
    findBlockingDirection(
      {
        view: { policies: () => policies, labelsOfNamespace: (name) => view.labelsOfNamespace(name) },
        enforces: () => true,
      },
      from,
      to,
      port,
      protocol,
    );
  const direction = decide(view.policies());
  const own = direction === 'Ingress' ? to.pod : from.pod;
  if (!direction || !own) return undefined;

  const [list, side] = fieldsOf[direction];
  const policies = findSelectingPolicies(view.policies(), direction, own);
  const allows = ({ policy, relaxed }: NearMiss): boolean =>
    !decide([{ ...policy, spec: { ...policy.spec, policyTypes: [direction], [list]: [relaxed] } }]);
  const misses = policies.flatMap((policy) =>
    (policy.spec[list] ?? []).flatMap((rule: Json, i: number) => {
      // A rule for DNS says nothing about other traffic, and the other rules say nothing about DNS.
      if (isForDns(rule) !== (port === 53)) return [];
      const found = listRelaxations(policy, rule, `spec.${list}[${i}]`, side).filter(allows);
      const selectors = found.filter(({ peer }) => peer);
      return found.find(({ kind }) => kind === 'ports') ?? findOnly(selectors) ?? found.at(-1) ?? [];
    }),
  );
  return { direction, policies, misses };
}

const formatPeers = (peers: readonly Json[]): string =>
  peers
    .map((peer) =>
      Object.entries<Json>(peer)
        .map(
          ([key, value]) =>
            `${key} ${key === 'ipBlock' ? [value.cidr, ...(value.except ?? [])].join(' except ') : formatLabelSelector(value).replace('<none>', '{}')}`,
        )
        .join(' + '),
    )
    .join('; ');

function describePortMiss({ policy, rule, field }: NearMiss, { port, protocol, servicePort }: DeniedConnection): Cause {
  const ports: Json[] = rule.ports;
  const allowed = formatList(
    ports.map((each) => `${each.port ?? '*'}${each.endPort ? `-${each.endPort}` : ''}/${each.protocol ?? 'TCP'}`),
  );
  const isServicePort = servicePort !== port && ports.some((each) => each.port === servicePort);
  const params = { name: policy.metadata.name, allowed, port, protocol, servicePort: servicePort ?? port };
  return {
    text: sentence(isServicePort ? 'policy.servicePort' : 'policy.port', params),
    where: [locate(policy, field)],
  };
}

function describePeerMiss(miss: NearMiss, other: ConnectionPeer, side: string, context: WhyContext): Answer {
  const { kind, policy, peer, field } = miss;
  const { name, namespace: home = '' } = policy.metadata;
  const { pod } = other;
  const where = [locate(policy, field)];
  if (kind === 'peers' || !pod) {
    const params = { name, peers: formatPeers(miss.rule[side]), other: describePeer(other.ip, pod) };
    return { steps: [], cause: { text: sentence('policy.peers', params), where } };
  }

  const { namespace = '' } = pod.metadata;
  if (kind === 'namespaceSelector' && !peer.namespaceSelector)
    return {
      steps: [],
      cause: { text: sentence('policy.sameNamespace', { name, home, namespace, pod: pod.metadata.name }), where },
    };

  const labeled = kind === 'podSelector' ? pod : context.client.get('namespaces', namespace);
  const params = { name, selector: formatLabelSelector(peer[kind]), kind: labeled.kind, other: labeled.metadata.name };
  const labels = formatLabels(labeled.metadata.labels);
  const exists = labeled !== pod || context.client.find('pods', pod.metadata.name, namespace) !== undefined;
  const steps: Step[] = exists
    ? [step(sentence('policy.labels', { ...params, labels }), kubectlCommand('get', labeled, '--show-labels'), labels)]
    : [];
  const alternative =
    labeled === pod ? locateInPod(pod, 'metadata.labels', context) : locate(labeled, 'metadata.labels');
  return { steps, cause: { text: sentence('policy.selector', params), where: [...where, alternative] } };
}

export function explainPolicyDenial(connection: DeniedConnection, context: WhyContext): Answer {
  const denial = findPolicyDenial(connection, createNetworkView(context));
  if (!denial) return { steps: [] };

  const { direction, policies, misses } = denial;
  const { from, to, port, protocol } = connection;
  const [own, other] = direction === 'Ingress' ? [to, from] : [from, to];
  const [list, side] = fieldsOf[direction];
  const names = policies.map(({ metadata }) => metadata.name);
  const params = {
    names: formatList(names),
    count: names.length,
    own: describePeer(own.ip, own.pod),
    other: describePeer(other.ip, other.pod),
    port,
    protocol,
  };
  const selected = step(
    sentence(`policy.selects${direction}`, params),
    `kubectl describe networkpolicy ${names.join(' ')} -n ${own.pod?.metadata.namespace}`,
    `Allowing ${list} traffic`,
  );

  // A rule that names this peer is closer than one that only has the port.
  const miss = findOnly(misses) ?? findOnly(misses.filter(({ kind, rule }) => kind === 'ports' && rule[side]?.length));
  if (miss?.kind === 'ports') return { steps: [selected], cause: describePortMiss(miss, connection) };
  if (miss) {
    const { steps, cause } = describePeerMiss(miss, other, side, context);
    return { steps: [selected, ...steps], cause };
  }

  const key = port === 53 && direction === 'Egress' ? 'policy.dns' : `policy.noRule${direction}`;
  return {
    steps: [selected],
    cause: { text: sentence(key, params), where: policies.map((policy) => locate(policy, `spec.${list}`)) },
  };
}
