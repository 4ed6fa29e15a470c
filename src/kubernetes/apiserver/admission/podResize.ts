// The PodResizeValidator admission plugin: rejects a resize that requests more than the Node's allocatable resources.

import { parseQuantity } from '../../apimachinery/quantity.ts';
import { forbidden } from '../../apimachinery/status.ts';
import { podResources } from '../../apis/quota.ts';
import { type AdmissionPlugin, createAdmissionReader, isRequestFor } from './types.ts';

/** Divisors that convert nano-units to millicores and bytes. */
const units = { cpu: 1_000_000n, memory: 1_000_000_000n } as const;

export const podResizeValidator: AdmissionPlugin = {
  name: 'PodResizeValidator',
  validate(request) {
    if (!isRequestFor(request, 'pods')) return;
    const { operation, subresource, object, old, name } = request;
    if (
      operation !== 'UPDATE' ||
      subresource !== 'resize' ||
      !object.spec.nodeName ||
      old?.metadata.generation === object.metadata.generation
    )
      return;

    const node = createAdmissionReader(request).find('nodes', object.spec.nodeName);
    if (!node) throw forbidden(request.resource, name, `node "${object.spec.nodeName}" not found`);

    const required = podResources(object, 'requests');
    const shortfalls = (['cpu', 'memory'] as const).flatMap((measure) => {
      const requested = (required.get(measure)?.nanos ?? 0n) / units[measure];
      const allocatable = parseQuantity(node.status?.allocatable?.[measure] ?? '0').nanos / units[measure];
      return requested > allocatable ? [`${measure}, requested: ${requested}, allocatable: ${allocatable}`] : [];
    });
    if (shortfalls.length > 0)
      throw forbidden(
        request.resource,
        name,
        `node didn't have enough allocatable resources: ${shortfalls.join('; ')}`,
      );
  },
};
