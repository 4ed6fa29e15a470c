// Authorization: runs the authorizers in order until one allows the request. None of them returns an explicit deny.
import { nodeAuthorizer } from './node.ts';
import { rbacAuthorizer } from './rbac.ts';
import type {
  AuthorizationAttributes,
  AuthorizationDecision,
  AuthorizerObjectLister,
  RbacRuleSource,
  RequestAuthorizer,
} from './types.ts';

/** The authorizers, keyed by their --authorization-mode names. */
const authorizers: Readonly<Record<string, RequestAuthorizer>> = {
  AlwaysAllow: () => ({ allowed: true, reason: '' }),
  AlwaysDeny: () => ({ allowed: false, reason: 'Everything is forbidden.' }),
  Node: nodeAuthorizer,
  RBAC: rbacAuthorizer,
};

const superuser: RequestAuthorizer = ({ user }) =>
  user.groups.includes('system:masters') ? { allowed: true, reason: '' } : undefined;

export function authorize(
  attributes: AuthorizationAttributes,
  modes: readonly string[],
  rules: RbacRuleSource,
  objects: AuthorizerObjectLister,
): AuthorizationDecision {
  const reasons: string[] = [];
  for (const authorizer of [superuser, ...modes.map((mode) => authorizers[mode])]) {
    const decision = authorizer?.(attributes, rules, objects);
    if (decision?.allowed) return decision;
    if (decision?.reason) reasons.push(decision.reason);
  }
  return { allowed: false, reason: reasons.join('\n') };
}

/** Formats a denial: `User "jane" cannot list resource "pods" in API group "" in the namespace "default"`. */
export function formatForbiddenMessage(
  { user, verb, isResource, path, group, resource, subresource, namespace }: AuthorizationAttributes,
  reason = '',
): string {
  const cause = reason ? `: ${reason}` : '';
  if (!isResource) return `User ${JSON.stringify(user.name)} cannot ${verb} path ${JSON.stringify(path)}${cause}`;
  const resourcePath = subresource ? `${resource}/${subresource}` : resource;
  const where = namespace ? ` in the namespace ${JSON.stringify(namespace)}` : ' at the cluster scope';
  return `User ${JSON.stringify(user.name)} cannot ${verb} resource ${JSON.stringify(resourcePath)} in API group ${JSON.stringify(group)}${where}${cause}`;
}
