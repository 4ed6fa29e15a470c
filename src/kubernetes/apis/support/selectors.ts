// Matches label selectors, node selectors and tolerations, for the scheduler and the controllers.
import type {
  LabelSelector,
  LabelSelectorRequirement,
  NodeSelector,
  NodeSelectorTerm,
  PodSpec,
  Taint,
  Toleration,
} from '../types.ts';

type Labels = Readonly<Record<string, string>>;

function matchesExpression(labels: Labels, expression: LabelSelectorRequirement): boolean {
  const value = Object.hasOwn(labels, expression.key) ? labels[expression.key] : undefined;
  const values: string[] = expression.values ?? [];
  const number = (text: string | undefined): number =>
    text !== undefined && /^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN;
  const operators: Record<string, () => boolean> = {
    In: () => value !== undefined && values.includes(value),
    NotIn: () => value === undefined || !values.includes(value),
    Exists: () => value !== undefined,
    DoesNotExist: () => value === undefined,
    Gt: () => number(value) > number(values[0]),
    Lt: () => number(value) < number(values[0]),
  };
  return operators[expression.operator]?.() ?? false;
}

/** Matches a metav1.LabelSelector. An absent selector matches no labels and an empty one matches all. */
export function matchesLabelSelector(labels: Labels | undefined, selector: LabelSelector | undefined): boolean {
  if (!selector) return false;
  const have = labels ?? {};
  for (const key in selector.matchLabels ?? {}) if (have[key] !== selector.matchLabels?.[key]) return false;
  return (selector.matchExpressions ?? []).every((expression) => matchesExpression(have, expression));
}

/** Whether `labels` contains every label in `wanted`. */
export const matchesLabels = (labels: Labels | undefined, requested: Labels | undefined): boolean =>
  matchesLabelSelector(labels, { matchLabels: requested ?? {} });

/** Matches one node selector term. A term without requirements matches no node. */
export function matchesNodeTerm(labels: Labels, name: string, term: NodeSelectorTerm | undefined): boolean {
  const expressions = term?.matchExpressions ?? [];
  const fields = term?.matchFields ?? [];
  if (!expressions.length && !fields.length) return false;
  return (
    expressions.every((e) => matchesExpression(labels, e)) &&
    fields.every((f) => matchesExpression({ 'metadata.name': name }, f))
  );
}

export const matchesNodeSelector = (labels: Labels, name: string, selector: NodeSelector | undefined): boolean =>
  (selector?.nodeSelectorTerms ?? []).some((term) => matchesNodeTerm(labels, name, term));

/** Whether a node satisfies a Pod's nodeSelector and required node affinity. */
export function matchesRequiredNodeAffinity(spec: PodSpec, labels: Labels, name: string): boolean {
  if (spec.nodeSelector && !matchesLabels(labels, spec.nodeSelector)) return false;
  const required = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return !required || matchesNodeSelector(labels, name, required);
}

export function tolerates(toleration: Toleration, taint: Taint): boolean {
  if (toleration.effect && toleration.effect !== taint.effect) return false;
  if (toleration.key && toleration.key !== taint.key) return false;
  const operators: Record<string, () => boolean> = {
    Equal: () => (toleration.value ?? '') === (taint.value ?? ''),
    Exists: () => true,
    Lt: () => Number(taint.value) < Number(toleration.value),
    Gt: () => Number(taint.value) > Number(toleration.value),
  };
  return operators[toleration.operator || 'Equal']?.() ?? false;
}

export const toleratesAll = (tolerations: Toleration[] | undefined, taints: Taint[]): boolean =>
  taints.every((taint) => (tolerations ?? []).some((toleration) => tolerates(toleration, taint)));
