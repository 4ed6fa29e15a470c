// Resolves a Service port to its endpoints, as controllers that watch EndpointSlices do.
import type { BackendService } from '#lib/wire/proxy.ts';
import type { EndpointSlice, Service, ServicePort } from '../../apis/types.ts';

export interface ServicePortReference {
  namespace: string;
  /** Undefined for an Ingress backend that refers to a resource instead of a Service. */
  name: string | undefined;
  /** The port number or name. */
  port: number | string | undefined;
}

/** Returns the Service port with the given number or name, or undefined if there is none. */
export const findServicePort = (
  service: Service | undefined,
  port: ServicePortReference['port'],
): ServicePort | undefined => (service?.spec.ports ?? []).find((each) => each.port === port || each.name === port);

export const findServiceByName = (
  services: readonly Service[],
  { namespace, name }: Pick<ServicePortReference, 'namespace' | 'name'>,
): Service | undefined => services.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace);

/** Returns undefined if the reference is not to a Service port. */
export function describeBackendService(
  { namespace, name, port }: ServicePortReference,
  services: readonly Service[],
): BackendService | undefined {
  if (name === undefined || port === undefined) return undefined;
  const backend = { namespace, name, port };
  const service = findServiceByName(services, backend);
  if (!service) return { ...backend, problem: 'noService' };
  const isResolved = findServicePort(service, port) || listExternalEndpoints(backend, services).length > 0;
  return isResolved ? backend : { ...backend, problem: 'noServicePort' };
}

/** Returns the target of an ExternalName Service as an endpoint, such as `db.example.com:80`. */
export function listExternalEndpoints(reference: ServicePortReference, services: readonly Service[]): string[] {
  const service = findServiceByName(services, reference);
  if (service?.spec.type !== 'ExternalName') return [];
  const declared = findServicePort(service, reference.port);
  const target = typeof declared?.targetPort === 'number' ? declared.targetPort : (declared?.port ?? reference.port);
  return typeof target === 'number' ? [`${service.spec.externalName}:${target}`] : [];
}

/** Returns the ready endpoints of a Service port, such as `10.244.1.7:8080`. */
export function listReadyEndpoints(
  reference: ServicePortReference,
  { services, slices }: { services: readonly Service[]; slices: readonly EndpointSlice[] },
): string[] {
  const requested = findServicePort(findServiceByName(services, reference), reference.port);
  if (!requested) return [];
  const found = slices
    .filter(
      ({ metadata }) =>
        metadata.namespace === reference.namespace &&
        metadata.labels?.['kubernetes.io/service-name'] === reference.name,
    )
    .flatMap((slice) => {
      const port = (slice.ports ?? []).find((each) => (each.name ?? '') === (requested.name ?? ''))?.port;
      const ready = (slice.endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
      return port === undefined
        ? []
        : ready.flatMap(({ addresses }) => addresses.map((address) => `${address}:${port}`));
    });
  return [...new Set(found)].sort();
}
