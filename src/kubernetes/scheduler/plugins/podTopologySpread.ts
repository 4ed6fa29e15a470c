// Spreads matching Pods across topology domains, either strictly or on a best-effort basis.
import { getOwn } from '#lib/json.ts';
import { controllerOf } from '../../apimachinery/object.ts';
import {
  matchesLabelSelector,
  matchesLabels,
  matchesRequiredNodeAffinity,
  toleratesAll,
} from '../../apis/support/selectors.ts';
import type { LabelSelector, Pod, PodSpec, Taint, TopologySpreadConstraint } from '../../apis/types.ts';
import {
  maxNodeScore,
  type NodeInfo,
  type PreparedPlugin,
  type SchedulerPlugin,
  type SchedulingCycle,
} from '../framework.ts';

interface Constraint {
  key: string;
  maxSkew: number;
  minDomains: number;
  matches(pod: Pod): boolean;
  counts(info: NodeInfo): boolean;
}

type ConstraintSource = Omit<TopologySpreadConstraint, 'whenUnsatisfiable'>;

const hostname = 'kubernetes.io/hostname';
/** The constraints for Pods of a Service or controller that specify none (upstream: systemDefaultConstraints). */
const systemDefaultConstraints = [
  { topologyKey: hostname, maxSkew: 3 },
  { topologyKey: 'topology.kubernetes.io/zone', maxSkew: 5 },
];

function constraintOf(
  spec: PodSpec,
  labels: Readonly<Record<string, string>>,
  namespace: string | undefined,
  from: ConstraintSource,
): Constraint {
  const extra = (from.matchLabelKeys ?? [])
    .filter((key: string) => Object.hasOwn(labels, key))
    .map((key: string) => ({ key, operator: 'In', values: [labels[key]!] }));
  const selector = from.labelSelector && {
    ...from.labelSelector,
    matchExpressions: [...(from.labelSelector.matchExpressions ?? []), ...extra],
  };
  const hard = (info: NodeInfo): Taint[] =>
    (info.node.spec?.taints ?? []).filter((t) => t.effect !== 'PreferNoSchedule');
  return {
    key: from.topologyKey,
    maxSkew: from.maxSkew,
    minDomains: from.minDomains ?? 1,
    matches: (pod) =>
      pod.metadata.namespace === namespace &&
      !pod.metadata.deletionTimestamp &&
      matchesLabelSelector(pod.metadata.labels, selector),
    counts: (info) =>
      (from.nodeAffinityPolicy === 'Ignore' || matchesRequiredNodeAffinity(spec, info.labels, info.name)) &&
      (from.nodeTaintsPolicy !== 'Honor' || toleratesAll(spec.tolerations, hard(info))),
  };
}

/** Counts the matching Pods in each domain, considering only eligible nodes. */
function countDomains(
  constraint: Constraint,
  nodes: readonly NodeInfo[],
  keys: readonly string[],
): Map<string, number> {
  const domains = new Map<string, number>();
  for (const info of nodes) {
    if (!keys.every((key) => Object.hasOwn(info.labels, key)) || !constraint.counts(info)) continue;
    const domain = getOwn(info.labels, constraint.key) as string;
    domains.set(domain, (domains.get(domain) ?? 0) + info.pods.filter((pod) => constraint.matches(pod)).length);
  }
  return domains;
}

function createFilter(
  cycle: SchedulingCycle,
  constraints: readonly Constraint[],
): NonNullable<PreparedPlugin['filter']> {
  const keys = constraints.map((c) => c.key);
  const counted = constraints.map((constraint) => {
    const domains = countDomains(constraint, cycle.nodes, keys);
    const least = domains.size < constraint.minDomains ? 0 : Math.min(...domains.values());
    return { constraint, domains, least: Number.isFinite(least) ? least : 0 };
  });
  return (info) => {
    for (const { constraint, domains, least } of counted) {
      const domain = getOwn(info.labels, constraint.key);
      if (domain === undefined)
        return {
          reasons: ["node(s) didn't match pod topology spread constraints (missing required label)"],
          final: true,
        };
      const self = constraint.matches(cycle.pod) ? 1 : 0;
      if ((domains.get(domain) ?? 0) + self - least > constraint.maxSkew)
        return { reasons: ["node(s) didn't match pod topology spread constraints"] };
    }
    return undefined;
  };
}

