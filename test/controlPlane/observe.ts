// Reads the facts that are compared. The same code runs on the simulator and on the real control plane.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { errorMessage } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import { TaskDraw } from '#practice/families/draw.ts';
import type { ClusterApi } from './api.ts';
import { provisionedBy, requestedProvisioner } from './provisioner.ts';

/** The key names a question, and starts with its category: `access`, `nodes`, `pods` or `volume`. */
export type Facts = Map<string, string>;

const rbacResources = ['roles', 'clusterroles', 'rolebindings', 'clusterrolebindings'].map(
  (name) => `${name}.rbac.authorization.k8s.io`,
);

export const listRbacObjects = async (api: ClusterApi): Promise<KubeObject[]> =>
  (await Promise.all(rbacResources.map((resource) => api.list(resource)))).flat();

function identityOf({ kind, name, namespace }: Json): object {
  if (kind === 'Group') return { user: 'member', groups: [name, 'system:authenticated'] };
  if (kind === 'User') return { user: name, groups: ['system:authenticated'] };
  return {
    user: `system:serviceaccount:${namespace}:${name}`,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'],
  };
}

const maxReviews = 120;

/** Combines the subjects and rules of a task's roles and bindings with other verbs, names and namespaces. */
export function listReviews(id: string, objects: readonly KubeObject[], namespaces: readonly string[]): object[] {
  const identities = objects.flatMap(({ subjects }) => subjects ?? []).map(identityOf);
  const actions = objects
    .flatMap(({ rules }) => rules ?? [])
    .flatMap(({ apiGroups: [group], resources: [path], resourceNames = [], verbs }: Json) => {
      const [resource, subresource] = path.split('/');
      const names = resourceNames.length > 0 ? [...resourceNames, 'other', undefined] : [undefined];
      return [...verbs, 'get', 'delete'].flatMap((verb) =>
        names.map((name) => ({ verb, group, resource, subresource, name })),
      );
    });
  const reviews = identities.flatMap((identity) =>
    [...namespaces, 'default', undefined].flatMap((namespace) =>
      actions.map((action) => JSON.stringify({ ...identity, resourceAttributes: { ...action, namespace } })),
    ),
  );
  return new TaskDraw(id).sample([...new Set(reviews)], maxReviews).map((text) => JSON.parse(text));
}

const listLivePods = async (api: ClusterApi, { metadata }: KubeObject): Promise<KubeObject[]> =>
  (await api.list('pods', metadata.namespace)).filter((pod) => pod.metadata.labels?.app === metadata.name);

/** Changes nothing. Provisioned volumes and the PVCs of ephemeral volumes have random names, which are masked. */
export async function observeState(
  api: ClusterApi,
  namespaces: readonly string[],
  reviews: readonly object[],
): Promise<Facts> {
  const facts: Facts = new Map();
  for (const spec of reviews) {
    const review = { apiVersion: 'authorization.k8s.io/v1', kind: 'SubjectAccessReview', metadata: {}, spec };
    const { status } = await api.create('subjectaccessreviews.authorization.k8s.io', review);
    facts.set(`access ${JSON.stringify(spec)}`, status.allowed ? 'allowed' : 'denied');
  }
  const volumes = await api.list('persistentvolumes');
  const nameOf = ({ metadata }: KubeObject): string =>
    metadata.annotations?.[provisionedBy] ? 'provisioned' : metadata.name;
  const describe = (volume: KubeObject): string =>
    `${nameOf(volume)} ${volume.status.phase} ${volume.spec.persistentVolumeReclaimPolicy}`;
  for (const { metadata, spec, status } of await api.list('persistentvolumeclaims')) {
    const bound = volumes.filter((volume) => volume.metadata.name === spec.volumeName).map(describe);
    const name = metadata.ownerReferences ? '(ephemeral)' : metadata.name;
    facts.set(
      `volume of ${metadata.namespace}/${name}`,
      `${status.phase} "${spec.storageClassName}" ${spec.resources.requests.storage} ${bound}`,
    );
  }
  const unbound = volumes.filter(({ status }) => status.phase !== 'Bound');
  if (unbound.length > 0) facts.set('volume list, unbound', unbound.map(describe).sort().join(', '));
  for (const deployment of await api.list('deployments.apps')) {
    const { name, namespace = '' } = deployment.metadata;
    if (!namespaces.includes(namespace)) continue;
    const pods = (await listLivePods(api, deployment)).filter(({ metadata }) => !metadata.deletionTimestamp);
    facts.set(
      `pods of ${namespace}/${name}`,
      pods
        .map(({ spec }) => `${spec.nodeName ? 'scheduled' : 'pending'}, priority ${spec.priority}`)
        .sort()
        .join('; '),
    );
  }
  return facts;
}

