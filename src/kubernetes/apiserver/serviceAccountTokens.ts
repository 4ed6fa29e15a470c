// Authenticates ServiceAccount bearer tokens: bound, expiring tokens from the TokenRequest API and legacy tokens stored
// in Secrets.
import { errorMessage } from '#lib/errors.ts';
import { deepCopy, type Json, parseTime } from '#lib/json.ts';
import { decodeJwtClaims } from '#lib/pki/jwt.ts';
import { verifyJwt } from '#lib/pki/x509.ts';
import { formatTime, type KubeObject } from '../apimachinery/object.ts';
import { notFound } from '../apimachinery/status.ts';
import type { ApiServerServices } from './context.ts';
import { type AuthenticatedUser, credentialIdKey, serviceAccountUser } from './users.ts';

/** The authenticated user, and the requested audiences for which the token is valid. */
export interface TokenUser {
  user: AuthenticatedUser;
  audiences: readonly string[];
}

/** How long a token stays valid after the deletionTimestamp of the object it is bound to, in milliseconds. */
const deletionLeewayMs = 60_000;
const legacyIssuer = 'kubernetes/serviceaccount';
const lastUsed = 'kubernetes.io/legacy-token-last-used';
const invalidSince = 'kubernetes.io/legacy-token-invalid-since';
const claim = (name: string): string => `kubernetes.io/serviceaccount/${name}`;
const invalidated = 'service account token has been invalidated';

/** Go's %q of a slice of strings. */
const goQuoteSlice = (texts: readonly string[]): string => `[${texts.map((text) => JSON.stringify(text)).join(' ')}]`;

/** Returns the token's user. Throws an Error with the API server's message if the token is invalid or expired. */
export function authenticateToken(
  server: ApiServerServices,
  token: string,
  now: number,
  targetAudiences: readonly string[] = [server.options.pki().issuer],
): TokenUser {
  const pki = server.options.pki();
  const claims: Json = verifyJwt(token, pki.serviceAccountPublicKey);
  if (!claims)
    throw new Error(
      hasKnownIssuer(token, pki.issuer)
        ? '[invalid bearer token, go-jose/go-jose: error in cryptographic primitive]'
        : 'invalid bearer token',
    );
  try {
    if (claims.iss === legacyIssuer) return authenticateLegacyToken(server, token, claims, now, targetAudiences);
    if (claims.iss !== pki.issuer) throw undefined;
    return authenticateBoundToken(server, claims, now, targetAudiences);
  } catch (error) {
    throw new Error(error === undefined ? 'invalid bearer token' : `[invalid bearer token, ${errorMessage(error)}]`);
  }
}

function hasKnownIssuer(token: string, issuer: string): boolean {
  const claimed = decodeJwtClaims(token)?.iss;
  return claimed === issuer || claimed === legacyIssuer;
}

function intersectAudiences(named: readonly string[], targetAudiences: readonly string[]): readonly string[] {
  const common = named.filter((audience) => targetAudiences.includes(audience));
  if (common.length === 0)
    throw new Error(
      `token audiences ${goQuoteSlice(named)} is invalid for the target audiences ${goQuoteSlice(targetAudiences)}`,
    );
  return common;
}

function find(
  server: ApiServerServices,
  resource: string,
  namespace: string | undefined,
  name: string,
): KubeObject | undefined {
  const info = server.resourceNamed(resource);
  return info && server.storage.get(info, namespace, name);
}

const isGone = (object: KubeObject | undefined, now: number): boolean =>
  !object ||
  (object.metadata.deletionTimestamp !== undefined &&
    parseTime(object.metadata.deletionTimestamp) < now - deletionLeewayMs);

/** `word` is the term for a ServiceAccount in error messages, which differs between bound and legacy tokens. */
function checkAccount(
  server: ApiServerServices,
  word: string,
  namespace: string,
  { name, uid }: { name: string; uid: string },
  now: number,
): void {
  const account = find(server, 'serviceaccounts', namespace, name);
  if (!account) throw notFound({ group: '', resource: 'serviceaccounts' }, name);
  if (isGone(account, now)) throw new Error(`${word} ${namespace}/${name} has been deleted`);
  if (account.metadata.uid !== uid)
    throw new Error(`${word} UID (${account.metadata.uid}) does not match claim (${uid})`);
}

