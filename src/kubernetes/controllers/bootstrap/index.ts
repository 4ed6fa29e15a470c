// The bootstrap token controllers: the signer signs the cluster-info ConfigMap that joining nodes read, and the cleaner
// deletes expired tokens. Mirrors pkg/controller/bootstrap.
import { parseTime } from '#lib/json.ts';
import { detachedSignature } from '#lib/pki/x509.ts';
import { keyOf, splitKey } from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { Secret } from '../../apis/types.ts';
import { type Client, type Component, watchResource } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';

const type = 'bootstrap.kubernetes.io/token';
const system = 'kube-system';
const clusterInfo = { name: 'cluster-info', namespace: 'kube-public' };
const prefix = 'jws-kubeconfig-';

const dataOf = ({ data = {} }: Secret, key: string): string => Buffer.from(data[key] ?? '', 'base64').toString();
const isToken = ({ type: own, metadata }: Secret): boolean => own === type && metadata.namespace === system;

/** Returns the token's expiration time, or Infinity if it has none. */
const expirationOf = (secret: Secret): number =>
  dataOf(secret, 'expiration') ? parseTime(dataOf(secret, 'expiration')) : Number.POSITIVE_INFINITY;

/** Signs the kubeconfig with each valid signing token. Returns the signatures by ConfigMap key. */
function computeSignatures(text: string, client: Client, now: number): Record<string, string> {
  const tokens = client
    .list('secrets', { namespace: system, fieldSelector: `type=${type}` })
    .filter((secret) => dataOf(secret, 'usage-bootstrap-signing') === 'true' && now < expirationOf(secret));
  return Object.fromEntries(
    tokens.map((secret) => {
      const id = dataOf(secret, 'token-id');
      return [`${prefix}${id}`, detachedSignature(text, id, dataOf(secret, 'token-secret'))];
    }),
  );
}

export const bootstrapSigner: Component = {
  name: 'bootstrap-signer-controller',
  credential: controllerCredential('bootstrap-signer'),
  watches: [
    watchResource('configmaps', ({ object: { metadata } }) =>
      metadata.name === clusterInfo.name && metadata.namespace === clusterInfo.namespace ? [clusterInfo.name] : [],
    ),
    watchResource('secrets', ({ object }) => (isToken(object) ? [clusterInfo.name] : [])),
  ],
  reconcile(name, { client, now }) {
    const map = client.find('configmaps', name, clusterInfo.namespace);
    const text = map?.data?.kubeconfig;
    if (!map || text === undefined) return undefined;
    client.update('configmaps', map, (draft) => {
      const others = Object.entries(draft.data ?? {}).filter(([key]) => !key.startsWith(prefix));
      draft.data = { ...Object.fromEntries(others), ...computeSignatures(text, client, now) };
    });
    return undefined;
  },
};

export const tokenCleaner: Component = {
  name: 'token-cleaner-controller',
  credential: controllerCredential('token-cleaner'),
  watches: [
    watchResource('secrets', ({ type: change, object }) =>
      change !== 'DELETED' && isToken(object) ? [keyOf(object)] : [],
    ),
  ],
  reconcile(key, { client, now }) {
    const { namespace, name } = splitKey(key);
    const secret = client.find('secrets', name, namespace);
    if (!secret) return undefined;
    const end = expirationOf(secret);
    if (now < end) return Number.isFinite(end) ? end : undefined;
    ignoreNotFound(() =>
      client.delete('secrets', name, namespace, { preconditions: { uid: secret.metadata.uid ?? '' } }),
    );
    return undefined;
  },
};
