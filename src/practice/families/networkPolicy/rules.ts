// Draws the policies and rules of a task.
import type { TaskDraw } from '../draw.ts';
import type { TaskLevel } from '../family.ts';
import { clientNames, containerPorts, namespaceNames, serverNames, teamNames } from '../names.ts';
import type { Direction, Peer, PodPeer, Policy, Port, Rule } from './policy.ts';

type PeerKind = 'own-pods' | 'named' | 'named-pods' | 'team' | 'team-pods' | 'all-pods' | 'cidr' | 'cidr-except';

const peerKinds: Readonly<Record<TaskLevel, readonly PeerKind[]>> = {
  1: ['own-pods', 'named', 'team', 'cidr'],
  2: ['own-pods', 'named', 'named-pods', 'named-pods', 'team-pods', 'all-pods', 'cidr-except'],
  3: ['own-pods', 'team', 'named-pods', 'team-pods', 'all-pods', 'cidr-except'],
};

/** The ranges for documentation, which are outside the cluster. */
const networks = ['192.0.2', '198.51.100', '203.0.113'];

/** A policy for one application, without rules. */
export function drawEmptyPolicy(draw: TaskDraw, direction: Direction): Policy {
  const app = draw.name(direction === 'ingress' ? serverNames : clientNames);
  const name = draw.pick([`${app}-${direction}`, `${app}-policy`, `restrict-${app}`]);
  return { name, namespace: draw.name(namespaceNames), app, direction, rules: [] };
}

export const defaultDenyOf = ({ namespace, direction }: Policy): Policy => ({
  name: 'default-deny',
  namespace,
  app: undefined,
  direction,
  rules: [],
});

/** Every peer gets its own names, so no peer contains another. */
export function drawPeer(draw: TaskDraw, { namespace, direction }: Policy, kind: PeerKind): Peer {
  if (kind === 'cidr' || kind === 'cidr-except') {
    const network = draw.name(networks);
    const except = `${network}.${draw.pick([`${draw.int(20, 120)}/32`, '128/25', '192/26'])}`;
    return { scope: 'cidr', cidr: `${network}.0/24`, except: kind === 'cidr' ? undefined : except };
  }
  const scope = (['own', 'named', 'team'] as const).find((prefix) => kind.startsWith(prefix)) ?? 'all';
  return {
    scope,
    namespace: scope === 'own' ? namespace : draw.name(namespaceNames),
    team: draw.name(teamNames),
    labels: kind.endsWith('-pods')
      ? { app: draw.name(direction === 'ingress' ? clientNames : serverNames) }
      : undefined,
  };
}

export const drawPort = (draw: TaskDraw): Port => ({
  protocol: 'TCP',
  port: Number(draw.name(containerPorts.map(String))),
});

function drawPorts(draw: TaskDraw, { app, direction, rules }: Policy, level: TaskLevel): Omit<Rule, 'peers'> {
  const port = drawPort(draw);
  const kinds = { 1: ['one', 'one', 'two', 'all'], 2: ['one', 'one', 'two', 'service', 'udp'] } as const;
  const kind = draw.pick(level === 3 ? ['one', 'service', 'udp', 'range'] : kinds[level]);
  if (kind === 'all') return { ports: [] };
  if (kind === 'two') return { ports: [port, drawPort(draw)].sort((a, b) => a.port - b.port) };
  if (kind === 'udp') return { ports: [port, { protocol: 'UDP', port: draw.pick([5140, 8125]) }] };
  if (kind === 'range') return { ports: [{ ...port, endPort: port.port + draw.pick([10, 15, 20]) }] };

  const canUseService = kind === 'service' && direction === 'ingress' && !rules.some(({ service }) => service);
  return { ports: [port], ...(canUseService && app && { service: app }) };
}

/** Adds a rule with `peerCount` peers, whose scopes are neither excluded nor in the policy yet. */
export function addRule(
  draw: TaskDraw,
  policy: Policy,
  level: TaskLevel,
  peerCount = 1,
  excluded: readonly Peer['scope'][] = [],
): Policy {
  const ports = drawPorts(draw, policy, level);
  const used = policy.rules.flatMap(({ peers }) => peers);
  for (let i = 0; i < peerCount; i++) {
    // An address outside the cluster cannot reach a ClusterIP Service.
    const taken = [...excluded, ...used.map(({ scope }) => scope), ...(ports.service ? ['cidr'] : [])];
    const kinds = peerKinds[level].filter((kind) => !taken.some((scope) => kind.startsWith(scope)));
    used.push(drawPeer(draw, policy, draw.pick(kinds)));
  }
  return { ...policy, rules: [...policy.rules, { peers: used.slice(-peerCount), ...ports }] };
}

const dnsPods: PodPeer = { scope: 'named', namespace: 'kube-system', team: '', labels: { 'k8s-app': 'kube-dns' } };

export const drawDnsRule = (draw: TaskDraw): Rule => ({
  peers: draw.chance(0.6) ? [dnsPods] : [],
  ports: [
    { protocol: 'UDP', port: 53 },
    { protocol: 'TCP', port: 53 },
  ],
  isDns: true,
});

/** A complete policy. Above level 1, it has a second peer, a second rule or, for egress, a rule for DNS. */
export function drawPolicy(draw: TaskDraw, direction: Direction, level: TaskLevel): Policy {
  const hasSecondRule = level === 3 || (level === 2 && direction === 'ingress' && draw.chance());
  const peerCount = level === 2 && !hasSecondRule && draw.chance(0.4) ? 2 : 1;
  const first = addRule(draw, drawEmptyPolicy(draw, direction), level, peerCount);
  const policy = hasSecondRule ? addRule(draw, first, level === 3 ? 2 : 1) : first;
  return direction === 'egress' && level > 1 ? { ...policy, rules: [...policy.rules, drawDnsRule(draw)] } : policy;
}
