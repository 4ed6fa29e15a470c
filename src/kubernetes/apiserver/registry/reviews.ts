// The authentication and authorization review APIs: TokenReview, SelfSubjectReview, SelfSubjectRulesReview and the
// SubjectAccessReview kinds.
import { errorMessage } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import { type FieldError, invalidValue } from '../../apimachinery/fieldErrors.ts';
import { badRequest, invalid } from '../../apimachinery/status.ts';
import { iterateRbacGrants } from '../authorization/rbac.ts';
import type { AuthorizationAttributes } from '../authorization/types.ts';
import type { ResourceContext } from '../context.ts';
import { authenticateToken } from '../serviceAccountTokens.ts';
import { type AuthenticatedUser, toUserInfo } from '../users.ts';
import type { RegistryHooks } from './hooks.ts';

function attributesOf(spec: Json, user: AuthenticatedUser): AuthorizationAttributes {
  const r = spec.resourceAttributes;
  if (!r)
    return {
      user,
      verb: spec.nonResourceAttributes.verb ?? '',
      isResource: false,
      path: spec.nonResourceAttributes.path ?? '',
      group: '',
      resource: '',
      subresource: '',
      namespace: undefined,
      name: undefined,
    };
  return {
    user,
    verb: r.verb ?? '',
    isResource: true,
    path: '',
    group: r.group ?? '',
    resource: r.resource ?? '',
    subresource: r.subresource ?? '',
    namespace: r.namespace || undefined,
    name: r.name,
  };
}

/** A review's metadata must be empty except for these fields. */
const allowedMetadataFields = new Set(['creationTimestamp', 'managedFields', 'uid']);

function validateAccessReview({ resource }: ResourceContext, { metadata = {}, spec }: Json): FieldError[] {
  const { resourceAttributes, nonResourceAttributes: path } = spec;
  const errors: FieldError[] = [];
  if (resourceAttributes && path)
    errors.push(
      invalidValue(
        'spec.nonResourceAttributes',
        goPath(path),
        'cannot be specified in combination with resourceAttributes',
      ),
    );

  if (!resourceAttributes && !path)
    errors.push(
      invalidValue(
        'spec.resourceAttributes',
        null,
        'exactly one of nonResourceAttributes or resourceAttributes must be specified',
      ),
    );

  const self = resource.resource.startsWith('self');
  if (!self && !spec.user && !spec.groups?.length)
    errors.push(invalidValue('spec.user', '', 'at least one of user or group must be specified'));

  const disallowedFields = Object.keys(metadata).filter(
    (field) => !allowedMetadataFields.has(field) && !(resource.namespaced && field === 'namespace'),
  );
  if (disallowedFields.length > 0)
    errors.push(
      invalidValue('metadata', metadata, `must be empty${resource.namespaced ? ' except for namespace' : ''}`),
    );

  if (resource.namespaced) {
    if (resourceAttributes && (resourceAttributes.namespace ?? '') !== (metadata.namespace ?? ''))
      errors.push(
        invalidValue(
          'spec.resourceAttributes.namespace',
          resourceAttributes.namespace ?? '',
          'must match metadata.namespace',
        ),
      );
    if (path)
      errors.push(invalidValue('spec.nonResourceAttributes', goPath(path), 'disallowed on this kind of request'));
  }

  return errors;
}

const goPath = ({ path = '', verb = '' }: Json): Json => ({ Path: path, Verb: verb });

function evaluateAccessReview(context: ResourceContext, review: Json, user: AuthenticatedUser): Json {
  const { spec } = review;
  const errors = validateAccessReview(context, review);
  if (errors.length > 0) throw invalid({ group: context.resource.group, resource: context.resource.kind }, '', errors);
  const { allowed, reason } = context.server.authorize(attributesOf(spec, user));
  return { ...review, status: { allowed, ...(reason ? { reason } : {}) } };
}

export const selfAccessReview: RegistryHooks = {
  toResponse: (context, review) => evaluateAccessReview(context, review, context.user),
};

export const accessReview: RegistryHooks = {
  toResponse: (context, review) =>
    evaluateAccessReview(context, review, { name: review.spec.user ?? '', groups: review.spec.groups ?? [] }),
};

export const selfReview: RegistryHooks = {
  toResponse: (context, review) => ({ ...review, status: { userInfo: toUserInfo(context.user) } }),
};

export const tokenReview: RegistryHooks = {
  toResponse(context, review) {
    const { token, audiences } = review.spec;
    if (!token) throw badRequest('token is required for TokenReview in authentication');
    try {
      const { user, audiences: validAudiences } = authenticateToken(
        context.server,
        token,
        context.now,
        audiences?.length ? audiences : undefined,
      );
      return { ...review, status: { authenticated: true, user: toUserInfo(user), audiences: validAudiences } };
    } catch (error) {
      return { ...review, status: { user: {}, error: errorMessage(error) } };
    }
  },
};

/** Lists the rules that the RBAC authorizer grants the requesting user in a namespace. */
export const selfRulesReview: RegistryHooks = {
  toResponse(context, review) {
    const resourceRules: Json[] = [];
    const nonResourceRules: Json[] = [];
    if (context.user.groups.includes('system:masters')) {
      resourceRules.push({ verbs: ['*'], apiGroups: ['*'], resources: ['*'] });
      nonResourceRules.push({ verbs: ['*'], nonResourceURLs: ['*'] });
    }
    for (const grant of iterateRbacGrants(context.user, review.spec.namespace, context.server.rules)) {
      for (const { verbs, apiGroups, resources, resourceNames, nonResourceURLs } of grant.rules) {
        if (resources?.length)
          resourceRules.push({ verbs, apiGroups, resources, ...(resourceNames ? { resourceNames } : {}) });
        if (nonResourceURLs?.length) nonResourceRules.push({ verbs, nonResourceURLs });
      }
    }
    return { ...review, status: { resourceRules, nonResourceRules, incomplete: false } };
  },
};
