// Applies a Pod's nodeSelector and its required and preferred node affinity.

import { matchesNodeTerm, matchesRequiredNodeAffinity } from '../../apis/support/selectors.ts';
import type { NodeSelector } from '../../apis/types.ts';
import { normalizeScores, type SchedulerPlugin } from '../framework.ts';

/** Returns the nodes that the terms name, if every term selects by metadata.name (as DaemonSet Pods do). */
function namedNodes(required: NodeSelector | undefined): Set<string> | undefined {
  const terms = required?.nodeSelectorTerms ?? [];
  const named = new Set<string>();
  for (const term of terms) {
    const fields = (term.matchFields ?? []).filter((f) => f.key === 'metadata.name' && f.operator === 'In');
    if (!fields.length) return undefined;
    for (const name of fields[0]!.values ?? []) if (fields.every((f) => f.values!.includes(name))) named.add(name);
  }
  return terms.length ? named : undefined;
}

export const nodeAffinity: SchedulerPlugin = {
  name: 'NodeAffinity',
  weight: 2,
  prepare: ({ spec }) => {
    const affinity = spec.affinity?.nodeAffinity;
    const preferred = affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
    const only = namedNodes(affinity?.requiredDuringSchedulingIgnoredDuringExecution);
    const weightOn = (labels: Readonly<Record<string, string>>, name: string) =>
      preferred.reduce(
        (sum, { weight, preference }) => sum + (matchesNodeTerm(labels, name, preference) ? weight : 0),
        0,
      );
    return {
      ...(only ? { only } : {}),
      filter: ({ labels, name }) =>
        matchesRequiredNodeAffinity(spec, labels, name)
          ? undefined
          : { reasons: ["node(s) didn't match Pod's node affinity/selector"], final: true },
      ...(preferred.length
        ? { score: (nodes) => normalizeScores(nodes.map(({ labels, name }) => weightOn(labels, name))) }
        : {}),
    };
  },
};
