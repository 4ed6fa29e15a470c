// Ensures that every Namespace has a `default` ServiceAccount.
import { ignoreApiError } from '../../apimachinery/status.ts';
import { type Component, watchResource } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';

export const serviceAccount: Component = {
  name: 'service-account-controller',
  credential: controllerCredential('service-account-controller'),
  watches: [
    { resource: 'namespaces' },
    watchResource('serviceaccounts', (change) =>
      change.type === 'DELETED' ? [change.object.metadata.namespace ?? ''] : [],
    ),
  ],
  reconcile(name, { client }) {
    const namespace = client.find('namespaces', name);
    if (namespace?.status?.phase !== 'Active' || client.find('serviceaccounts', 'default', name)) return undefined;
    ignoreApiError('AlreadyExists', () =>
      client.create('serviceaccounts', {
        apiVersion: 'v1',
        kind: 'ServiceAccount',
        metadata: { name: 'default', namespace: name },
      }),
    );
    return undefined;
  },
};
