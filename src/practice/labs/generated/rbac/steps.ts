// The steps of solutions that create, inspect and test roles and bindings.
import { generateAndApply, script, stepComment, tableColumns, withOutput } from '../scripts.ts';
import { paragraph } from '../text.ts';
import { type Access, impersonate, ruleOf, type Subject } from './access.ts';
import { createRole, type GrantScope, rbacDocs, type RbacName, roleKindOf } from './roles.ts';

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
    accesses.some(({ name }) => name) && '`resourceNames` limits a rule to one object.',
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

/** Tests each permission, and then the first one in another namespace or with another verb. */
export function testAccesses(
  subject: Subject,
  accesses: readonly Access[],
  [namespace, ...others]: GrantScope,
): string {
  const first = accesses.slice(0, 1);
  const withOtherVerb = (access: Access): Access => ({
    ...access,
    verbs: [access.verbs.includes('update') ? 'delete' : 'update'],
  });
  return script(
    ...accesses.map((access) => askCanI(subject, access, namespace)),
    ...others.flatMap((other) => first.map((access) => askCanI(subject, access, other))),
    ...first.map((access) => askCanI(subject, namespace ? access : withOtherVerb(access), namespace && 'default')),
  );
}

export const verifyAccesses = (subject: Subject, accesses: readonly Access[], scope: GrantScope): string =>
  script(
    stepComment(
      'Verify the permissions',
      paragraph(
        `The last request ${scope[0] ? 'is for another namespace' : 'has another verb'}, and must be denied.`,
        explainImpersonation(subject),
      ),
    ),
    testAccesses(subject, accesses, scope),
  );

export const showRules = (role: RbacName): string =>
  withOutput(
    `kubectl describe ${roleKindOf(role).toLowerCase()} ${role.name}${role.namespace ? ` -n ${role.namespace}` : ''}`,
    '^ +Resources ',
    '\\[.*\\]$',
  );

/** `kinds` tells which of the two lists have a binding of the subject. */
export function showBindings(subject: Subject, namespace: string, kinds: { local: boolean; cluster: boolean }): string {
  const columns = tableColumns('ROLE', 'USERS', 'GROUPS', 'SERVICEACCOUNTS');
  return script(
    kinds.local
      ? withOutput(`kubectl get rolebindings -n ${namespace} -o wide`, columns)
      : `kubectl get rolebindings -n ${namespace} 2>&1`,
    kinds.cluster
      ? withOutput(`kubectl get clusterrolebindings -o wide | grep -wE 'NAME|${subject.name}'`, columns)
      : `kubectl get clusterrolebindings -o wide | grep -w ${subject.name} || true`,
  );
}
