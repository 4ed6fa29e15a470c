// Finds the objects that a task names, with what they own or select.
import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import { fromLabelSelector } from '#kubernetes/apimachinery/labels.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { podRow } from '#kubernetes/apis/core/pod/columns.ts';
import type { Json } from '#lib/json.ts';

export interface ObjectNode {
  /** Empty for the address of an endpoint. */
  kind: string;
  name: string;
  /** A Pod's node or a Service's address. */
  detail?: string | undefined;
  /** A value as kubectl prints it, or a message under `objects` in the translations. */
  status:
    | string
    | { key: 'ready' | 'complete' | 'keys' | 'selects' | 'endpointReady' | 'notReady'; params: Record<string, number> };
  /** Undefined for a kind that cannot fail. */
  isHealthy?: boolean;
  children: readonly ObjectNode[];
}

export interface ObjectQuery {
  /** The names in the task. Without a task, the query finds the user's own objects. */
  names: readonly string[] | undefined;
  namespace: string | undefined;
}

/** Excludes what a new cluster has. An object that has an owner appears below it. */
const isUserObject = (object: KubeObject): boolean =>
  !/^kube-|-(system|storage)$/.test(object.metadata.namespace ?? '') &&
  !object.metadata.ownerReferences?.length &&
  !['kubernetes', 'kube-root-ca.crt', 'default'].includes(object.metadata.name);

/** Lists the objects of a resource. It returns none for a resource that the cluster does not have. */
export type ObjectLister = (resource: string, namespace?: string) => readonly Json[];

type Summary = Partial<Omit<ObjectNode, 'kind' | 'name'>>;

const namespacedResources = [
  'deployments.apps',
  'statefulsets.apps',
  'daemonsets.apps',
  'replicasets.apps',
  'cronjobs.batch',
  'jobs.batch',
  'pods',
  'services',
  'ingresses.networking.k8s.io',
  'gateways.gateway.networking.k8s.io',
  'httproutes.gateway.networking.k8s.io',
  'networkpolicies.networking.k8s.io',
  'horizontalpodautoscalers.autoscaling',
  'poddisruptionbudgets.policy',
  'persistentvolumeclaims',
  'configmaps',
  'secrets',
  'serviceaccounts',
  'roles.rbac.authorization.k8s.io',
  'rolebindings.rbac.authorization.k8s.io',
  'resourcequotas',
  'limitranges',
];
const clusterResources = [
  'nodes',
  'persistentvolumes',
  'storageclasses.storage.k8s.io',
  'priorityclasses.scheduling.k8s.io',
  'clusterroles.rbac.authorization.k8s.io',
  'clusterrolebindings.rbac.authorization.k8s.io',
  'customresourcedefinitions.apiextensions.k8s.io',
];

const countReady = (ready = 0, count = 0): Summary => ({
  status: { key: 'ready', params: { ready, count } },
  isHealthy: ready >= count,
});

function summarizePod(pod: Json): Summary {
  const reason = String(podRow(pod, { now: 0 })[2]);
  const isHealthy = isReady(pod) || pod.status?.phase === 'Succeeded';
  const status = reason === 'Running' && !isHealthy ? ({ key: 'notReady', params: {} } as const) : reason;
  return { status, isHealthy, detail: pod.spec.nodeName };
}

function summarizeService({ metadata, spec }: Json, list: ObjectLister): Summary {
  if (spec.type === 'ExternalName') return { status: spec.externalName };
  const children = list('endpointslices.discovery.k8s.io', metadata.namespace)
    .filter((slice) => slice.metadata.labels?.['kubernetes.io/service-name'] === metadata.name)
    .flatMap(({ endpoints, ports }) =>
      (endpoints ?? []).map(({ addresses, conditions }: Json): ObjectNode => {
        const isHealthy = conditions?.ready !== false;
        const name = [addresses[0], ports?.[0]?.port].filter(Boolean).join(':');
        return {
          kind: '',
          name,
          status: { key: isHealthy ? 'endpointReady' : 'notReady', params: {} },
          isHealthy,
          children: [],
        };
      }),
    );
  const ready = children.filter(({ isHealthy }) => isHealthy).length;
  const detail = [spec.clusterIP, spec.ports?.[0]?.port].filter(Boolean).join(':');
  return { ...countReady(ready, children.length), isHealthy: ready > 0 && ready === children.length, detail, children };
}

