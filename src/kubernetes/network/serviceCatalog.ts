// Services, endpoints and Pods as seen by a client that watches the API.
import { type Json, parseTime } from '#lib/json.ts';
import type { CatalogEndpoint, CatalogService, NamedPort, ServiceCatalog } from '#lib/wire/index.ts';
import type { StoredObject } from '../apimachinery/object.ts';
import type { NetworkObjectCache } from './objectCache.ts';

const isHeadless = (address: string | undefined): boolean => !address || address === 'None';

const toNamedPorts = (ports: Json[] | null | undefined): NamedPort[] =>
  (ports ?? []).map(({ name, protocol = 'TCP', port }) => ({ ...(name ? { name } : {}), protocol, port }));

const toKnownService = ({ metadata, spec, status }: StoredObject): CatalogService => ({
  name: metadata.name,
  namespace: metadata.namespace as string,
  clusterIPs: (spec.clusterIPs ?? [spec.clusterIP]).filter((address: string | undefined) => !isHeadless(address)),
  ...(spec.type === 'ExternalName' ? { externalName: spec.externalName } : {}),
  externalIPs: [
    ...(spec.externalIPs ?? []),
    ...(status?.loadBalancer?.ingress ?? []).flatMap(({ ip }: Json) => ip ?? []),
  ],
  ports: toNamedPorts(spec.ports),
});

const endpointsIn = (view: NetworkObjectCache, service: StoredObject, at: number): CatalogEndpoint[] =>
  view.slicesOf(service).flatMap((slice) => {
    const ports = toNamedPorts(slice.ports);
    return view.endpointsIn(slice, service, at).flatMap(({ addresses, hostname, targetRef }) =>
      (addresses as string[]).map(
        (address): CatalogEndpoint => ({
          address,
          ports,
          ...(hostname ? { hostname } : {}),
          ...(targetRef?.kind === 'Pod' ? { pod: targetRef.name } : {}),
        }),
      ),
    );
  });

export const createServiceCatalog = (view: NetworkObjectCache): ServiceCatalog => ({
  hasNamespace: (name) => view.hasNamespace(name),
  service(namespace, name, at) {
    const found = view.service(namespace, name, at);
    return found && toKnownService(found);
  },
  services: (at) =>
    view
      .services()
      .filter(({ metadata }) => parseTime(metadata.creationTimestamp) <= at)
      .map(toKnownService),
  endpoints({ namespace, name }, at) {
    const found = view.service(namespace, name, at);
    return found ? endpointsIn(view, found, at) : [];
  },
  serviceAt(address) {
    const found = view.services().find(({ spec }) => spec.clusterIP === address);
    return found && toKnownService(found);
  },
  servicesWithEndpoint: (address, at) =>
    view.services().flatMap((service) =>
      endpointsIn(view, service, at)
        .filter((endpoint) => endpoint.address === address)
        .map((endpoint) => ({ service: toKnownService(service), endpoint })),
    ),
  namespaceOf: (address) => view.podAt(address)?.metadata.namespace,
});
