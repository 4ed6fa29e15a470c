// Authenticates bootstrap tokens, which new nodes use to join the cluster. The tokens are stored in Secrets.
import { parseTime } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import type { ApiServerServices } from './context.ts';
import type { AuthenticatedUser } from './users.ts';

const dataOf = ({ data = {} }: KubeObject, key: string): string => Buffer.from(data[key] ?? '', 'base64').toString();

/** Returns the token's user, or undefined if the token is unknown, expired or not usable for authentication. */
export function authenticateBootstrapToken(
  server: ApiServerServices,
  token: string,
  now: number,
): AuthenticatedUser | undefined {
  const [, id, secret] = /^([a-z0-9]{6})\.([a-z0-9]{16})$/.exec(token) ?? [];
  const secrets = server.resourceNamed('secrets');
  const object =
    id === undefined || !secrets ? undefined : server.storage.get(secrets, 'kube-system', `bootstrap-token-${id}`);
  if (object?.type !== 'bootstrap.kubernetes.io/token' || object.metadata.deletionTimestamp) return undefined;

  const end = dataOf(object, 'expiration');
  const isGood =
    dataOf(object, 'token-id') === id &&
    dataOf(object, 'token-secret') === secret &&
    dataOf(object, 'usage-bootstrap-authentication') === 'true';
  if (!isGood || (end && parseTime(end) <= now)) return undefined;

  return {
    name: `system:bootstrap:${id}`,
    groups: [
      'system:bootstrappers',
      ...dataOf(object, 'auth-extra-groups').split(',').filter(Boolean),
      'system:authenticated',
    ],
  };
}
