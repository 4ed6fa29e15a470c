// What works in a cluster. It is read from the state without any request, so reading it changes nothing.

import type { Cluster, ClusterState } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isDefaultStorageClass } from '#kubernetes/apis/storage/storageclass/defaultClass.ts';
import type { Json } from '#lib/json.ts';
import { type HostState, isAlive, listHostPrograms, unitFileState } from '#linux/host/index.ts';

/** A cause comes before its consequences. */
export const healthFactKinds = [
  'active',
  'component',
  'api',
  'ready',
  'schedulable',
  'workload',
  'service',
  'dns',
  'defaultClass',
  'enabled',
] as const;

export type HealthFactKind = (typeof healthFactKinds)[number];

/** Facts are saved as `KIND/SCOPE/NAME/OBJECT-KIND`, without the parts that do not apply. The scope is a host or a namespace. */
export const formatHealthFact = (kind: HealthFactKind, ...parts: (string | undefined)[]): string =>
  [kind, ...parts].join('/');

export function parseHealthFact(fact: string): {
  kind: HealthFactKind;
  scope: string;
  name: string;
  objectKind: string;
} {
  const [kind, scope = '', name = '', objectKind = ''] = fact.split('/');
  return { kind: kind as HealthFactKind, scope, name, objectKind };
}

export const listWorkloads = (state: ClusterState): KubeObject[] =>
  listStoredObjects(state, 'Deployment', 'StatefulSet', 'DaemonSet').filter(
    ({ apiVersion }) => apiVersion === 'apps/v1',
  );

function* listHostFacts(host: HostState, now: number): Generator<string> {
  for (const unit of ['containerd', 'kubelet']) {
    if (host.units[unit]?.active === 'active') yield formatHealthFact('active', host.name, unit);
    if (unitFileState(host, unit) === 'enabled') yield formatHealthFact('enabled', host.name, unit);
  }
  const running = [...listHostPrograms(host)].filter(({ run }) => !run || isAlive(run, now));
  for (const name of ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'])
    if (running.some(({ argv }) => argv[0]?.split('/').at(-1) === name))
      yield formatHealthFact('component', host.name, name);
}

function* listObjectFacts(state: ClusterState): Generator<string> {
  for (const node of listStoredObjects(state, 'Node')) {
    if (isReady(node)) yield formatHealthFact('ready', node.metadata.name);
    if (!node.spec?.unschedulable) yield formatHealthFact('schedulable', node.metadata.name);
  }
  for (const { kind, metadata, status } of listWorkloads(state))
    if (status?.readyReplicas ?? status?.numberReady)
      yield formatHealthFact('workload', metadata.namespace, metadata.name, kind);
  for (const { metadata, endpoints } of listStoredObjects(state, 'EndpointSlice')) {
    const service = metadata.labels?.['kubernetes.io/service-name'];
    if (service && endpoints?.some(({ conditions }: Json) => conditions?.ready !== false))
      yield formatHealthFact('service', metadata.namespace, service);
  }
  if (listStoredObjects(state, 'StorageClass').some(isDefaultStorageClass)) yield formatHealthFact('defaultClass');
  for (const { metadata, spec } of listStoredObjects(state, 'Service'))
    if (spec?.type === 'ExternalName') yield formatHealthFact('service', metadata.namespace, metadata.name);
}

/** Returns the facts that hold, except `dns`, which needs a test Pod. */
export const listHealthFacts = ({ state, now, transport }: Cluster): string[] => [
  ...state.hosts.flatMap((host) => [...listHostFacts(host, now)]),
  ...(transport ? [formatHealthFact('api')] : []),
  ...listObjectFacts(state),
];
