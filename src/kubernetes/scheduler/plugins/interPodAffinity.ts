// Pod affinity and anti-affinity: the required and preferred terms of both the incoming Pod and existing Pods.
import { getOwn } from '#lib/json.ts';
import { matchesLabelSelector } from '../../apis/support/selectors.ts';
import type { Pod, PodAffinityTerm } from '../../apis/types.ts';
import { maxNodeScore, type NodeInfo, type SchedulerPlugin, type SchedulingCycle } from '../framework.ts';

type Labels = Readonly<Record<string, string>>;

interface AffinityTerm {
  key: string;
  matches(pod: Pod): boolean;
}

function termOf(owner: Pod, from: PodAffinityTerm, namespaceLabels: (name: string) => Labels): AffinityTerm {
  const labels = owner.metadata.labels ?? {};
  const expressions = (keys: string[] | undefined, operator: string) =>
    (keys ?? []).filter((key) => Object.hasOwn(labels, key)).map((key) => ({ key, operator, values: [labels[key]!] }));
  const selector = from.labelSelector && {
    ...from.labelSelector,
    matchExpressions: [
      ...(from.labelSelector.matchExpressions ?? []),
      ...expressions(from.matchLabelKeys, 'In'),
      ...expressions(from.mismatchLabelKeys, 'NotIn'),
    ],
  };
  const own = !from.namespaces?.length && !from.namespaceSelector;
  const inNamespace = (namespace: string): boolean =>
    own
      ? namespace === owner.metadata.namespace
      : (from.namespaces ?? []).includes(namespace) ||
        (from.namespaceSelector ? matchesLabelSelector(namespaceLabels(namespace), from.namespaceSelector) : false);
  return {
    key: from.topologyKey,
    matches: (pod) => inNamespace(pod.metadata.namespace ?? '') && matchesLabelSelector(pod.metadata.labels, selector),
  };
}

const required = 'requiredDuringSchedulingIgnoredDuringExecution';
const preferred = 'preferredDuringSchedulingIgnoredDuringExecution';

type RequiredTermsReader = (owner: Pod, sort: 'podAffinity' | 'podAntiAffinity') => AffinityTerm[];
type PreferredTermsReader = (
  owner: Pod,
  sort: 'podAffinity' | 'podAntiAffinity',
) => { term: AffinityTerm; weight: number }[];

function readersOf(cycle: SchedulingCycle): { terms: RequiredTermsReader; preferences: PreferredTermsReader } {
  const namespaceLabels = (name: string): Labels =>
    cycle.lister.list('namespaces').find((n) => n.metadata.name === name)?.metadata.labels ?? {};
  return {
    terms: (owner, sort) =>
      (owner.spec.affinity?.[sort]?.[required] ?? []).map((from) => termOf(owner, from, namespaceLabels)),
    preferences: (owner, sort) =>
      (owner.spec.affinity?.[sort]?.[preferred] ?? []).map((from) => ({
        term: termOf(owner, from.podAffinityTerm, namespaceLabels),
        weight: from.weight,
      })),
  };
}

/** Returns the topology domains, as `key=value`, in which an existing Pod satisfies `test`. */
function domainsWith(
  nodes: readonly NodeInfo[],
  terms: readonly AffinityTerm[],
  test: (term: AffinityTerm, pod: Pod) => boolean,
): Set<string> {
  const out = new Set<string>();
  for (const info of nodes) {
    for (const term of terms) {
      const value = getOwn(info.labels, term.key);
      if (value !== undefined && info.pods.some((pod) => test(term, pod))) out.add(`${term.key}=${value}`);
    }
  }
  return out;
}

function createFilter(
  cycle: SchedulingCycle,
  terms: RequiredTermsReader,
): (info: NodeInfo) => { reasons: string[]; final?: boolean } | undefined {
  const { pod, nodes } = cycle;
  const affinity = terms(pod, 'podAffinity');
  const anti = terms(pod, 'podAntiAffinity');
  const affinityDomains = domainsWith(nodes, affinity, (_, other) => affinity.every((t) => t.matches(other)));
  const avoided = domainsWith(nodes, anti, (term, other) => term.matches(other));
  const forbidden = new Set<string>();
  for (const info of nodes) {
    for (const other of info.pods) {
      for (const term of terms(other, 'podAntiAffinity'))
        if (Object.hasOwn(info.labels, term.key) && term.matches(pod))
          forbidden.add(`${term.key}=${info.labels[term.key]}`);
    }
  }

  // The first Pod of a group with affinity to itself may be placed in any domain.
  const first = affinity.length > 0 && affinityDomains.size === 0 && affinity.every((t) => t.matches(pod));
  return (info) => {
    const at = (term: AffinityTerm) => `${term.key}=${info.labels[term.key]}`;
    if (affinity.some((t) => !Object.hasOwn(info.labels, t.key) || (!first && !affinityDomains.has(at(t)))))
      return { reasons: ["node(s) didn't match pod affinity rules"], final: true };
    if (anti.some((t) => Object.hasOwn(info.labels, t.key) && avoided.has(at(t))))
      return { reasons: ["node(s) didn't match pod anti-affinity rules"] };
    const keys = Object.keys(info.labels).map((key) => `${key}=${info.labels[key]}`);
    if (forbidden.size && keys.some((key) => forbidden.has(key)))
      return { reasons: ["node(s) didn't satisfy existing pods anti-affinity rules"] };
    return undefined;
  };
}

/** The scoring weight of an existing Pod's required affinity term (hardPodAffinityWeight). */
const hardWeight = 1;

function createScorer(
  cycle: SchedulingCycle,
  { terms, preferences }: ReturnType<typeof readersOf>,
): (nodes: readonly NodeInfo[]) => number[] {
  const { pod } = cycle;
  const own = [
    ...preferences(pod, 'podAffinity').map((w) => ({ ...w })),
    ...preferences(pod, 'podAntiAffinity').map((w) => ({ ...w, weight: -w.weight })),
  ];
  const domainScores = new Map<string, number>();
  const count = (key: string, info: NodeInfo, weight: number) => {
    const value = getOwn(info.labels, key);
    if (value !== undefined) domainScores.set(`${key}=${value}`, (domainScores.get(`${key}=${value}`) ?? 0) + weight);
  };
  const countPod = (other: Pod, info: NodeInfo): void => {
    for (const { term, weight } of own) if (term.matches(other)) count(term.key, info, weight);
    for (const term of terms(other, 'podAffinity')) if (term.matches(pod)) count(term.key, info, hardWeight);
    for (const { term, weight } of preferences(other, 'podAffinity'))
      if (term.matches(pod)) count(term.key, info, weight);
    for (const { term, weight } of preferences(other, 'podAntiAffinity'))
      if (term.matches(pod)) count(term.key, info, -weight);
  };
  for (const info of cycle.nodes) for (const other of info.pods) countPod(other, info);
  return (nodes) => {
    const raw = nodes.map((info) =>
      Object.keys(info.labels).reduce((sum, key) => sum + (domainScores.get(`${key}=${info.labels[key]}`) ?? 0), 0),
    );
    const max = Math.max(...raw);
    const min = Math.min(...raw);
    return raw.map((score) => (max > min ? Math.floor((maxNodeScore * (score - min)) / (max - min)) : 0));
  };
}

export const interPodAffinity: SchedulerPlugin = {
  name: 'InterPodAffinity',
  weight: 2,
  prepare: (cycle) => {
    const readers = readersOf(cycle);
    return { filter: createFilter(cycle, readers.terms), score: createScorer(cycle, readers) };
  },
};
