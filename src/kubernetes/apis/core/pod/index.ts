// Pod: containers that run together on one node.

import type { Json } from '#lib/json.ts';
import type { Kind } from '../../kind.ts';
import type { Pod } from '../../types.ts';
import { podRow } from './columns.ts';
import { preparePodForCreate } from './create.ts';
import { applyPodDefaults, mirrorServiceAccount } from './defaults.ts';
import { isPodTerminal } from './phase.ts';
import { podSubresources } from './subresources.ts';
import { validatePod, validatePodStatusUpdate, validatePodUpdate } from './validation.ts';
import { podWarnings } from './warnings.ts';

export { qosClass } from './qos.ts';

const text = (value: Json): string => (value === undefined || value === null ? '' : String(value));

/** A Pod that is unscheduled or has terminated is deleted immediately. */
function graceSeconds(pod: Json): number {
  const ended = isPodTerminal(pod);
  if (!pod.spec.nodeName || ended) return 0;
  const seconds = pod.spec.terminationGracePeriodSeconds ?? 30;
  return seconds < 0 ? 1 : seconds;
}

export const pod: Kind<Pod> = {
  resource: 'pods',
  generation: 'spec',
  podTemplate: [],
  applyDefaults: applyPodDefaults,
  defaultsOnlySpec: true,
  prepareForCreate: preparePodForCreate,
  prepareForUpdate: (object) => mirrorServiceAccount(object.spec),
  validate: validatePod,
  validateUpdate: validatePodUpdate,
  validateUpdateOnly: true,
  validateStatusUpdate: validatePodStatusUpdate,
  warnings: podWarnings,
  parts: podSubresources,
  row: podRow,
  graceSeconds,
  selectableFields: {
    'spec.nodeName': (object) => text(object.spec?.nodeName),
    'spec.restartPolicy': (object) => text(object.spec?.restartPolicy),
    'spec.schedulerName': (object) => text(object.spec?.schedulerName),
    'spec.serviceAccountName': (object) => text(object.spec?.serviceAccountName),
    'spec.hostNetwork': (object) => text(object.spec?.hostNetwork ?? false),
    'status.phase': (object) => text(object.status?.phase),
    'status.podIP': (object) => text(object.status?.podIP),
    'status.nominatedNodeName': (object) => text(object.status?.nominatedNodeName),
  },
};