/** The kinds a token can be bound to, each with its claim, its resource and the error message for a UID mismatch. */
const bindings = [
  {
    field: 'secret',
    resource: 'secrets',
    isNamespaced: true,
    mismatch: 'secret UID (%) does not match service account secret ref claim (%)',
  },
  {
    field: 'pod',
    resource: 'pods',
    isNamespaced: true,
    mismatch: 'pod UID (%) does not match service account pod ref claim (%)',
  },
  {
    field: 'node',
    resource: 'nodes',
    isNamespaced: false,
    mismatch: 'node UID (%) does not match service account node ref claim (%)',
  },
] as const;

function checkBindings(server: ApiServerServices, claims: Json, now: number): void {
  for (const { field, resource, isNamespaced, mismatch } of bindings) {
    const ref = claims[field];
    // In a Pod-bound token, the node claim is informational and is not validated.
    if (!ref || (field === 'node' && claims.pod)) continue;
    const object = find(server, resource, isNamespaced ? claims.namespace : undefined, ref.name);
    if (isGone(object, now)) throw new Error(invalidated);
    const uid = object?.metadata.uid ?? '';
    if (uid !== ref.uid) throw new Error(mismatch.replace('%', uid).replace('%', ref.uid));
  }
}

const extraKey = (subject: string): string => `authentication.kubernetes.io/${subject}`;

function extraOf(jti: string | undefined, { pod, node }: Json): Record<string, readonly string[]> {
  const extra: Record<string, readonly string[]> = {};
  const mismatch = {
    [credentialIdKey]: jti && `JTI=${jti}`,
    [extraKey('node-name')]: node?.name,
    [extraKey('node-uid')]: node?.uid,
    [extraKey('pod-name')]: pod?.name,
    [extraKey('pod-uid')]: pod?.uid,
  };
  for (const [key, value] of Object.entries(mismatch)) if (value) extra[key] = [value];
  return extra;
}

function authenticateBoundToken(
  server: ApiServerServices,
  claims: Json,
  now: number,
  targetAudiences: readonly string[],
): TokenUser {
  const privateClaims = claims['kubernetes.io'] ?? {};
  const audiences = intersectAudiences(claims.aud ?? [], targetAudiences);
  if (claims.exp * 1000 < now) throw new Error('service account token has expired');
  if (claims.nbf * 1000 > now) throw new Error('service account token is not valid yet');

  checkAccount(server, 'service account', privateClaims.namespace, privateClaims.serviceaccount, now);
  checkBindings(server, privateClaims, now);

  const { name, uid } = privateClaims.serviceaccount;
  return {
    user: { ...serviceAccountUser(privateClaims.namespace, name), uid, extra: extraOf(claims.jti, privateClaims) },
    audiences,
  };
}

/** A legacy token is valid as long as its Secret contains it. */
function authenticateLegacyToken(
  server: ApiServerServices,
  token: string,
  claims: Json,
  now: number,
  targetAudiences: readonly string[],
): TokenUser {
  const audiences = intersectAudiences([server.options.pki().issuer], targetAudiences);
  const namespace: string = claims[claim('namespace')];
  const secretName = claims[claim('secret.name')];
  const name = claims[claim('service-account.name')];
  const uid = claims[claim('service-account.uid')];
  const secret = find(server, 'secrets', namespace, secretName);
  if (!secret || secret.metadata.deletionTimestamp !== undefined) throw new Error('Token has been invalidated');
  if (Buffer.from(secret.data?.token ?? '', 'base64').toString() !== token)
    throw new Error("Token does not match server's copy");

  checkAccount(server, 'ServiceAccount', namespace, { name, uid }, now);
  if (secret.metadata.labels?.[invalidSince]) {
    const hint = `Use tokens from the TokenRequest API or manually created secret-based tokens, or remove the '${invalidSince}' label from the secret to temporarily allow use of this token`;
    throw new Error(
      `the token in secret ${namespace}/${secretName} for service account ${namespace}/${name} has been marked invalid. ${hint}`,
    );
  }

  markUsed(server, secret, now);
  return { user: { ...serviceAccountUser(namespace, name), uid }, audiences };
}

/** Records the date on which a legacy token was last used in a label on its Secret. */
function markUsed(server: ApiServerServices, secret: KubeObject, now: number): void {
  const day = formatTime(now).slice(0, 10);
  const info = server.resourceNamed('secrets');
  if (!info || secret.metadata.labels?.[lastUsed] === day) return;
  const draft = deepCopy(secret);
  draft.metadata.labels = { ...draft.metadata.labels, [lastUsed]: day };
  server.storage.replace(info, draft, secret);
}
