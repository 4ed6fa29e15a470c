// Keeps one IPAddress for each cluster IP, like upstream's allocator and its repair loop
// (pkg/registry/core/service/ipallocator/controller). On start, it also adds the IPAddresses that a cluster lacks.
import { ipAllocatorName, ipManagedByLabel, isManagedByAllocator } from '../apis/networking/servicecidr/ranges.ts';
import type { IPAddress, NewObject, ParentReference, Service } from '../apis/types.ts';
import { type Client, type Component, watchResource } from '../client/index.ts';

const ipAddresses = 'ipaddresses.networking.k8s.io';

/** A key is `IP/NAMESPACE/NAME`, so that a reconcile reads single objects instead of listing all Services. */
function keysOfService(service: Service | undefined): string[] {
  const ip = service?.spec?.clusterIP;
  return service && ip && ip !== 'None' ? [`${ip}/${service.metadata.namespace}/${service.metadata.name}`] : [];
}

const hasClusterIp = (client: Client, { namespace, name }: ParentReference, ip: string): boolean =>
  client.find('services', name, namespace)?.spec?.clusterIP === ip;

const buildIpAddress = (ip: string, parentRef: ParentReference): NewObject<IPAddress> => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'IPAddress',
  metadata: { name: ip, labels: { 'ipaddress.kubernetes.io/ip-family': 'IPv4', [ipManagedByLabel]: ipAllocatorName } },
  spec: { parentRef },
});

export const createIpAddressRepairController = (): Component => ({
  name: 'ipallocator-repair-controller',
  credential: { kind: 'component', user: 'system:apiserver', groups: ['system:masters'] },
  watches: [
    watchResource('services', ({ object, old }) =>
      old && old.spec?.clusterIP === object.spec?.clusterIP ? [] : [...keysOfService(old), ...keysOfService(object)],
    ),
    watchResource(ipAddresses, ({ object }) => {
      const { namespace, name } = object.spec.parentRef;
      return isManagedByAllocator(object) && namespace ? [`${object.metadata.name}/${namespace}/${name}`] : [];
    }),
  ],
  reconcile(key, { client }) {
    const [ip = '', namespace = '', name = ''] = key.split('/');
    const existing = client.find(ipAddresses, ip);
    if (existing) {
      if (!isManagedByAllocator(existing) || hasClusterIp(client, existing.spec.parentRef, ip)) return undefined;
      client.delete(ipAddresses, ip);
    }
    const parent = { group: '', resource: 'services', namespace, name };
    if (hasClusterIp(client, parent, ip)) client.create(ipAddresses, buildIpAddress(ip, parent));
    return undefined;
  },
});
