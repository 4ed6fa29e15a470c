// Rejects nodes with taints that the Pod does not tolerate. PreferNoSchedule taints only lower a node's score.

import { tolerates } from '../../apis/support/selectors.ts';
import type { Taint, Toleration } from '../../apis/types.ts';
import { type NodeInfo, normalizeScores, type SchedulerPlugin } from '../framework.ts';

const taintsOf = (info: NodeInfo): Taint[] => info.node.spec?.taints ?? [];

export const taintToleration: SchedulerPlugin = {
  name: 'TaintToleration',
  weight: 3,
  prepare: ({ spec }) => {
    const tolerations = spec.tolerations ?? [];
    const untolerated = (taint: Taint, among: Toleration[]) =>
      !among.some((toleration) => tolerates(toleration, taint));
    const soft = tolerations.filter((t) => !t.effect || t.effect === 'PreferNoSchedule');
    return {
      filter: (info) =>
        taintsOf(info).some((t) => t.effect !== 'PreferNoSchedule' && untolerated(t, tolerations))
          ? { reasons: ['node(s) had untolerated taint(s)'], final: true }
          : undefined,
      score: (nodes) =>
        normalizeScores(
          nodes.map(
            (info) => taintsOf(info).filter((t) => t.effect === 'PreferNoSchedule' && untolerated(t, soft)).length,
          ),
          true,
        ),
    };
  },
};
