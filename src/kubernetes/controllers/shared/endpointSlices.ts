// Reconciles a Service's EndpointSlices with the desired endpoints, changing as few slices as possible.
import { deepEqual } from '#lib/json.ts';
import { controllerReference } from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { DiscoveryEndpointPort, Endpoint, EndpointSlice, Endpoints, Service } from '../../apis/types.ts';
import type { Client } from '../../client/index.ts';

export const serviceNameLabel = 'kubernetes.io/service-name';
export const managedByLabel = 'endpointslice.kubernetes.io/managed-by';
const resource = 'endpointslices.discovery.k8s.io';

/** Endpoints that have the same ports. */
export interface EndpointPortGroup {
  ports: DiscoveryEndpointPort[];
  endpoints: Endpoint[];
}

export interface DesiredEndpointSlices {
  owner: Service | Endpoints;
  addressType: string;
  labels: Record<string, string>;
  annotations?: Record<string, string>;
  groups: readonly EndpointPortGroup[];
  perSlice: number;
  /** Whether to keep an empty placeholder slice when there are no endpoints. */
  placeholder: boolean;
}

/** The desired contents of one slice. `slice` is the existing EndpointSlice to update, if any. */
interface SlicePlan extends EndpointPortGroup {
  slice: EndpointSlice | undefined;
}

const identity = (endpoint: Endpoint): string => `${endpoint.targetRef?.uid ?? ''} ${endpoint.addresses[0]}`;

export function syncSlices(client: Client, existing: readonly EndpointSlice[], desired: DesiredEndpointSlices): void {
  const owned = existing.filter(
    (slice) => slice.addressType === desired.addressType && !slice.metadata.deletionTimestamp,
  );
  const plans = desired.groups
    .filter(({ endpoints }) => endpoints.length > 0)
    .flatMap((group) => planGroup(group, owned, desired.perSlice));
  if (plans.length === 0 && desired.placeholder)
    plans.push({ ports: [], endpoints: [], slice: owned.find((slice) => !slice.endpoints?.length) });
  const spare = owned.filter((slice) => !plans.some((plan) => plan.slice === slice));
  for (const plan of plans) writeSlice(client, plan.slice ?? spare.shift(), plan, desired);
  for (const slice of spare)
    ignoreNotFound(() => client.delete(resource, slice.metadata.name, slice.metadata.namespace));
}

/** Existing endpoints stay in their slices. New ones go into slices with spare capacity, fullest first. */
function planGroup(
  { ports, endpoints }: EndpointPortGroup,
  existing: readonly EndpointSlice[],
  perSlice: number,
): SlicePlan[] {
  const left = new Map(endpoints.map((endpoint) => [identity(endpoint), endpoint]));
  const plans: (SlicePlan & { endpoints: Endpoint[] })[] = [];
  for (const slice of existing.filter((s) => deepEqual(s.ports ?? [], ports))) {
    const kept: Endpoint[] = [];
    for (const endpoint of slice.endpoints ?? []) {
      const now = left.get(identity(endpoint));
      if (now && left.delete(identity(endpoint))) kept.push(now);
    }
    if (kept.length > 0) plans.push({ slice, ports, endpoints: kept });
  }
  const fullestFirst = [...plans].sort((a, b) => b.endpoints.length - a.endpoints.length);
  for (const endpoint of left.values()) {
    let target = fullestFirst.find((plan) => plan.endpoints.length < perSlice);
    if (!target) {
      target = { slice: undefined, ports, endpoints: [] };
      plans.push(target);
      fullestFirst.push(target);
    }
    target.endpoints.push(endpoint);
  }
  return plans;
}

function writeSlice(
  client: Client,
  slice: EndpointSlice | undefined,
  { ports, endpoints }: SlicePlan,
  { owner, addressType, labels, annotations }: DesiredEndpointSlices,
): void {
  const { name, namespace } = owner.metadata;
  if (!slice) {
    const metadata = {
      generateName: `${name}-`,
      namespace,
      labels,
      ...(annotations ? { annotations } : {}),
      ownerReferences: [controllerReference(owner)],
    };
    client.create(resource, {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata,
      addressType,
      endpoints,
      ports,
    });
    return;
  }
  if (
    deepEqual(slice.ports ?? [], ports) &&
    deepEqual(slice.endpoints ?? [], endpoints) &&
    deepEqual(slice.metadata.labels, labels)
  )
    return;
  client.update(resource, slice, (draft) => {
    draft.ports = ports;
    draft.endpoints = endpoints;
    draft.metadata.labels = labels;
    draft.metadata.ownerReferences = [controllerReference(owner)];
  });
}
