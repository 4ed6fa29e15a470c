// RBAC privilege escalation prevention. A user can write a role or binding only if they already hold all of its
// permissions, or have the `escalate` or `bind` verb.

import { deepEqual, type Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { forbidden, notFound } from '../../apimachinery/status.ts';
import { compactPermissions, findUncoveredPermissions } from '../../apis/rbac/permissions.ts';
import { iterateRbacGrants, type RbacRule } from '../authorization/rbac.ts';
import type { ResourceContext } from '../context.ts';
import type { RegistryHooks } from './hooks.ts';

const group = 'rbac.authorization.k8s.io';

/** Formats a rule as `{APIGroups:[""], Resources:["pods"], Verbs:["get" "list"]}`. */
function formatPolicyRule({ apiGroups, resources, nonResourceURLs, resourceNames, verbs }: RbacRule): string {
  const parts: [string, readonly string[] | undefined][] = [
    ['APIGroups', apiGroups],
    ['Resources', resources],
    ['NonResourceURLs', nonResourceURLs],
    ['ResourceNames', resourceNames],
    ['Verbs', verbs],
  ];
  const displayed = parts
    .filter(([, list]) => list?.length)
    .map(([name, list]) => `${name}:[${list?.map((item) => JSON.stringify(item)).join(' ')}]`);
  return `{${displayed.join(', ')}}`;
}

const isAuthorizedTo = (
  { server, user, info }: ResourceContext,
  verb: 'escalate' | 'bind',
  resource: string,
  name: string,
): boolean =>
  server.authorize({
    user,
    verb,
    isResource: true,
    path: '',
    group,
    resource,
    subresource: '',
    namespace: info.namespace,
    name,
  }).allowed;

const isMaster = ({ user }: ResourceContext): boolean => user.groups.includes('system:masters');

/**
 * Updates that change only finalizers and ownerReferences are always allowed, because the garbage collector needs them.
 */
function changesOnlyReferences(object: Json, old: KubeObject | undefined): boolean {
  if (!old) return false;
  const rest = ({
    metadata: { finalizers: _, ownerReferences: __, resourceVersion: ___, managedFields: ____, ...metadata },
    ...others
  }: Json): Json => ({ ...others, metadata });
  return deepEqual(rest(object), rest(old));
}

function confirmNoEscalation(context: ResourceContext, object: Json, rules: readonly RbacRule[]): void {
  const { user, info, server, resource } = context;
  const errors: string[] = [];
  const granted: RbacRule[] = [];
  for (const grant of iterateRbacGrants(user, info.namespace, server.rules)) {
    if (grant.missing) errors.push(grant.missing);
    granted.push(...grant.rules);
  }

  const missing = compactPermissions(findUncoveredPermissions(granted, rules));
  if (missing.length === 0) return;

  const groups = `[${user.groups.map((name) => JSON.stringify(name)).join(' ')}]`;
  const lines = [...new Set(missing.map(formatPolicyRule))].sort();
  const unresolved =
    errors.length > 0 ? `; resolution errors: [${errors.length === 1 ? errors[0] : `[${errors.join(', ')}]`}]` : '';
  throw forbidden(
    resource,
    object.metadata.name ?? '',
    `user ${JSON.stringify(user.name)} (groups=${groups}) is attempting to grant RBAC permissions not currently held:\n${lines.join('\n')}${unresolved}`,
  );
}

/** Setting an aggregationRule requires full permissions, because the ClusterRole can then aggregate any rule. */
const fullAuthorityRules: RbacRule[] = [
  { apiGroups: ['*'], resources: ['*'], verbs: ['*'] },
  { nonResourceURLs: ['*'], verbs: ['*'] },
];

export const roleHooks: RegistryHooks = {
  authorizeWrite(context, object, old) {
    if (
      isMaster(context) ||
      isAuthorizedTo(context, 'escalate', context.resource.resource, object.metadata.name) ||
      changesOnlyReferences(object, old)
    )
      return;
    const aggregates = object.aggregationRule && !deepEqual(object.aggregationRule, old?.aggregationRule);
    confirmNoEscalation(
      context,
      object,
      aggregates ? [...(object.rules ?? []), ...fullAuthorityRules] : (object.rules ?? []),
    );
  },
};

export const roleBindingHooks: RegistryHooks = {
  authorizeWrite(context, object, old) {
    const { kind, name } = object.roleRef ?? {};
    const resource = kind === 'ClusterRole' ? 'clusterroles' : kind === 'Role' ? 'roles' : undefined;
    if (
      isMaster(context) ||
      !resource ||
      isAuthorizedTo(context, 'bind', resource, name) ||
      changesOnlyReferences(object, old)
    )
      return;
    const found = context.server.rules.find(resource, name, resource === 'roles' ? context.info.namespace : undefined);
    if (!found) throw notFound({ group, resource }, name);
    confirmNoEscalation(context, object, found.rules ?? []);
  },
};