async function pollFor<Value>(api: ClusterApi, what: string, read: () => Promise<Value | undefined>): Promise<Value> {
  for (let attempt = 0; attempt < 500; attempt++) {
    const value = await read();
    if (value !== undefined) return value;
    await api.pause();
  }
  throw new Error(`timed out waiting for ${what}`);
}

/** Creates a Pod from the template that can run on only this node, and returns the scheduler's decision. */
async function probeNode(api: ClusterApi, deployment: KubeObject, node: string): Promise<string> {
  const { metadata, spec } = JSON.parse(JSON.stringify(deployment.spec.template));
  const terms = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [{}];
  const nodeSelectorTerms = terms.map((term: object) => ({
    ...term,
    matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }],
  }));
  spec.affinity = {
    ...spec.affinity,
    nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
  };
  const probe = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `probe-${node}`, namespace: deployment.metadata.namespace, labels: metadata.labels },
    spec,
  };
  const pod = await api.create('pods', probe).catch(errorMessage);
  if (typeof pod === 'string') return `rejected: ${pod}`;
  const decision = await pollFor(api, `a decision for ${node}`, async () => {
    const [current] = await listLivePods(api, deployment);
    if (current?.spec.nodeName) return 'feasible';
    return current?.status.conditions?.some(({ reason }: Json) => reason === 'Unschedulable')
      ? 'infeasible'
      : undefined;
  });
  await api.delete('pods', pod);
  return decision;
}

/** The node of a provisioned volume is chosen at random, and no scheduler decides for an unknown `schedulerName`. */
async function isProbeable(api: ClusterApi, { metadata, spec }: KubeObject): Promise<boolean> {
  const claims = await api.list('persistentvolumeclaims', metadata.namespace);
  return (
    spec.template.spec.schedulerName === 'default-scheduler' &&
    !claims.some((claim) => claim.metadata.annotations?.[requestedProvisioner])
  );
}

/** Scales the Deployment down during the probes, because its own Pods are placed at random among equal nodes. */
export async function observeFeasibleNodes(api: ClusterApi, namespace: string, name: string): Promise<Facts> {
  const facts: Facts = new Map();
  const deployment = (await api.list('deployments.apps', namespace)).find(({ metadata }) => metadata.name === name);
  if (!deployment || !(await isProbeable(api, deployment))) return facts;
  const awaitPods = (what: string, isDone: (pods: KubeObject[]) => boolean) =>
    pollFor(api, what, async () => isDone(await listLivePods(api, deployment)) || undefined);
  const count = (await listLivePods(api, deployment)).filter(({ metadata }) => !metadata.deletionTimestamp).length;
  await api.patch('deployments.apps', deployment, { spec: { replicas: 0 } });
  for (const { metadata } of await api.list('nodes')) {
    await awaitPods('the Pods to be deleted', (pods) => pods.length === 0);
    // The scheduler's cache and the quota's usage lag behind a deletion.
    await api.pause();
    await api.pause();
    facts.set(`nodes for ${namespace}/${name}: ${metadata.name}`, await probeNode(api, deployment, metadata.name));
  }
  await api.patch('deployments.apps', deployment, { spec: { replicas: deployment.spec.replicas } });
  await awaitPods(
    'the Pods to be recreated',
    (pods) => pods.filter(({ metadata }) => metadata.ownerReferences).length >= count,
  );
  return facts;
}
