// Update strategies for Pod subresources: which fields of a request are applied, and how they are validated.
import { deepCopy } from '#lib/json.ts';
import type { SubresourceStrategy } from '../../kind.ts';
import { applyResizeFields, validateEphemeralContainersChange, validateResize } from './resize.ts';
import { validatePodAnnotationUpdates, validatePodMetadataAndSpec } from './validation.ts';

const ephemeralContainers: SubresourceStrategy = {
  prepareForUpdate(pod, old) {
    const desired = pod.spec.ephemeralContainers;
    pod.spec = deepCopy(old.spec);
    if (desired) pod.spec.ephemeralContainers = desired;
    else delete pod.spec.ephemeralContainers;
    pod.status = deepCopy(old.status);
  },
  validateUpdate: (pod, old) =>
    validateEphemeralContainersChange(pod, old, [
      ...validatePodMetadataAndSpec(pod),
      ...validatePodAnnotationUpdates(pod, old),
    ]),
};

const resize: SubresourceStrategy = {
  prepareForUpdate(pod, old) {
    pod.spec = applyResizeFields(old.spec, pod.spec);
    pod.status = deepCopy(old.status);
  },
  validateUpdate: (pod, old) => validateResize(pod, old, validatePodMetadataAndSpec(pod)),
};

/** Keyed by the subresource name in the URL path. */
export const podSubresources: Readonly<Record<string, SubresourceStrategy>> = {
  ephemeralcontainers: ephemeralContainers,
  resize,
};