/** A ReplicaSet of an earlier revision is left out once it has no Pods. */
const listOwned = ({ metadata }: Json, resource: string, list: ObjectLister): ObjectNode[] =>
  list(resource, metadata.namespace)
    .filter((object) => object.metadata.ownerReferences?.some(({ uid }: Json) => uid === metadata.uid))
    .filter(({ kind, spec, status }) => kind !== 'ReplicaSet' || spec.replicas > 0 || status?.replicas > 0)
    .map((object) => toNode(object, list));

function summarizeSelection({ metadata }: Json, labelSelector: Json, list: ObjectLister): Summary {
  const selector = fromLabelSelector(labelSelector);
  const pods = list('pods', metadata.namespace).filter((pod) => selector.matches(pod.metadata.labels));
  return { status: { key: 'selects', params: { count: pods.length } }, children: pods.map((pod) => toNode(pod, list)) };
}

function summarize(object: Json, list: ObjectLister): Summary {
  const { kind, spec = {}, status = {}, data = {}, binaryData = {} } = object;
  const owned = (resource: string): Summary => ({ children: listOwned(object, resource, list) });
  switch (kind) {
    case 'Deployment':
      return { ...countReady(status.readyReplicas, spec.replicas), ...owned('replicasets.apps') };
    case 'ReplicaSet':
    case 'StatefulSet':
      return { ...countReady(status.readyReplicas, spec.replicas), ...owned('pods') };
    case 'DaemonSet':
      return { ...countReady(status.numberReady, status.desiredNumberScheduled), ...owned('pods') };
    case 'CronJob':
      return { status: spec.schedule, ...owned('jobs.batch') };
    case 'Job':
      return {
        status: { key: 'complete', params: { done: status.succeeded ?? 0, count: spec.completions ?? 1 } },
        ...owned('pods'),
      };
    case 'Pod':
      return summarizePod(object);
    case 'Service':
      return summarizeService(object, list);
    case 'NetworkPolicy':
      return summarizeSelection(object, spec.podSelector ?? {}, list);
    case 'PodDisruptionBudget':
      return summarizeSelection(object, spec.selector, list);
    case 'PersistentVolumeClaim':
      return { status: status.phase ?? '', isHealthy: status.phase === 'Bound', detail: spec.volumeName };
    case 'PersistentVolume':
      return { status: status.phase ?? '' };
    case 'Node':
      return {
        status: (isReady(object) ? 'Ready' : 'NotReady') + (spec.unschedulable ? ',SchedulingDisabled' : ''),
        isHealthy: isReady(object),
      };
    case 'ConfigMap':
    case 'Secret':
      return { status: { key: 'keys', params: { count: Object.keys({ ...data, ...binaryData }).length } } };
    default:
      return {};
  }
}

/** Unhealthy children come first, so that they stay visible in a long list. */
function toNode(object: Json, list: ObjectLister): ObjectNode {
  const { children = [], ...summary } = summarize(object, list);
  const sorted = children.toSorted((a, b) => Number(a.isHealthy ?? true) - Number(b.isHealthy ?? true));
  return { kind: object.kind, name: object.metadata.name, status: '', ...summary, children: sorted };
}

/** Searches the task's own namespace, the namespaces that it names, and the cluster scope. */
export function findTaskObjects({ names, namespace }: ObjectQuery, list: ObjectLister): ObjectNode[] {
  if (!names)
    return namespacedResources.flatMap((resource) =>
      list(resource)
        .filter(isUserObject)
        .map((object) => toNode(object, list)),
    );
  const named = new Set(names.flatMap((name) => name.split('/', 3).slice(0, name.startsWith('/') ? 0 : 2)));
  const listNamed = (resource: string, within?: string): Json[] =>
    list(resource, within).filter(({ metadata }) => named.has(metadata.name));
  const namespaces = new Set([namespace ?? 'default', ...listNamed('namespaces').map(({ metadata }) => metadata.name)]);
  return [
    ...namespacedResources.flatMap((resource) => [...namespaces].flatMap((within) => listNamed(resource, within))),
    ...clusterResources.flatMap((resource) => listNamed(resource)),
  ].map((object) => toNode(object, list));
}
