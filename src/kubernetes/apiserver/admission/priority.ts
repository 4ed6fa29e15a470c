// The Priority admission plugin: sets a Pod's priority from its PriorityClass or from the global default class.
import { forbidden } from '../../apimachinery/status.ts';
import type { Pod, PriorityClass } from '../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, createAdmissionReader, isRequestFor } from './types.ts';

function resolvePriorityClass(request: AdmissionRequest<Pod>): PriorityClass | undefined {
  const name = request.object.spec.priorityClassName;
  if (!name) {
    return createAdmissionReader(request)
      .list('priorityclasses.scheduling.k8s.io')
      .filter((c) => c.globalDefault)
      .sort((a, b) => (a.value ?? 0) - (b.value ?? 0))[0];
  }
  const found = createAdmissionReader(request).find('priorityclasses.scheduling.k8s.io', name);
  if (!found)
    throw forbidden(request.resource, request.name, `no PriorityClass with name ${name} was found`).because({
      type: 'missingReference',
      kind: 'PriorityClass',
      name,
    });
  return found;
}

/** At most one PriorityClass can be the global default. */
function checkClass(request: AdmissionRequest<PriorityClass>): void {
  if (!request.object.globalDefault) return;
  const other = createAdmissionReader(request)
    .list('priorityclasses.scheduling.k8s.io')
    .find((c) => c.globalDefault && c.metadata.name !== request.name);
  if (other)
    throw forbidden(
      request.resource,
      request.name,
      `PriorityClass ${other.metadata.name} is already marked as default. Only one default can exist`,
    );
}

export const priority: AdmissionPlugin = {
  name: 'Priority',
  validate(request) {
    if (
      isRequestFor(request, 'priorityclasses.scheduling.k8s.io') &&
      (request.operation === 'CREATE' || request.operation === 'UPDATE')
    )
      checkClass(request);
  },
  mutate(request) {
    if (!isRequestFor(request, 'pods') || request.subresource) return;
    const { spec } = request.object;
    if (request.operation === 'UPDATE') {
      // Keep the values that admission set on create if an update omits them.
      spec.priority ??= request.old?.spec.priority;
      spec.preemptionPolicy ??= request.old?.spec.preemptionPolicy;
      return;
    }

    if (request.operation !== 'CREATE') return;
    const found = resolvePriorityClass(request);
    const value = found?.value ?? 0;
    if (spec.priority !== undefined && spec.priority !== value)
      throw forbidden(
        request.resource,
        request.name,
        `the integer value of priority (${spec.priority}) must not be provided in pod spec; priority admission controller computed ${value} from the given PriorityClass name`,
      );

    if (found) spec.priorityClassName = found.metadata.name;
    spec.priority = value;

    const policy = found?.preemptionPolicy ?? 'PreemptLowerPriority';
    if (spec.preemptionPolicy !== undefined && spec.preemptionPolicy !== policy)
      throw forbidden(
        request.resource,
        request.name,
        `the string value of PreemptionPolicy (${spec.preemptionPolicy}) must not be provided in pod spec; priority admission controller computed ${policy} from the given PriorityClass name`,
      );

    spec.preemptionPolicy = policy;
  },
};
