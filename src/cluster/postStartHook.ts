// Gives an upgraded cluster the default roles, bindings and APIServices of its new release, as the API server's
// post-start hooks do.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { type Client, type Component, watchResource } from '#kubernetes/client/index.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import { apiServerInitialObjects } from './profiles/index.ts';
import { isChangedByRelease } from './profiles/releaseRbac.ts';

const hasAutoUpdate = ({ metadata }: KubeObject): boolean =>
  metadata.annotations?.['rbac.authorization.kubernetes.io/autoupdate'] === 'true';

const withMissing = (existing: Json[] = [], desired: Json[] = []): Json[] => [
  ...existing,
  ...desired.filter((item) => !existing.some((other) => deepEqual(other, item))),
];

/**
 * Creates a missing default object, or adds the missing rules and subjects to a default RBAC object, keeping the user's
 * additions. Returns whether it created the object. Mirrors pkg/registry/rbac/rest.
 */
export function reconcileDefaultObject(client: Client, resource: string, object: KubeObject): boolean {
  const existing = client.find(resource, object.metadata.name, object.metadata.namespace);
  if (!existing) {
    const created = client.create(resource, object);
    if (object.kind === 'APIService')
      client.updateStatus(resource, created, (draft) => Object.assign(draft, { status: object.status }));
  } else if (hasAutoUpdate(existing) && !object.aggregationRule) {
    client.update(resource, existing, (draft) => {
      for (const list of ['rules', 'subjects']) if (object[list]) draft[list] = withMissing(draft[list], object[list]);
    });
  }
  return !existing;
}

/** Upstream, the controller manager creates the ServiceAccount of a new controller when it starts it. */
function createControllerAccounts(client: Client, { subjects = [] }: KubeObject): void {
  for (const { kind, name, namespace } of subjects)
    if (kind === 'ServiceAccount')
      reconcileDefaultObject(client, 'serviceaccounts', { apiVersion: 'v1', kind, metadata: { name, namespace } });
}

export const postStartHookName = 'post-start-hook';

const key = 'defaults';

export function createPostStartHook(serverRelease: () => Release): Component {
  const keys = (): string[] => (serverRelease().apiChanges.length > 0 ? [key] : []);
  return {
    name: postStartHookName,
    credential: { kind: 'component', user: 'system:apiserver', groups: ['system:masters'] },
    // With several API servers, one of them is always serving, so only its mirror Pod shows that another has restarted.
    watches: [
      watchResource('pods', ({ object }) => (object.metadata.labels?.component === 'kube-apiserver' ? keys() : [])),
    ],
    start: keys,
    reconcile(_, { client, now }) {
      const release = serverRelease();
      for (const { resource, object } of apiServerInitialObjects(now, release))
        if (isChangedByRelease(object, release) && reconcileDefaultObject(client, resource, object))
          createControllerAccounts(client, object);
      return undefined;
    },
  };
}
