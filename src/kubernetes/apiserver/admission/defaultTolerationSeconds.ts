// The DefaultTolerationSeconds admission plugin: adds time-limited tolerations for the not-ready and unreachable taints
// unless the Pod already tolerates them.
import type { Toleration } from '../../apis/types.ts';
import { type AdmissionPlugin, isRequestFor, isWrite } from './types.ts';

const tolerates = (toleration: Toleration, key: string): boolean =>
  (toleration.key === key || !toleration.key) && (!toleration.effect || toleration.effect === 'NoExecute');

export const defaultTolerationSeconds: AdmissionPlugin = {
  name: 'DefaultTolerationSeconds',
  mutate(request) {
    if (!isRequestFor(request, 'pods') || request.subresource || !isWrite(request)) return;
    const { object, context } = request;
    const tolerations = object.spec.tolerations ?? [];
    const { notReady, unreachable } = context.server.options.flags().tolerationSeconds;
    const defaults = [
      ['node.kubernetes.io/not-ready', notReady],
      ['node.kubernetes.io/unreachable', unreachable],
    ] as const;
    const missing = defaults.filter(([key]) => !tolerations.some((toleration) => tolerates(toleration, key)));
    if (missing.length === 0) return;

    object.spec.tolerations = [
      ...tolerations,
      ...missing.map(
        ([key, tolerationSeconds]): Toleration => ({
          effect: 'NoExecute',
          key,
          operator: 'Exists',
          tolerationSeconds,
        }),
      ),
    ];
  },
};
