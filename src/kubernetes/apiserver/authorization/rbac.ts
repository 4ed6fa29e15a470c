// The RBAC authorizer: resolves the rules that bindings grant to a user and checks whether one of them allows a
// request.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import type { LazyObjectList } from '../storage.ts';
import type { AuthenticatedUser } from '../users.ts';
import type { AuthorizationAttributes, RbacRuleSource, RequestAuthorizer } from './types.ts';

export interface RbacRule {
  verbs: string[];
  apiGroups?: string[];
  resources?: string[];
  resourceNames?: string[];
  nonResourceURLs?: string[];
}

/** A binding that applies to a user, with the rules that it grants. */
export interface RbacGrant {
  rules: readonly RbacRule[];
  /** The description used in decision reasons: `ClusterRoleBinding "x" of ClusterRole "y" to User "z"`. */
  text: string;
  /** The not-found error message if the referenced role does not exist. */
  missing?: string;
}

const has = (list: readonly string[] | undefined, value: string): boolean =>
  list !== undefined && (list.includes('*') || list.includes(value));

function coversResource(rule: RbacRule, resource: string, subresource: string): boolean {
  const list = rule.resources ?? [];
  if (list.includes('*')) return true;
  if (list.includes(subresource ? `${resource}/${subresource}` : resource)) return true;
  return subresource !== '' && list.includes(`*/${subresource}`);
}

const coversPath = (rule: RbacRule, path: string): boolean =>
  (rule.nonResourceURLs ?? []).some(
    (url) => url === '*' || url === path || (url.endsWith('*') && path.startsWith(url.slice(0, -1))),
  );

/** Whether a rule allows the request. */
export function ruleAllows(rule: RbacRule, requestAttributes: Omit<AuthorizationAttributes, 'user'>): boolean {
  if (!has(rule.verbs, requestAttributes.verb)) return false;
  if (!requestAttributes.isResource) return coversPath(rule, requestAttributes.path);
  if (
    !has(rule.apiGroups, requestAttributes.group) ||
    !coversResource(rule, requestAttributes.resource, requestAttributes.subresource)
  )
    return false;
  return !rule.resourceNames?.length || rule.resourceNames.includes(requestAttributes.name ?? '');
}

export function describeMatchingSubject(
  subjects: readonly Json[],
  user: AuthenticatedUser,
  namespace: string,
): string | undefined {
  for (const { kind, name, namespace: of } of subjects) {
    if (kind === 'User' && name === user.name) return `User ${JSON.stringify(name)}`;
    if (kind === 'Group' && user.groups.includes(name)) return `Group ${JSON.stringify(name)}`;
    if (kind === 'ServiceAccount' && user.name === `system:serviceaccount:${of ?? namespace}:${name}`)
      return `ServiceAccount ${JSON.stringify(`${name}/${of ?? namespace}`)}`;
  }
  return undefined;
}

/** A binding that applies to a user, with its description for decision reasons. */
interface MatchedBinding {
  binding: KubeObject;
  text: string;
}

function matchBinding(binding: KubeObject, user: AuthenticatedUser): MatchedBinding[] {
  const { namespace, name } = binding.metadata;
  const subject = describeMatchingSubject(binding.subjects ?? [], user, namespace ?? '');
  if (!subject) return [];
  const { kind, name: role } = binding.roleRef;
  return [
    {
      binding,
      text: `${binding.kind} ${JSON.stringify(namespace ? `${name}/${namespace}` : name)} of ${kind} ${JSON.stringify(role)} to ${subject}`,
    },
  ];
}

/** The progress of the lazy search for one user's bindings. */
interface Search {
  found: MatchedBinding[];
  next: number;
}

/** Caches the matching bindings per user, because every request needs them and bindings rarely change. */
const bindingSearchCache = new WeakMap<LazyObjectList, Map<string, Search>>();

/**
 * Lazily yields the bindings that apply to a user. Usually one of the first allows the request, and the rest are never
 * read.
 */
function* matchingBindings(user: AuthenticatedUser, bindings: LazyObjectList): Generator<MatchedBinding> {
  const users = bindingSearchCache.getOrInsert(bindings, new Map<string, Search>());
  const key = JSON.stringify([user.name, user.groups]);
  const search = users.getOrInsertComputed(key, () => ({ found: [], next: 0 }));
  for (let i = 0; i < search.found.length || search.next < bindings.length;) {
    const one = search.found[i];
    if (one) {
      yield one;
      i += 1;
    } else {
      const binding = bindings[search.next++];
      if (binding) search.found.push(...matchBinding(binding(), user));
    }
  }
}

function grantOf({ binding, text }: MatchedBinding, rules: RbacRuleSource): RbacGrant {
  const { kind, name } = binding.roleRef;
  const role =
    kind === 'Role' ? rules.find('roles', name, binding.metadata.namespace) : rules.find('clusterroles', name);
  if (role) return { rules: role.rules ?? [], text };
  return {
    rules: [],
    missing: `${kind.toLowerCase()}s.rbac.authorization.k8s.io ${JSON.stringify(name)} not found`,
    text,
  };
}

/** Lazily yields a user's grants in a namespace, ClusterRoleBindings first. */
export function* iterateRbacGrants(
  user: AuthenticatedUser,
  namespace: string | undefined,
  rules: RbacRuleSource,
): Generator<RbacGrant> {
  for (const binding of matchingBindings(user, rules.list('clusterrolebindings'))) yield grantOf(binding, rules);
  if (!namespace) return;
  for (const binding of matchingBindings(user, rules.list('rolebindings', namespace))) yield grantOf(binding, rules);
}

export const rbacAuthorizer: RequestAuthorizer = (attributes, rules) => {
  const missing: string[] = [];
  for (const grant of iterateRbacGrants(attributes.user, attributes.namespace, rules)) {
    if (grant.rules.some((rule) => ruleAllows(rule, attributes)))
      return { allowed: true, reason: `RBAC: allowed by ${grant.text}` };
    // Upstream's authorizer caches use the singular kind in this error, whereas the registry uses the plural resource.
    if (grant.missing) missing.push(grant.missing.replace(/^(\w+)s\./, '$1.'));
  }
  const texts = [...new Set(missing)];
  if (texts.length === 0) return undefined;
  return { allowed: false, reason: `RBAC: ${texts.length === 1 ? texts[0] : `[${texts.join(', ')}]`}` };
};
