// Returns the cluster's objects to their state before the first task, and waits until the cluster is healthy.
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { errorMessage } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import { pathOf, type RealApi, StatusError } from '../api.ts';

/** Webhooks come first, because they can reject the other requests. */
const clusterResources = [
  'validatingwebhookconfigurations.admissionregistration.k8s.io',
  'mutatingwebhookconfigurations.admissionregistration.k8s.io',
  'clusterroles.rbac.authorization.k8s.io',
  'clusterrolebindings.rbac.authorization.k8s.io',
  'namespaces',
  'nodes',
  'persistentvolumes',
  'storageclasses.storage.k8s.io',
  'csidrivers.storage.k8s.io',
  'priorityclasses.scheduling.k8s.io',
  'ingressclasses.networking.k8s.io',
  'servicecidrs.networking.k8s.io',
  'certificatesigningrequests.certificates.k8s.io',
  'customresourcedefinitions.apiextensions.k8s.io',
];

/** These are restored in the namespaces that existed at the start. */
const namespacedResources = [
  'deployments.apps',
  'daemonsets.apps',
  'statefulsets.apps',
  'jobs.batch',
  'cronjobs.batch',
  'services',
  'configmaps',
  'serviceaccounts',
  'persistentvolumeclaims',
  'roles.rbac.authorization.k8s.io',
  'rolebindings.rbac.authorization.k8s.io',
  'pods',
];

/** The objects by their API path. */
type ObjectsByPath = ReadonlyMap<string, KubeObject>;

export async function listObjects(api: RealApi): Promise<ObjectsByPath> {
  const objects = new Map<string, KubeObject>();
  for (const resource of [...clusterResources, ...namespacedResources])
    for (const object of await api.list(resource))
      objects.set(`${pathOf(resource, object.metadata.namespace)}/${object.metadata.name}`, object);
  return objects;
}

/** The parts of an object that a task can change. The controller manager fills in the rules of an aggregated role. */
function selectIntent({ metadata: { name, namespace, labels }, status: _, ...fields }: Json): Json {
  return { ...fields, ...(fields.aggregationRule && { rules: [] }), metadata: { name, namespace, labels } };
}

const isReady = ({ status }: KubeObject): boolean =>
  status?.conditions?.some(({ type, status }: Json) => type === 'Ready' && status === 'True');

const isNode = (path: string): boolean => path.startsWith('/api/v1/nodes/');
const isPod = (path: string): boolean => /^\/api\/v1\/namespaces\/[^/]+\/pods\//.test(path);
const isDefaultClass = ({ metadata }: KubeObject): string | undefined =>
  metadata.annotations?.['storageclass.kubernetes.io/is-default-class'];

const hasLostDaemonSet = ({ metadata: { namespace, ownerReferences = [] } }: KubeObject, all: ObjectsByPath): boolean =>
  ownerReferences.some(
    ({ kind, name }) => kind === 'DaemonSet' && !all.has(`${pathOf('daemonsets.apps', namespace)}/${name}`),
  );

/** A deleted Node does not register again, and a recreated one cannot get its Pod CIDR back. */
export async function findLostNode(api: RealApi, saved: ObjectsByPath): Promise<string | undefined> {
  const nodes = await api.list('nodes').catch(() => undefined);
  const isLost = ({ metadata: { uid } }: KubeObject) => nodes?.every(({ metadata }) => metadata.uid !== uid);
  return [...saved].find(([path, object]) => isNode(path) && isLost(object))?.[1].metadata.name;
}

/** A controller can delete or change an object between the list and the write. */
function ignoreRace(error: unknown): void {
  if (!(error instanceof StatusError && [404, 409].includes(error.code))) throw error;
}

async function deleteObject(api: RealApi, path: string, { metadata }: KubeObject): Promise<void> {
  if (metadata.finalizers) await api.send('PATCH', path, { metadata: { finalizers: null } });
  // A grace period of 0 would delete a Pod before its containers have stopped.
  if (!metadata.deletionTimestamp || (metadata.deletionGracePeriodSeconds ?? 0) > 1)
    await api.send('DELETE', path, { gracePeriodSeconds: 1, propagationPolicy: 'Background' });
}

/** Makes one pass, and returns what is not yet as it was. `kept` are namespaces to leave alone, with their volumes. */
async function restoreOnce(api: RealApi, saved: ObjectsByPath, kept: readonly string[]): Promise<string[]> {
  const current = await listObjects(api);
  const pending: string[] = [];
  const change = async (path: string, request: Promise<unknown>): Promise<void> => {
    pending.push(path);
    await request.catch(ignoreRace);
  };
  for (const [path, object] of current) {
    const { namespace, ownerReferences, deletionTimestamp, annotations, resourceVersion } = object.metadata;
    const original = saved.get(path);
    const owner = namespace ?? object.spec?.claimRef?.namespace;
    if (kept.some((name) => name === owner || path === `/api/v1/namespaces/${name}`)) continue;
    if (isPod(path) && namespace === 'kube-system' && ownerReferences) {
      if (deletionTimestamp || hasLostDaemonSet(object, current)) await change(path, deleteObject(api, path, object));
      else if (!isReady(object)) pending.push(path);
    } else if (!original) await change(path, deleteObject(api, path, object));
    else if (
      !isDeepStrictEqual(selectIntent(object), selectIntent(original)) ||
      isDefaultClass(object) !== isDefaultClass(original)
    ) {
      const intent = selectIntent(original);
      Object.assign(intent.metadata, {
        resourceVersion,
        annotations: { ...annotations, ...original.metadata.annotations },
      });
      await change(path, api.send('PUT', path, intent));
    } else if (isNode(path) && !isReady(object)) pending.push(path);
  }
  for (const [path, original] of saved) {
    if (current.has(path)) continue;
    if (!isPod(path) && !isNode(path)) {
      const intent = selectIntent(original);
      intent.metadata.annotations = original.metadata.annotations;
      await change(path, api.send('POST', path.replace(/\/[^/]+$/, ''), intent));
    } else if (isNode(path) || original.metadata.ownerReferences?.[0]?.kind === 'Node') pending.push(path);
  }
  // Secrets that were encrypted with a key that is gone make this fail.
  await api.list('secrets');
  return pending;
}

const resetTimeoutMs = 180_000;

/** Throws if the cluster does not recover. */
export async function restoreObjects(api: RealApi, saved: ObjectsByPath, kept: readonly string[]): Promise<void> {
  for (const deadline = Date.now() + resetTimeoutMs; ; await sleep(6000)) {
    const pending = await restoreOnce(api, saved, kept).catch((error) => [errorMessage(error)]);
    if (pending.length === 0) return;
    if (Date.now() > deadline) throw new Error(`Still waiting for ${pending.slice(0, 3).join(', ')}.`);
  }
}

/** Much cheaper than `restoreObjects`. Returns whether the namespaces are gone. */
export async function deleteNamespaces(api: RealApi, names: readonly string[]): Promise<boolean> {
  for (const deadline = Date.now() + resetTimeoutMs / 3; Date.now() < deadline; await sleep(4000)) {
    const left = (await api.list('namespaces')).filter(({ metadata }) => names.includes(metadata.name));
    if (left.length === 0) return true;
    for (const namespace of left) {
      const { name } = namespace.metadata;
      await deleteObject(api, `${pathOf('namespaces')}/${name}`, namespace).catch(ignoreRace);
      for (const pod of await api.list('pods', name))
        await deleteObject(api, `${pathOf('pods', name)}/${pod.metadata.name}`, pod).catch(ignoreRace);
    }
  }
  return false;
}