/** Merges the selector of the Pod's controller with those of the Services that select the Pod. */
function defaultSelector(cycle: SchedulingCycle): LabelSelector | undefined {
  const { pod, lister } = cycle;
  const labels = pod.metadata.labels;
  if (!labels) return undefined;

  const matchLabels: Record<string, string> = {};
  for (const service of lister.list('services')) {
    const selector = service.spec?.selector;
    if (service.metadata.namespace === pod.metadata.namespace && selector && matchesLabels(labels, selector))
      Object.assign(matchLabels, selector);
  }

  const resources: Record<string, string> = {
    ReplicaSet: 'replicasets.apps',
    StatefulSet: 'statefulsets.apps',
    ReplicationController: 'replicationcontrollers',
  };
  const owner = controllerOf(pod);
  const resource = owner && resources[owner.kind];
  const selector =
    resource && owner ? lister.find(resource, owner.name, pod.metadata.namespace)?.spec?.selector : undefined;
  const own = selector?.matchLabels || selector?.matchExpressions ? selector : { matchLabels: selector ?? {} };
  Object.assign(matchLabels, own.matchLabels ?? {});

  const matchExpressions = own.matchExpressions ?? [];
  return Object.keys(matchLabels).length || matchExpressions.length ? { matchLabels, matchExpressions } : undefined;
}

function createScorer(
  cycle: SchedulingCycle,
  constraints: readonly Constraint[],
  all: boolean,
): NonNullable<PreparedPlugin['score']> {
  return (nodes) => {
    const keys = constraints.map((c) => c.key);
    const scored = nodes.filter((info) => !all || keys.every((key) => Object.hasOwn(info.labels, key)));
    const raw = new Map<string, number>(scored.map((info) => [info.name, 0]));
    for (const constraint of constraints) {
      const domains = countDomains(constraint, cycle.nodes, all ? keys : [constraint.key]);
      const size =
        constraint.key === hostname
          ? scored.length
          : new Set(scored.map((info) => getOwn(info.labels, constraint.key))).size;
      for (const info of scored) {
        const domain = getOwn(info.labels, constraint.key);
        if (domain === undefined) continue;
        raw.set(
          info.name,
          (raw.get(info.name) ?? 0) + (domains.get(domain) ?? 0) * Math.log(size + 2) + constraint.maxSkew - 1,
        );
      }
    }

    const rounded = new Map([...raw].map(([name, score]) => [name, Math.round(score)]));
    const max = Math.max(...rounded.values());
    const min = Math.min(...rounded.values());
    return nodes.map(({ name }) => {
      const score = rounded.get(name);
      if (score === undefined) return 0;
      return max === 0 ? maxNodeScore : Math.floor((maxNodeScore * (max + min - score)) / max);
    });
  };
}

export const podTopologySpread: SchedulerPlugin = {
  name: 'PodTopologySpread',
  weight: 2,
  prepare: (cycle) => {
    const { spec, pod } = cycle;
    const labels = pod.metadata.labels ?? {};
    const specified = spec.topologySpreadConstraints ?? [];
    const build = (from: ConstraintSource) => constraintOf(spec, labels, pod.metadata.namespace, from);
    const hard = specified.filter((c) => c.whenUnsatisfiable !== 'ScheduleAnyway').map(build);
    let soft = specified.filter((c) => c.whenUnsatisfiable === 'ScheduleAnyway').map(build);
    const selector = specified.length ? undefined : defaultSelector(cycle);
    if (selector) soft = systemDefaultConstraints.map((c) => build({ ...c, labelSelector: selector }));
    return {
      ...(hard.length ? { filter: createFilter(cycle, hard) } : {}),
      ...(soft.length ? { score: createScorer(cycle, soft, !selector) } : {}),
    };
  },
};
