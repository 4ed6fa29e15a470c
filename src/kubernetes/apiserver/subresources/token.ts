// POST serviceaccounts/NAME/token: issues a signed, expiring ServiceAccount token, optionally bound to an object.
import { getOwn, type Json } from '#lib/json.ts';
import { signJwt } from '#lib/pki/x509.ts';
import { seededUuid } from '#lib/sim/index.ts';
import { invalidValue } from '../../apimachinery/fieldErrors.ts';
import { formatTime, type KubeObject } from '../../apimachinery/object.ts';
import { badRequest, conflict, invalid, notFound } from '../../apimachinery/status.ts';
import { splitGroupVersion } from '../../apis/resources.ts';
import type { ResourceContext } from '../context.ts';
import { decodeKind } from '../decodeBody.ts';
import { getObject } from '../handlers/read.ts';
import type { SubresourceHandlers } from './types.ts';

const gvk = { group: 'authentication.k8s.io', version: 'v1', kind: 'TokenRequest' };
const minExpirationSeconds = 600;
const maxExpirationSeconds = 2 ** 32;

/**
 * The expiration that kubelets request. Such tokens are extended to one year so that older clients that never reload
 * their token keep working.
 */
const warnOnlyExpirationSeconds = 3607;
const extendedExpirationSeconds = 365 * 24 * 3600;

function checkExpiration(request: Json): void {
  const seconds = request.spec.expirationSeconds;
  const refuse = (reason: string) =>
    invalid({ group: 'authentication.k8s.io', resource: 'TokenRequest' }, '', [
      invalidValue('spec.expirationSeconds', seconds, reason),
    ]);
  if (seconds < minExpirationSeconds) throw refuse('may not specify a duration less than 10 minutes');
  if (seconds > maxExpirationSeconds) throw refuse('may not specify a duration larger than 2^32 seconds');
}

const boundResources: Readonly<Record<string, string>> = { Pod: 'pods', Secret: 'secrets', Node: 'nodes' };

function getStoredObject(context: ResourceContext, resource: string, name: string): KubeObject | undefined {
  const info = context.server.resourceNamed(resource);
  return info && context.server.storage.get(info, context.info.namespace, name);
}

const nameAndUidOf = ({ metadata }: KubeObject): Json => ({ name: metadata.name, uid: metadata.uid });

/**
 * Returns the claims for the bound object, whose deletion invalidates the token. For a Pod, they also include its node.
 */
function boundClaims(context: ResourceContext, account: KubeObject, ref: Json): Record<string, Json> {
  if (!ref) return {};
  const { group, version } = splitGroupVersion(ref.apiVersion ?? '');
  const resource = group === '' ? getOwn(boundResources, ref.kind) : undefined;
  if (!resource) throw badRequest(`cannot bind token to object of type ${group}/${version}, Kind=${ref.kind ?? ''}`);

  const object = getStoredObject(context, resource, ref.name);
  if (!object) throw notFound({ group: '', resource }, ref.name);

  const isPod = resource === 'pods';
  if (isPod && object.spec.serviceAccountName !== account.metadata.name)
    throw badRequest(
      `cannot bind token for serviceaccount ${JSON.stringify(account.metadata.name)} to pod running with different serviceaccount name.`,
    );

  if (ref.uid && ref.uid !== object.metadata.uid)
    throw conflict(
      { group: '', resource: ref.kind },
      ref.name,
      `the UID in the bound object reference (${ref.uid}) does not match the UID in record. The object might have been deleted and then recreated`,
    );

  const node = isPod && object.spec.nodeName ? getStoredObject(context, 'nodes', object.spec.nodeName) : undefined;
  return { ...(node ? { node: nameAndUidOf(node) } : {}), [ref.kind.toLowerCase()]: nameAndUidOf(object) };
}

function claimsOf(context: ResourceContext, account: KubeObject, request: Json): Json {
  const { options, storage } = context.server;
  const { audiences, expirationSeconds, boundObjectRef } = request.spec;
  const bound = boundClaims(context, account, boundObjectRef);
  const seconds = Math.floor(context.now / 1000);
  const isExtended =
    bound.pod !== undefined &&
    expirationSeconds === warnOnlyExpirationSeconds &&
    audiences.every((audience: string) => audience === options.pki().issuer);
  const { name, namespace } = account.metadata;
  return {
    aud: audiences,
    exp: seconds + (isExtended ? extendedExpirationSeconds : expirationSeconds),
    iat: seconds,
    iss: options.pki().issuer,
    jti: seededUuid(options.seed, 'token', namespace ?? '', name, context.now, storage.etcd.revision),
    'kubernetes.io': {
      namespace,
      ...bound,
      serviceaccount: nameAndUidOf(account),
      ...(isExtended ? { warnafter: seconds + warnOnlyExpirationSeconds } : {}),
    },
    nbf: seconds,
    sub: `system:serviceaccount:${namespace}:${name}`,
  };
}

export const token: SubresourceHandlers = {
  POST(context) {
    const account = getObject(context);
    const request = decodeKind(context, gvk);
    const { issuer, serviceAccountKey } = context.server.options.pki();
    request.spec.expirationSeconds ??= 3600;
    if (!request.spec.audiences?.length) request.spec.audiences = [issuer];
    checkExpiration(request);

    const status = {
      token: signJwt(claimsOf(context, account, request), serviceAccountKey),
      expirationTimestamp: formatTime(context.now + request.spec.expirationSeconds * 1000),
    };
    const { name, namespace } = account.metadata;
    return {
      code: 201,
      body: {
        ...request,
        metadata: { ...request.metadata, name, namespace, creationTimestamp: formatTime(context.now) },
        status,
      },
    };
  },
};
