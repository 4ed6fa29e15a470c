// Resolves and validates the backendRefs of a route rule.

import type { Json } from '#lib/json.ts';
import type { ProxyUpstream } from '#lib/wire/proxy.ts';
import {
  forbiddenField,
  formatFieldError,
  notFoundValue,
  notSupported,
  required,
  tooMany,
} from '../../../apimachinery/fieldErrors.ts';
import type { KubeObject } from '../../../apimachinery/object.ts';
import type { EndpointSlice, Service } from '../../../apis/types.ts';
import { describeBackendService, findServiceByName, findServicePort, listReadyEndpoints } from '../services.ts';
import { falseCondition, type GatewayCondition } from './conditions.ts';
import { isReferenceAllowed, type ReferenceGrantSource } from './grants.ts';

export interface BackendResources {
  grants: readonly KubeObject[];
  services: readonly Service[];
  slices: readonly EndpointSlice[];
}

export interface ResolvedBackend {
  upstream: ProxyUpstream;
  problem?: GatewayCondition;
}

const unresolved = (reason: string, message: string): GatewayCondition =>
  falseCondition('ResolvedRefs', reason, message);

function validateBackendRef(
  ref: Json,
  field: string,
  from: ReferenceGrantSource,
  { grants, services }: BackendResources,
): GatewayCondition | undefined {
  const { group = '', kind = 'Service', name, namespace = from.namespace, port } = ref;
  if (ref.filters?.length > 0)
    return unresolved('UnsupportedValue', formatFieldError(tooMany(`${field}.filters`, ref.filters.length, 0)));
  if (!['', 'core'].includes(group))
    return unresolved(
      'InvalidKind',
      formatFieldError(notSupported(`${field}.group`, group, ['core', '', 'inference.networking.k8s.io'])),
    );

  if (kind !== 'Service')
    return unresolved(
      'InvalidKind',
      formatFieldError(notSupported(`${field}.kind`, kind, ['Service', 'InferencePool'])),
    );

  if (!isReferenceAllowed(grants, from, { kind: 'Service', namespace, name })) {
    const reason = `Backend ref to Service ${namespace}/${name} not permitted by any ReferenceGrant`;
    return unresolved('RefNotPermitted', formatFieldError(forbiddenField(`${field}.namespace`, reason)));
  }

  if (port === undefined)
    return unresolved('UnsupportedValue', formatFieldError(required(`${field}.port`, 'port cannot be nil')));
  const service = findServiceByName(services, { namespace, name });
  if (!service) return unresolved('BackendNotFound', formatFieldError(notFoundValue(`${field}.name`, name)));

  return findServicePort(service, port)
    ? undefined
    : unresolved('BackendNotFound', `no matching port for Service ${name} and port ${port}`);
}

/**
 * Resolves a backendRef. `field` is its path in the route. An invalid backend still receives its share of requests and
 * responds with 500.
 */
export function resolveBackendRef(
  ref: Json,
  field: string,
  from: ReferenceGrantSource,
  resources: BackendResources,
): ResolvedBackend {
  const problem = validateBackendRef(ref, field, from, resources);
  const { name, namespace = from.namespace, port, weight = 1 } = ref;
  const isSupported = problem?.reason !== 'InvalidKind' && problem?.reason !== 'UnsupportedValue';
  const service = isSupported ? describeBackendService({ namespace, name, port }, resources.services) : undefined;
  if (service && problem?.reason === 'RefNotPermitted') service.problem = 'noGrant';

  const common = { name: `${namespace}_${name}_${port}`, weight, ...(service && { service }) };
  if (problem) return { upstream: { ...common, endpoints: [], fault: 500 }, problem };

  return { upstream: { ...common, endpoints: listReadyEndpoints({ namespace, name, port }, resources) } };
}
