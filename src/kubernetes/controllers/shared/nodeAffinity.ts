// Matches a node against a Pod's nodeSelector and required node affinity.

import { getOwn } from '#lib/json.ts';
import { fromLabelSelector } from '../../apimachinery/labels.ts';
import type { Node, NodeSelectorRequirement, NodeSelectorTerm, PodSpec } from '../../apis/types.ts';

export function matchesNodeSelectorAndAffinity(spec: PodSpec, node: Node): boolean {
  const labels = node.metadata.labels ?? {};
  for (const [name, value] of Object.entries(spec.nodeSelector ?? {})) if (getOwn(labels, name) !== value) return false;
  const required = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return !required || required.nodeSelectorTerms.some((term) => matchesTerm(term, node));
}

/** An empty term matches no node. */
function matchesTerm({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm, node: Node): boolean {
  if (matchExpressions.length === 0 && matchFields.length === 0) return false;
  return (
    matchExpressions.every((e) => matches(e, node.metadata.labels ?? {})) &&
    matchFields.every((e) => matches(e, { [e.key]: node.metadata.name }))
  );
}

function matches(expression: NodeSelectorRequirement, labels: Record<string, string>): boolean {
  const { key, operator, values = [] } = expression;
  if (operator !== 'Gt' && operator !== 'Lt')
    return fromLabelSelector({ matchExpressions: [{ key, operator, values }] }).matches(labels);
  const have = getOwn(labels, key);
  if (have === undefined || !/^-?\d+$/.test(have)) return false;
  return operator === 'Gt' ? Number(have) > Number(values[0]) : Number(have) < Number(values[0]);
}
