// The RuntimeClass admission plugin: applies the overhead, node selector and tolerations of a Pod's RuntimeClass.
import { deepEqual } from '#lib/json.ts';
import { forbidden } from '../../apimachinery/status.ts';
import type { Pod, RuntimeClass, Scheduling } from '../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, createAdmissionReader, isRequestFor } from './types.ts';

function resolveRuntimeClass(request: AdmissionRequest<Pod>): RuntimeClass | undefined {
  const { operation, subresource, object, resource, name } = request;
  const requested = object?.spec?.runtimeClassName;
  if (operation !== 'CREATE' || subresource || !requested) return undefined;
  const found = createAdmissionReader(request).find('runtimeclasses.node.k8s.io', requested);
  if (!found)
    throw forbidden(resource, name, `pod rejected: RuntimeClass ${JSON.stringify(requested)} not found`).because({
      type: 'missingReference',
      kind: 'RuntimeClass',
      name: requested,
    });
  return found;
}

function setScheduling(request: AdmissionRequest<Pod>, { nodeSelector, tolerations }: Scheduling): void {
  const { spec } = request.object;
  const own: Record<string, string> = spec.nodeSelector ?? {};
  for (const [key, value] of Object.entries(nodeSelector ?? {})) {
    if (own[key] === undefined || own[key] === value) continue;
    throw forbidden(
      request.resource,
      request.name,
      `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${own[key]}`,
    );
  }
  if (nodeSelector) spec.nodeSelector = { ...own, ...nodeSelector };
  const added = (tolerations ?? []).filter((t) => !(spec.tolerations ?? []).some((existing) => deepEqual(existing, t)));
  if (added.length > 0) spec.tolerations = [...(spec.tolerations ?? []), ...structuredClone(added)];
}

export const runtimeClass: AdmissionPlugin = {
  name: 'RuntimeClass',
  mutate(request) {
    if (!isRequestFor(request, 'pods')) return;
    const found = resolveRuntimeClass(request);
    if (!found) return;

    const { spec } = request.object;
    const overhead = found.overhead?.podFixed;
    if (overhead && spec.overhead && !deepEqual(spec.overhead, overhead))
      throw forbidden(
        request.resource,
        request.name,
        "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead",
      );

    if (overhead) spec.overhead = structuredClone(overhead);
    if (found.scheduling) setScheduling(request, found.scheduling);
  },
  validate(request) {
    if (!isRequestFor(request, 'pods')) return;
    const found = resolveRuntimeClass(request);
    if (found && !found.overhead && request.object.spec.overhead)
      throw forbidden(
        request.resource,
        request.name,
        'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead',
      );
  },
};
