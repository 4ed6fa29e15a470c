// Reads the objects that define the application and route requests to it.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Json } from '#lib/json.ts';
import type { LabCluster } from '../../../labCluster.ts';

export interface ApplicationObject {
  kind: string;
  name: string;
  namespace: string;
  /** The `data` of a ConfigMap, and the `spec` of other kinds. */
  content: Json;
}

const ownResources = {
  Deployment: 'deployments.apps',
  StatefulSet: 'statefulsets.apps',
  DaemonSet: 'daemonsets.apps',
  CronJob: 'cronjobs.batch',
  ConfigMap: 'configmaps',
  Service: 'services',
};

/** These are read from all namespaces. */
const sharedResources = { PersistentVolume: 'persistentvolumes', Ingress: 'ingresses.networking.k8s.io' };

const gatewayResources = {
  Gateway: 'gateways.gateway.networking.k8s.io',
  HTTPRoute: 'httproutes.gateway.networking.k8s.io',
  ReferenceGrant: 'referencegrants.gateway.networking.k8s.io',
};

export function readApplicationObjects({ client }: LabCluster, application: string): ApplicationObject[] {
  const read = (resources: [string, string][], options = {}): ApplicationObject[] =>
    resources.flatMap(([kind, resource]) =>
      client
        .list<string>(resource, options)
        .filter(({ metadata }) => !metadata.deletionTimestamp && metadata.name !== 'kube-root-ca.crt')
        .map(({ metadata: { name, namespace = '' }, spec, data }: KubeObject) => ({
          kind,
          name,
          namespace,
          content: spec ?? data ?? {},
        })),
    );
  const installed = Object.entries(gatewayResources).filter(([, resource]) =>
    client.find('customresourcedefinitions.apiextensions.k8s.io', resource),
  );
  return [
    ...read(Object.entries(ownResources), { namespace: application }),
    ...read([...Object.entries(sharedResources), ...installed]),
  ];
}

export const findSameObject = (
  objects: readonly ApplicationObject[],
  { kind, name, namespace }: ApplicationObject,
): ApplicationObject | undefined =>
  objects.find((each) => each.kind === kind && each.name === name && each.namespace === namespace);

/** The application before the faults, after them, and now. */
export type ApplicationVersions = Record<'healthy' | 'broken' | 'current', readonly ApplicationObject[]>;
