// Roles and bindings: their manifests, the commands that create them, typical mistakes, and their checks.
import type { PolicyRule } from '#kubernetes/apis/types.ts';
import type { ProtectedSelection } from '../../labs/checks/protection/spec.ts';
import { expectThat, protectObjects, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import type { Manifest } from '../manifests.ts';
import { applyCommand, patchCommand } from '../scripts.ts';
import { plainText } from '../text.ts';
import {
  type Access,
  describeAccess,
  describeSubject,
  identityOf,
  impersonate,
  nameSubject,
  requestsOf,
  ruleOf,
  type Subject,
  usernameOf,
} from './access.ts';

const apiGroup = 'rbac.authorization.k8s.io';

/** A role or binding without a namespace is a ClusterRole or a ClusterRoleBinding. */
export interface RbacName {
  name: string;
  namespace?: string | undefined;
}

export interface Binding extends RbacName {
  role: RbacName;
  subjects: readonly Subject[];
}

export const roleKindOf = ({ namespace }: RbacName): string => (namespace ? 'Role' : 'ClusterRole');
export const bindingKindOf = (binding: RbacName): string => `${roleKindOf(binding)}Binding`;
const rbacResource = (kind: string): string => `${kind.toLowerCase()}s.${apiGroup}`;

const metadataOf = ({ name, namespace }: RbacName) => ({ name, ...(namespace && { namespace }) });
const argumentsOf = ({ name, namespace }: RbacName): string => (namespace ? `${name} -n ${namespace}` : name);

export const roleManifest = (role: RbacName, rules: readonly PolicyRule[]): Manifest => ({
  apiVersion: `${apiGroup}/v1`,
  kind: roleKindOf(role),
  metadata: metadataOf(role),
  rules,
});

export const bindingManifest = (binding: Binding): Manifest => ({
  apiVersion: `${apiGroup}/v1`,
  kind: bindingKindOf(binding),
  metadata: metadataOf(binding),
  subjects: binding.subjects.map((subject) => (subject.namespace ? subject : { ...subject, apiGroup })),
  roleRef: { apiGroup, kind: roleKindOf(binding.role), name: binding.role.name },
});

export const applyRole = (role: RbacName, accesses: readonly Access[]): string =>
  applyCommand(roleManifest(role, accesses.map(ruleOf)));

export const editRules = (role: RbacName, rules: readonly Access[]): string =>
  patchCommand(`${roleKindOf(role).toLowerCase()} ${argumentsOf(role)}`, { rules: rules.map(ruleOf) });

export const editSubjects = (binding: Binding): string =>
  patchCommand(`${bindingKindOf(binding).toLowerCase()} ${argumentsOf(binding)}`, {
    subjects: bindingManifest(binding).subjects,
  });

/** `kubectl create role` gives every resource the same verbs, so several rules need a manifest. */
export function createRole(role: RbacName, accesses: readonly Access[]): string {
  const [only] = accesses;
  if (!only || accesses.length > 1) return applyRole(role, accesses);
  const flags = `--verb=${only.verbs.join()} --resource=${only.resource}${only.name ? ` --resource-name=${only.name}` : ''}`;
  return `kubectl create ${roleKindOf(role).toLowerCase()} ${argumentsOf(role)} ${flags}`;
}

export function createBinding(binding: Binding): string {
  const subjects = binding.subjects.map(
    ({ kind, name, namespace }) => `--${kind.toLowerCase()}=${namespace ? `${namespace}:` : ''}${name}`,
  );
  const role = `--${roleKindOf(binding.role).toLowerCase()}=${binding.role.name}`;
  return `kubectl create ${bindingKindOf(binding).toLowerCase()} ${argumentsOf(binding)} ${role} ${subjects.join(' ')}`;
}

export const deleteBinding = (binding: RbacName): string =>
  `kubectl delete ${bindingKindOf(binding).toLowerCase()} ${argumentsOf(binding)}`;

export const bindAdmin = (subject: Subject): string =>
  createBinding({ name: 'full-access', role: { name: 'cluster-admin' }, subjects: [subject] });

/** The same name with another kind, which is a different subject. */
export const confuseKind = ({ kind, name }: Subject): Subject => ({ kind: kind === 'User' ? 'Group' : 'User', name });

export const withAllVerbs = (accesses: readonly Access[]): Access[] =>
  accesses.map((access) => ({ ...access, verbs: ['*'] }));

export const hintCanI = (subject: Subject, namespace?: string): string =>
  `\`kubectl auth can-i --list ${impersonate(subject)}${namespace ? ` -n ${namespace}` : ''}\` shows the current permissions.`;

export const rbacDocs = (section: string) =>
  kubernetesDocs('Using RBAC Authorization', 'reference/access-authn-authz/rbac', 'rbac', section);

/** An undefined namespace stands for the whole cluster. */
export type GrantScope = readonly (string | undefined)[];

export const createAllowChecks = (subject: Subject, accesses: readonly Access[], scope: GrantScope): TaskCheck[] =>
  accesses.map((access, i) => ({
    id: `allowed-${i + 1}`,
    kind: 'authz',
    title: plainText(`The ${nameSubject(subject)} has ${describeAccess(access)}`),
    why: 'RBAC allows a request only if a binding names the subject or its group, and a rule matches the verb, API group and resource.',
    weight: Math.round(50 / accesses.length),
    ...identityOf(subject),
    allow: scope.flatMap((namespace) => requestsOf([access], namespace)),
  }));

export const createExcessCheck = (subject: Subject, accesses: readonly Access[], scope: GrantScope): TaskCheck => ({
  id: 'no-excess',
  kind: 'authz',
  title: 'No other permissions are granted',
  why: 'RBAC only adds permissions, so every extra verb, resource, namespace or subject is access that can be abused.',
  weight: 25,
  ...identityOf(subject),
  mayGain: scope.flatMap((namespace) => requestsOf(accesses, namespace)),
});

export const createRoleCheck = (role: RbacName, accesses: readonly Access[]): TaskCheck => ({
  id: 'role',
  kind: 'authz',
  title: `${roleKindOf(role)} ${role.name} has exactly the required rules`,
  why: 'Every subject that is bound to the role, now or later, gets all of its rules.',
  weight: 25,
  role: { ...metadataOf(role), grants: requestsOf(accesses) },
});

/** Each permission earns points by itself, whether or not the role is bound. */
export const createRuleChecks = (role: RbacName, accesses: readonly Access[]): TaskCheck[] =>
  accesses.map((access, i) => ({
    id: `allowed-${i + 1}`,
    kind: 'authz',
    title: plainText(`The ${roleKindOf(role)} allows ${describeAccess(access)}`),
    why: 'A rule must match the verb, the API group and the resource of a request.',
    weight: 20 / accesses.length,
    role: { ...metadataOf(role), grants: requestsOf([access]), mayGrant: [{ verbs: ['*'], resources: ['*.*'] }] },
  }));

/** A CEL condition on `s`. A ServiceAccount can also be named as a user, and its namespace defaults to the binding's. */
function matchSubject(subject: Subject, binding: Binding): string {
  const same = `s.kind == "${subject.kind}" && s.name == "${subject.name}"`;
  if (!subject.namespace) return same;
  const asUser = `s.kind == "User" && s.name == "${usernameOf(subject)}"`;
  return `${same} && s.?namespace.orValue("${binding.namespace ?? ''}") == "${subject.namespace}" || ${asUser}`;
}

/** For a binding with one subject. */
export const createBindingCheck = (binding: Binding): TaskCheck => ({
  id: `binding-${binding.namespace ?? 'cluster'}`,
  kind: 'object',
  title: `The binding ${binding.name} is correct${binding.namespace ? ` in namespace ${binding.namespace}` : ''}`,
  why: 'A RoleBinding grants a role in its own namespace, and a ClusterRoleBinding grants it in all namespaces.',
  weight: 10,
  resource: rbacResource(bindingKindOf(binding)),
  ...metadataOf(binding),
  conditions: [
    {
      that: `object.roleRef.kind + " " + object.roleRef.name == "${roleKindOf(binding.role)} ${binding.role.name}"`,
      expect: 'a reference to the role that the task describes',
    },
    ...binding.subjects.map((subject) => ({
      that: `has(object.subjects) && object.subjects.map(s, ${matchSubject(subject, binding)}).distinct() == [true]`,
      expect: `only ${plainText(describeSubject(subject))}`,
      found: 'object.?subjects.orValue([]).map(s, s.kind + " " + (has(s.namespace) ? s.namespace + "/" : "") + s.name)',
    })),
  ],
});

export function createRbacProtection(
  title: string,
  kinds: readonly string[],
  selection: Omit<ProtectedSelection, 'resource'> = {},
): TaskCheck {
  return protectObjects(
    title,
    'Roles and bindings can be shared, so a change to one can affect other subjects.',
    10,
    ...kinds.map((kind) => ({ resource: rbacResource(kind), ...selection })),
    // An exception covers its name in every namespace, but no task changes the default namespace.
    ...['Role', 'RoleBinding']
      .filter((kind) => selection.except && kinds.includes(kind))
      .map((kind) => ({ resource: rbacResource(kind), namespace: 'default', forbidNew: true })),
  );
}

export const roleKinds = ['Role', 'ClusterRole'];
export const rbacKinds = [...roleKinds, 'RoleBinding', 'ClusterRoleBinding'];

export const createAccountCheck = ({ name, namespace = 'default' }: Subject): TaskCheck => ({
  id: 'account',
  kind: 'object',
  title: `ServiceAccount ${name} exists in namespace ${namespace}`,
  why: 'A binding or a Pod template can name a ServiceAccount that does not exist, but no Pod can use it.',
  weight: 10,
  resource: 'serviceaccounts',
  namespace,
  name,
  conditions: [expectThat('!has(object.metadata.deletionTimestamp)', 'a ServiceAccount', 'it is being deleted')],
});

/** Grades "in that namespace only". */
export const createScopeCheck = (subject: Subject, accesses: readonly Access[]): TaskCheck => ({
  id: 'scope',
  kind: 'authz',
  title: 'The permissions do not apply in other namespaces',
  why: 'A RoleBinding grants its role in its own namespace, and a ClusterRoleBinding in every namespace.',
  weight: 5,
  ...identityOf(subject),
  deny: requestsOf(accesses, 'default'),
});
