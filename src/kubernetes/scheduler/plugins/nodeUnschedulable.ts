// Rejects cordoned nodes unless the Pod tolerates the unschedulable taint.

import { tolerates } from '../../apis/support/selectors.ts';
import type { Taint } from '../../apis/types.ts';
import type { SchedulerPlugin } from '../framework.ts';

const taint: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };

export const nodeUnschedulable: SchedulerPlugin = {
  name: 'NodeUnschedulable',
  prepare: ({ spec }) => {
    const tolerated = (spec.tolerations ?? []).some((toleration) => tolerates(toleration, taint));
    return {
      filter: ({ node }) =>
        node.spec?.unschedulable && !tolerated ? { reasons: ['node(s) were unschedulable'], final: true } : undefined,
    };
  },
};
