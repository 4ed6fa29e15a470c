// The steps of solutions that create, inspect and test roles and bindings.
import { generateAndApply, script, stepComment, tableColumns, withOutput } from '../scripts.ts';
import { paragraph } from '../text.ts';
import { type Access, impersonate, ruleOf, type Subject } from './access.ts';
import { createRole, type GrantScope, type RbacName, rbacDocs, roleKindOf } from './roles.ts';

const bindingColumns = '\\b(NAME|ROLE|USERS|GROUPS|SERVICEACCOUNTS)\\b';

const searchBindings = (list: string, { name }: Subject): string =>
  `kubectl get ${list} -o wide | grep -wE 'NAME|${name}'`;

export const showApiResource = (word: string): string =>
  withOutput(`kubectl api-resources | grep -E 'NAME|${word}'`, tableColumns('APIVERSION', 'KIND'));

const findCustomResources = (accesses: readonly Access[]): string =>
  script(
    ...accesses.map(
      ({ feature, noun }) =>
        feature === 'custom' &&
        script(
          stepComment(
            `Look up the resource name and the API group of ${noun}`,
            'A rule needs the plural from NAME, and the part of APIVERSION before the slash.',
          ),
          showApiResource(noun),
        ),
    ),
  );

/** kubectl generates the first rule. The task's `docs` must have the example of the role's kind. */
export function createRoleSteps(role: RbacName, accesses: readonly Access[]): string {
  const kind = roleKindOf(role);
  const create = createRole(role, accesses.slice(0, 1));
  const note = paragraph(
    accesses.length > 1 && 'The command gives all resources the same verbs, so use it only for the first rule.',
    accesses.some(({ feature }) => feature === 'subresource') && 'A subresource follows its resource after a slash.',
    accesses.some(({ name }) => name) &&
      '`resourceNames` limits a rule to one object. See `kubectl explain role.rules`.',
  );
  return script(
    findCustomResources(accesses),
    accesses.length > 1
      ? script(
          stepComment(
            `Generate the ${kind}, and add the other ${accesses.length > 2 ? 'rules' : 'rule'}`,
            note,
            rbacDocs(`${kind} example`),
          ),
          generateAndApply(create, 'role.yaml', { rules: accesses.map(ruleOf) }),
        )
      : script(stepComment(`Create the ${kind}`, note || undefined), create),
  );
}

/** Asks for the last verb. `kubectl auth can-i` fails if the answer is no. */
export function askCanI(subject: Subject, { verbs, resource, name }: Access, namespace: string | undefined): string {
  const target = name ? `${resource}/${name}` : resource.replace('/', ' --subresource=');
  return `kubectl auth can-i ${verbs.at(-1)} ${target} ${namespace ? `-n ${namespace}` : '-A'} ${impersonate(subject)} || true`;
}

export const explainImpersonation = ({ kind }: Subject): string | false =>
  kind === 'Group' && '`--as-group` also needs `--as`, with any username.';

/** Omits the rows that every account has: URLs, `selfsubject` reviews and ClusterTrustBundles. */
export const listPermissions = (subject: Subject, namespace: string | undefined): string =>
  withOutput(
    `kubectl auth can-i --list${namespace ? ` -n ${namespace}` : ''} ${impersonate(subject)}`,
    '^Resources |^(?:[^ cs]|c[^l]|cluster[^t]|s[^e]|se[^l]).*\\]$',
  );

/** Lists the permissions in each namespace of the scope, and then tests the first one outside it. */
export function testAccesses(subject: Subject, accesses: readonly Access[], scope: GrantScope): string {
  return script(
    ...scope.map((namespace) => listPermissions(subject, namespace)),
    ...accesses.slice(0, 1).map((access) => askCanI(subject, access, scope[0] && 'default')),
  );
}

export const verifyAccesses = (subject: Subject, accesses: readonly Access[], scope: GrantScope): string =>
  script(
    stepComment(
      'Verify the subjects and the permissions',
      paragraph(
        'Compare the resources and the verbs with the task. Ignore the `selfsubject` reviews and the URLs, which every account has.',
        scope[0]
          ? 'The last request is for another namespace, and must be denied.'
          : 'The last request is for all namespaces, and must be allowed.',
        explainImpersonation(subject),
      ),
    ),
    withOutput(
      scope[0] ? `kubectl get rolebindings -n ${scope[0]} -o wide` : searchBindings('clusterrolebindings', subject),
      bindingColumns,
    ),
    testAccesses(subject, accesses, scope),
  );

export const verifyRevocation = (subject: Subject, revoked: Access, namespace: string): string =>
  script(
    stepComment(
      `Verify that only the access to ${revoked.noun} is gone`,
      paragraph(
        'The list must still have the other permissions, and the request for all namespaces must be denied.',
        explainImpersonation(subject),
      ),
    ),
    listPermissions(subject, namespace),
    askCanI(subject, revoked, undefined),
  );

export const showRules = (role: RbacName): string =>
  withOutput(
    `kubectl describe ${roleKindOf(role).toLowerCase()} ${role.name}${role.namespace ? ` -n ${role.namespace}` : ''}`,
    '^ +Resources ',
    '\\[.*\\]$',
  );

/** A RoleBinding in any namespace can name the subject. */
export const showBindings = (subject: Subject): string =>
  script(
    ...['rolebindings -A', 'clusterrolebindings'].map((list) =>
      withOutput(searchBindings(list, subject), bindingColumns),
    ),
  );
