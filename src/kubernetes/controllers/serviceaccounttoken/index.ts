// Populates ServiceAccount token Secrets and deletes them with their ServiceAccount. Mirrors
// pkg/controller/serviceaccount/tokens_controller.go.
import { encodeBase64 } from '#lib/formats/base64.ts';
import { signJwt } from '#lib/pki/x509.ts';
import { keyOf, splitKey } from '../../apimachinery/object.ts';
import { ignoreNotFound, isReason } from '../../apimachinery/status.ts';
import type { Secret, ServiceAccount } from '../../apis/types.ts';
import {
  type Component,
  type ComponentContext,
  commandLineOf,
  type ObjectChange,
  watchResource,
} from '../../client/index.ts';

const type = 'kubernetes.io/service-account-token';
const names = { account: 'kubernetes.io/service-account.name', uid: 'kubernetes.io/service-account.uid' };
const issuer = 'kubernetes/serviceaccount';
const claim = (name: string): string => `kubernetes.io/serviceaccount/${name}`;

/** The token signing key and the root CA to include in each Secret. */
interface TokenSigningConfig {
  key: string;
  /** If undefined, Secrets get no ca.crt. */
  rootCA?: string | undefined;
}

function loadSigningConfig(context: ComponentContext): TokenSigningConfig | undefined {
  const flags = commandLineOf(context);
  const key = flags.file('service-account-private-key-file');
  return key ? { key, rootCA: flags.file('root-ca-file') } : undefined;
}

/** Authenticates as kube-controller-manager itself, because it must run before any ServiceAccount exists. */
export const serviceAccountToken: Component = {
  name: 'serviceaccount-token-controller',
  credential: { kind: 'component', user: 'system:kube-controller-manager', groups: [] },
  watches: [
    watchResource('secrets', ({ type: change, object }) =>
      change !== 'DELETED' && object.type === type ? [keyOf(object)] : [],
    ),
    watchResource('serviceaccounts', keysOfTokenSecrets),
  ],
  reconcile(key, context) {
    const { namespace, name } = splitKey(key);
    const secret = context.client.find('secrets', name, namespace);
    const signingConfig = loadSigningConfig(context);
    if (!signingConfig || secret?.type !== type || secret.metadata.deletionTimestamp !== undefined) return undefined;
    const account = accountOf(secret, context);
    if (account) populateSecret(secret, account, signingConfig, context);
    else
      ignoreNotFound(() =>
        context.client.delete('secrets', name, namespace, { preconditions: { uid: secret.metadata.uid ?? '' } }),
      );
    return undefined;
  },
};

/** Returns the keys of the token Secrets that reference an added or deleted ServiceAccount. */
function keysOfTokenSecrets(
  { type: change, object }: ObjectChange<ServiceAccount>,
  { client }: ComponentContext,
): string[] {
  if (change === 'MODIFIED') return [];
  const { name, namespace } = object.metadata;
  return client
    .list('secrets', { namespace, fieldSelector: `type=${type}` })
    .filter((secret) => secret.metadata.annotations?.[names.account] === name)
    .map(keyOf);
}

function accountOf({ metadata }: Secret, { client }: ComponentContext): ServiceAccount | undefined {
  const uid = metadata.annotations?.[names.uid];
  const account = client.find('serviceaccounts', metadata.annotations?.[names.account] ?? '', metadata.namespace);
  return account && (!uid || uid === account.metadata.uid) ? account : undefined;
}

function generateToken(secret: Secret, account: ServiceAccount, key: string): string {
  const { name, namespace, uid } = account.metadata;
  const claims = {
    iss: issuer,
    [claim('namespace')]: namespace,
    [claim('secret.name')]: secret.metadata.name,
    [claim('service-account.name')]: name,
    [claim('service-account.uid')]: uid,
    sub: `system:serviceaccount:${namespace}:${name}`,
  };
  return signJwt(claims, key);
}

function populateSecret(
  secret: Secret,
  account: ServiceAccount,
  { key, rootCA }: TokenSigningConfig,
  { client }: ComponentContext,
): void {
  try {
    client.update('secrets', secret, (draft) => {
      const data = draft.data ?? {};
      draft.data = {
        ...data,
        ...(rootCA === undefined ? {} : { 'ca.crt': encodeBase64(rootCA) }),
        namespace: data.namespace || encodeBase64(account.metadata.namespace ?? ''),
        token: data.token || encodeBase64(generateToken(secret, account, key)),
      };
      draft.metadata.annotations = {
        ...draft.metadata.annotations,
        [names.account]: account.metadata.name,
        [names.uid]: account.metadata.uid ?? '',
      };
    });
  } catch (error) {
    // Safe to ignore: the concurrent change has already requeued the Secret if it still exists.
    if (!isReason(error, 'Conflict') && !isReason(error, 'NotFound')) throw error;
  }
}
