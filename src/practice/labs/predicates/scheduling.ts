// Predicates on selectors, affinities, taints and tolerations.
import type {
  LabelSelector,
  LabelSelectorRequirement,
  Node,
  NodeSelectorTerm,
  PersistentVolume,
  Taint,
  Toleration,
} from '#kubernetes/apis/types.ts';
import { findPodSpec, type PodSource } from './containers.ts';

type AnySelector = LabelSelector & NodeSelectorTerm;

/** Lists `matchLabels` as `In` requirements, so that both spellings of a selector compare equal. */
export const listRequirements = (selector: AnySelector): Required<LabelSelectorRequirement>[] => [
  ...Object.entries(selector.matchLabels ?? {}).map(([key, value]) => ({ key, operator: 'In', values: [value] })),
  ...[...(selector.matchExpressions ?? []), ...(selector.matchFields ?? [])].map(({ key, operator, values = [] }) => ({
    key,
    operator,
    values,
  })),
];

/** Whether the selector matches nothing that lacks the label. */
export const requiresLabel = (selector: AnySelector, key: string, value: string): boolean =>
  listRequirements(selector).some(
    (each) => each.key === key && each.operator === 'In' && each.values.every((one) => one === value),
  );

export const describeRequirements = (selector: AnySelector): string[] => [
  ...new Set(listRequirements(selector).map(({ key, operator, values }) => `${key} ${operator} ${values}`.trim())),
];

/** The terms of the required node affinity of a Pod, a Pod template or a PersistentVolume. */
export function listNodeSelectorTerms(source: PodSource | PersistentVolume): NodeSelectorTerm[] {
  if (isPersistentVolume(source)) return source.spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const { nodeAffinity } = findPodSpec(source).affinity ?? {};
  return nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
}

const isPersistentVolume = (source: object): source is PersistentVolume =>
  'kind' in source && source.kind === 'PersistentVolume';

export const listRequiredTerms = (source: PodSource, affinity: 'podAffinity' | 'podAntiAffinity'): object[] =>
  findPodSpec(source).affinity?.[affinity]?.requiredDuringSchedulingIgnoredDuringExecution ?? [];

export const listPreferredTerms = (
  source: PodSource,
  affinity: 'nodeAffinity' | 'podAffinity' | 'podAntiAffinity',
): object[] => findPodSpec(source).affinity?.[affinity]?.preferredDuringSchedulingIgnoredDuringExecution ?? [];

export const listTaints = ({ spec }: Node): Taint[] => (spec?.taints ?? []).map((taint) => ({ value: '', ...taint }));

export const describeTaints = (node: Node): string[] =>
  listTaints(node).map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`);

export const listTolerations = (source: PodSource): Toleration[] =>
  (findPodSpec(source).tolerations ?? []).map((toleration) => ({ key: '', ...toleration }));
