// User impersonation (upstream: filters/impersonation). The constrained modes, each limited to one type of user and one
// request verb, are tried first, and the unconstrained legacy mode last. If all fail, the error of the first is
// returned.
import { isDNS1123Subdomain } from '../apimachinery/names.ts';
import { type ApiError, forbidden } from '../apimachinery/status.ts';
import type { RequestHeaders } from '../client/index.ts';
import { formatForbiddenMessage } from './authorization/index.ts';
import type { AuthorizationAttributes, AuthorizationDecision } from './authorization/types.ts';
import { type AuthenticatedUser, serviceAccountUser } from './users.ts';

type ImpersonationTarget = NonNullable<RequestHeaders['impersonate']>;
type Authorize = (attributes: AuthorizationAttributes) => AuthorizationDecision;

const authenticationGroup = 'authentication.k8s.io';
const nodeNameKey = 'authentication.kubernetes.io/node-name';

function nodeOf(user: string): string | undefined {
  const name = /^system:node:(.+)$/.exec(user)?.[1];
  return name !== undefined && isDNS1123Subdomain(name).length === 0 ? name : undefined;
}

const accountOf = (user: string): RegExpExecArray | null => /^system:serviceaccount:([^:]+):([^:]+)$/.exec(user);

/**
 * Nodes and ServiceAccounts can be impersonated only by name; the server determines their groups and other attributes.
 */
const isNameAlone = ({ groups, uid, extra }: ImpersonationTarget): boolean =>
  groups.length === 0 && !uid && Object.keys(extra ?? {}).length === 0;

/**
 * The constrained impersonation modes, keyed by their verb suffix (`impersonate:user-info`). Each returns whether it
 * applies to the request.
 */
const constrainedModes: Readonly<
  Record<string, (target: ImpersonationTarget, requestor: AuthenticatedUser) => boolean>
> = {
  'associated-node': (target, { name, extra }) =>
    isNameAlone(target) &&
    accountOf(name) !== null &&
    nodeOf(target.user) !== undefined &&
    extra?.[nodeNameKey]?.join() === nodeOf(target.user),
  'arbitrary-node': (target) => isNameAlone(target) && nodeOf(target.user) !== undefined,
  serviceaccount: (target) => isNameAlone(target) && accountOf(target.user) !== null,
  'user-info': ({ user }) => nodeOf(user) === undefined && accountOf(user) === null,
};

/**
 * Yields the attributes to authorize for the impersonated user: the name, UID, groups and extra values are checked
 * separately.
 */
function* impersonationChecks(
  mode: string | undefined,
  { user, groups, uid, extra = {} }: ImpersonationTarget,
): Generator<Pick<AuthorizationAttributes, 'group' | 'resource' | 'subresource' | 'namespace' | 'name'>> {
  const clusterScoped = { subresource: '', namespace: undefined };
  const group = mode === undefined ? '' : authenticationGroup;
  const node = mode === undefined ? undefined : nodeOf(user);
  const [, namespace, account] = accountOf(user) ?? [];
  if (node !== undefined)
    yield { ...clusterScoped, group, resource: 'nodes', name: mode === 'associated-node' ? '*' : node };
  else if (account !== undefined)
    yield { ...clusterScoped, group, resource: 'serviceaccounts', namespace, name: account };
  else yield { ...clusterScoped, group, resource: 'users', name: user };

  if (uid) yield { ...clusterScoped, group: authenticationGroup, resource: 'uids', name: uid };
  for (const name of groups) yield { ...clusterScoped, group, resource: 'groups', name };
  for (const [key, values] of Object.entries(extra))
    for (const name of values)
      yield { ...clusterScoped, group: authenticationGroup, resource: 'userextras', subresource: key, name };
}

function checkAuthorization(
  attributes: AuthorizationAttributes,
  authorize: Authorize,
  denyReason = '',
): ApiError | undefined {
  const { allowed, reason } = denyReason ? { allowed: false, reason: denyReason } : authorize(attributes);
  if (allowed) return undefined;
  const { isResource, group, resource, name } = attributes;
  return isResource
    ? forbidden({ group, resource }, name ?? '', formatForbiddenMessage(attributes, reason))
    : forbidden({ group: '', resource: '' }, '', formatForbiddenMessage(attributes, reason));
}

/** Returns the error if the mode does not allow impersonating this user for this request, or undefined if it does. */
function checkImpersonationMode(
  mode: string | undefined,
  target: ImpersonationTarget,
  requestAttributes: AuthorizationAttributes,
  authorize: Authorize,
): ApiError | undefined {
  const suffix = mode === undefined ? '' : `:${mode}`;
  if (mode !== undefined) {
    const error = checkAuthorization(
      { ...requestAttributes, verb: `impersonate-on${suffix}:${requestAttributes.verb}` },
      authorize,
    );
    if (error) return error;
  }
  for (const field of impersonationChecks(mode, target)) {
    const isMasters = mode !== undefined && field.resource === 'groups' && field.name === 'system:masters';
    const attributes = {
      user: requestAttributes.user,
      verb: `impersonate${suffix}`,
      isResource: true,
      path: '',
      ...field,
    };
    const error = checkAuthorization(
      attributes,
      authorize,
      isMasters ? 'impersonating the system:masters group is not allowed' : '',
    );
    if (error) return error;
  }
  return undefined;
}

function buildImpersonatedUser(
  mode: string | undefined,
  { user, groups: given, uid, extra }: ImpersonationTarget,
): AuthenticatedUser {
  const [, namespace = '', account = ''] = accountOf(user) ?? [];
  const fixed = account
    ? serviceAccountUser(namespace, account).groups
    : mode !== undefined && nodeOf(user) !== undefined
      ? ['system:nodes']
      : [];
  const groups = given.length > 0 ? given : fixed;
  const all =
    user === 'system:anonymous' || groups.includes('system:unauthenticated')
      ? 'system:unauthenticated'
      : 'system:authenticated';
  return {
    name: user,
    groups: groups.includes(all) ? groups : [...groups, all],
    ...(uid ? { uid } : {}),
    ...(extra ? { extra } : {}),
  };
}

/** Authorizes impersonation and returns the user to act as. Throws Forbidden. */
export function impersonate(
  target: ImpersonationTarget,
  requestAttributes: AuthorizationAttributes,
  authorize: Authorize,
): AuthenticatedUser {
  let first: ApiError | undefined;
  for (const mode of [
    ...Object.keys(constrainedModes).filter((each) => constrainedModes[each]?.(target, requestAttributes.user)),
    undefined,
  ]) {
    const error = checkImpersonationMode(mode, target, requestAttributes, authorize);
    if (!error) return buildImpersonatedUser(mode, target);
    first ??= error;
  }
  throw first as ApiError;
}
