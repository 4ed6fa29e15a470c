// The goals that analyze existing roles and bindings: to repair them, or to report which subjects have a permission.

import type { PolicyRule } from '#kubernetes/apis/types.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { expectAnswer } from '../fileQuestions.ts';
import type { Manifest } from '../manifests.ts';
import { namespaceNames, neutralNames } from '../names.ts';
import { requireToPass } from '../points.ts';
import { applyCommand, heredoc, script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph, presentItems } from '../text.ts';
import {
  type Access,
  describeAccesses,
  drawAccess,
  drawAccesses,
  drawSubject,
  listPrerequisites,
  nameSubject,
  ruleOf,
  type Subject,
} from './access.ts';
import {
  applyRole,
  type Binding,
  bindAdmin,
  bindingManifest,
  confuseKind,
  createAllowChecks,
  createBinding,
  createBindingCheck,
  createExcessCheck,
  createRbacProtection,
  deleteBinding,
  editRules,
  editSubjects,
  hintCanI,
  type RbacName,
  rbacDocs,
  rbacKinds,
  roleManifest,
  withAllVerbs,
} from './roles.ts';
import { askCanI, explainImpersonation, showApiResource, showRules, verifyAccesses } from './steps.ts';

const bindingFaults = {
  'subject-kind': 'The subject of the RoleBinding has the wrong `kind`, so it is a different identity.',
  'subject-namespace': 'The RoleBinding names a ServiceAccount in the `default` namespace.',
  'role-ref': 'The `roleRef` names a ClusterRole instead of the Role. It is immutable, so recreate the RoleBinding.',
};

const ruleFaults = {
  'api-group': 'A rule has the wrong API group.',
  'kind-name': 'A rule has the singular name of a resource, but only the plural matches.',
  verb: 'A rule lacks a verb.',
};

/** The notes of the steps that repair each fault. */
const repairNotes: Readonly<Record<keyof typeof ruleFaults | keyof typeof bindingFaults, string>> = {
  'api-group':
    'The group is the part of APIVERSION before the slash. `v1` alone is a version of the core group, which is written `""`.',
  'kind-name': 'Use the name in the NAME column of `kubectl api-resources`.',
  verb: 'No verb implies another, so list each one that the task names.',
  'subject-kind': 'A ServiceAccount has a `namespace` and no `apiGroup`. For a User or a Group, it is the reverse.',
  'subject-namespace': 'A ServiceAccount is identified by its namespace and its name.',
  'role-ref': '`--role` refers to a Role, and `--clusterrole` to a ClusterRole.',
};

interface RepairSpec {
  namespace: string;
  subject: Subject;
  accesses: Access[];
  bindingFault: keyof typeof bindingFaults | undefined;
  ruleFault: keyof typeof ruleFaults | undefined;
}

function breakRule(rule: PolicyRule, fault: RepairSpec['ruleFault']): PolicyRule {
  if (fault === 'api-group') return { ...rule, apiGroups: [rule.apiGroups?.[0] ? '' : 'v1'] };
  if (fault === 'verb') return { ...rule, verbs: rule.verbs.slice(0, -1) };
  return fault ? { ...rule, resources: (rule.resources ?? []).map((name) => name.replace(/(?<=ss)es$|s$/, '')) } : rule;
}

function breakBinding(binding: Binding, { subject, bindingFault }: RepairSpec): Binding {
  if (bindingFault === 'subject-kind') return { ...binding, subjects: [confuseKind(subject)] };
  if (bindingFault === 'subject-namespace') return { ...binding, subjects: [{ ...subject, namespace: 'default' }] };
  return bindingFault ? { ...binding, role: { name: binding.role.name } } : binding;
}

const describeRepairTask = (
  { namespace, subject, accesses }: RepairSpec,
  role: { name: string },
): TaskContent['task'] => ({
  context: [
    `In namespace ${code(namespace)}, the Role and the RoleBinding named ${code(role.name)} are meant to give the ` +
      `${nameSubject(subject)} these permissions: ${describeAccesses(accesses)}. Requests fail with \`Forbidden\`.`,
  ],
  steps: [
    gradedBy(
      'Fix the Role, the RoleBinding or both, so that they grant exactly these permissions, and only to this subject.',
      'allowed-*',
      'binding-*',
      'no-excess',
    ),
  ],
  passage: 'rbac#overview',
  constraints: ['Do not create or modify other roles or bindings.'],
});

function investigateAccess(
  { namespace, subject, accesses, bindingFault, ruleFault }: RepairSpec,
  role: RbacName,
): string {
  const first = accesses.slice(0, 1);
  const needsNames = ruleFault === 'api-group' || ruleFault === 'kind-name';
  return script(
    stepComment('Reproduce the failure', explainImpersonation(subject)),
    ...first.map((access) => askCanI(subject, access, namespace)),
    stepComment(
      'Compare the Role with the required permissions',
      ruleFault ? ruleFaults[ruleFault] : 'The rules are correct.',
    ),
    showRules(role),
    ...first.map(({ resource }) => needsNames && showApiResource(`^${resource.replace(/\..*/, '')} `)),
    stepComment(
      'Check the role and the subject of the RoleBinding',
      bindingFault ? bindingFaults[bindingFault] : 'Both are correct.',
    ),
    withOutput(`kubectl describe rolebinding ${role.name} -n ${namespace}`, '^(?:Role|Subjects):', '^  \\w'),
  );
}

const createRepairChecks = (
  { namespace, subject, accesses, bindingFault }: RepairSpec,
  binding: Binding,
  role: RbacName,
): TaskContent['checks'] => [
  ...createAllowChecks(subject, accesses, [namespace]),
  bindingFault && createBindingCheck(binding),
  createExcessCheck(subject, accesses, [namespace]),
  createRbacProtection('The other roles and bindings are unchanged', rbacKinds, {
    forbidNew: true,
    allowRecreate: true,
    except: [`roles/${role.name}`, `rolebindings/${role.name}`],
  }),
];

export const repairGoal = defineGoal<RepairSpec>({
  id: 'repair',
  draw(draw, level) {
    const namespace = draw.name(namespaceNames);
    const subject = drawSubject(draw, namespace);
    const places = draw.sample(['binding', 'rule'], level === 1 ? 1 : 2);
    const bindingFault = draw.pick<keyof typeof bindingFaults>([
      'subject-kind',
      'role-ref',
      subject.namespace ? 'subject-namespace' : 'role-ref',
    ]);
    return {
      namespace,
      subject,
      accesses: drawAccesses(draw, level),
      bindingFault: places.includes('binding') ? bindingFault : undefined,
      ruleFault: places.includes('rule') ? draw.pick(['api-group', 'kind-name', 'verb']) : undefined,
    };
  },
  outline: ({ accesses, bindingFault, ruleFault }) => ({
    title: 'Requests are forbidden despite a RoleBinding',
    skills: ['rbac', bindingFault === 'subject-namespace' && 'service-accounts'],
    minutes: 3 + accesses.length,
    shape: [],
    causes: [bindingFault, ruleFault],
  }),
  build(spec) {
    const { namespace, subject, accesses, bindingFault, ruleFault } = spec;
    const role = { name: `${subject.name}-access`, namespace };
    const binding: Binding = { ...role, role, subjects: [subject] };
    const rules = accesses.map((access, i) => breakRule(ruleOf(access), i === 0 ? ruleFault : undefined));
    const fixRole = ruleFault && editRules(role, accesses);
    const recreate = script(deleteBinding(binding), createBinding(binding));
    const fixBinding = bindingFault && (bindingFault === 'role-ref' ? recreate : editSubjects(binding));
    const bindingStep = bindingFault === 'role-ref' ? 'Recreate the RoleBinding' : 'Fix the subject';
    const causes = paragraph(ruleFault && ruleFaults[ruleFault], bindingFault && bindingFaults[bindingFault]);
    return {
      namespace,
      docs: [rbacDocs('Role example'), rbacDocs('RoleBinding examples')],
      setup: [
        ...listPrerequisites([namespace], [subject], accesses),
        roleManifest(role, rules),
        bindingManifest(breakBinding(binding, spec)),
      ],
      hidesFault: true,
      symptoms: [{ passage: 'rbac#check-permissions', tutorial: 'rbac' }],
      task: describeRepairTask(spec, role),
      minPoints: [requireToPass('no-excess')],
      hints: [
        hintCanI(subject, namespace),
        'Compare the rules with `kubectl api-resources`. Then check each field of `subjects` and `roleRef`.',
        causes,
      ],
      checks: createRepairChecks(spec, binding, role),
      breaks: { 'cluster-admin': ['no-excess', 'constraints'] },
      solution: script(
        investigateAccess(spec, role),
        fixRole && script(stepComment('Fix the rule', ruleFault && repairNotes[ruleFault]), fixRole),
        fixBinding && script(stepComment(bindingStep, bindingFault && repairNotes[bindingFault]), fixBinding),
        verifyAccesses(subject, accesses, [namespace]),
      ),
      also: [taskScript('recreate', 'Writes both objects again.', applyRole(role, accesses), recreate)],
      wrong: [
        taskScript('cluster-admin', 'You granted `cluster-admin`, which allows everything.', bindAdmin(subject)),
        taskScript(
          'all-verbs',
          'You allowed every verb on the resources.',
          applyRole(role, withAllVerbs(accesses)),
          fixBinding,
        ),
        bindingFault === 'subject-kind' &&
          taskScript(
            'both-subjects',
            'You added the right subject, but kept the wrong one.',
            fixRole,
            applyCommand(bindingManifest({ ...binding, subjects: [confuseKind(subject), subject] })),
          ),
        fixRole && fixBinding
          ? taskScript('binding-only', 'You fixed the RoleBinding, but not the Role.', fixBinding)
          : undefined,
      ],
      explanation: [
        'The API server accepts rules and bindings that match nothing, so test them with `kubectl auth can-i`.',
      ],
    };
  },
});

/** How a ServiceAccount is bound, whether that grants the permission, and why. */
const auditCases = {
  role: [true, 'is bound to a Role with this rule'],
  wildcard: [true, 'has every verb on every resource of the API group'],
  cluster: [true, 'has the rule through a ClusterRoleBinding'],
  verb: [false, 'has only other verbs'],
  elsewhere: [false, 'has the rule only in the `default` namespace'],
  user: [false, 'only shares its name with a user that has the rule'],
} as const;

interface AuditSpec {
  namespace: string;
  access: Access;
  accounts: { subject: Subject; how: keyof typeof auditCases; name: string }[];
  isInverted: boolean;
}

function listAuditObjects({ namespace, access, accounts }: AuditSpec): Manifest[] {
  return accounts.flatMap(({ subject, how, name }) => {
    const role = { name, namespace: how === 'cluster' ? undefined : how === 'elsewhere' ? 'default' : namespace };
    const otherVerbs = ['get', 'watch'].filter((verb) => !access.verbs.includes(verb));
    const rule = ruleOf({ ...access, verbs: how === 'verb' ? otherVerbs : [...new Set(['get', ...access.verbs])] });
    return [
      roleManifest(role, [how === 'wildcard' ? { ...rule, resources: ['*'], verbs: ['*'] } : rule]),
      bindingManifest({ ...role, role, subjects: [how === 'user' ? confuseKind(subject) : subject] }),
    ];
  });
}

const createAuditChecks = (answer: readonly string[]): TaskContent['checks'] => [
  {
    id: 'answer',
    kind: 'file',
    title: 'accounts.txt lists the right ServiceAccounts',
    why: 'Permissions come from all bindings together, including ClusterRoleBindings and rules with wildcards.',
    weight: 90,
    path: 'accounts.txt',
    as: 'column',
    nameKind: 'serviceaccount',
    ...expectAnswer({ answer: { names: answer }, subject: 'the matching ServiceAccounts' }),
  },
  createRbacProtection('The roles and bindings are unchanged', rbacKinds, { forbidNew: true }),
];

const solveAudit = ({ namespace, access, accounts, isInverted }: AuditSpec, answer: readonly string[]): string =>
  script(
    stepComment('List the ServiceAccounts'),
    `kubectl get serviceaccounts -n ${namespace}`,
    stepComment(
      'Test the permission of each one',
      'This covers all bindings at once. Recall the command with the Up key, and change only the name at its end.',
    ),
    ...['default', ...accounts.map(({ subject }) => subject.name)]
      .sort()
      .map((name) => askCanI({ kind: 'ServiceAccount', name, namespace }, access, namespace)),
    stepComment(`Write the names for which the answer is ${isInverted ? 'no' : 'yes'}`),
    heredoc('cat > accounts.txt', answer.join('\n')),
    stepComment(
      'Verify the file',
      'Compare the names with the answers above. If every answer was no, check the spelling of `--as`.',
    ),
    'cat accounts.txt',
  );

const describeAuditTask = ({ namespace, access, isInverted }: AuditSpec): TaskContent['task'] => ({
  steps: [
    paragraph(
      `Find all ServiceAccounts in namespace ${code(namespace)} that are ${isInverted ? 'not ' : ''}allowed to ${code(access.verbs.join())} ${access.noun} in that namespace.`,
      'Write their names to `~/accounts.txt`, one per line.',
    ),
  ],
  passage: 'rbac#check-permissions',
  constraints: ['Do not create, modify or delete any role or binding.'],
});

export const auditGoal = defineGoal<AuditSpec>({
  id: 'audit',
  levels: [1, 2],
  draw(draw, level) {
    const namespace = draw.name(namespaceNames);
    const cases = [
      ...draw.sample(['role', 'wildcard', 'cluster'], level + 1),
      ...draw.sample(['verb', 'elsewhere', 'user'], level + 1),
    ];
    const isSubresource = level === 2 && draw.chance(0.35);
    const access = drawAccess(draw, isSubresource ? 'subresource' : draw.pick(['core', 'group']));
    return {
      namespace,
      access: {
        ...access,
        verbs: isSubresource ? access.verbs.slice(-1) : [draw.pick(['delete', 'create', 'list', 'patch'])],
      },
      accounts: cases.map((how) => ({
        how,
        subject: drawSubject(draw, namespace, ['ServiceAccount']),
        name: draw.name(neutralNames),
      })),
      isInverted: draw.chance(0.3),
    };
  },
  outline: ({ access, accounts, isInverted }) => ({
    title: 'Audit the permissions of ServiceAccounts',
    skills: ['rbac', 'service-accounts'],
    minutes: 1 + accounts.length,
    shape: [access.feature === 'subresource' && 'subresource', isInverted && 'inverted'],
  }),
  build(spec) {
    const { namespace, access, accounts, isInverted } = spec;
    const matching = accounts.filter(({ how }) => auditCases[how][0] !== isInverted).map(({ subject }) => subject.name);
    const answer = presentItems([...matching, isInverted && 'default']).sort();
    const request = `${access.verbs.join()} ${access.resource.replace('/', ' --subresource=')}`;
    const loop = (flags: string): string =>
      script(
        `for name in $(kubectl get serviceaccounts -n ${namespace} -o jsonpath='{.items[*].metadata.name}'); do`,
        `  if ${isInverted ? '! ' : ''}kubectl auth can-i ${request} --quiet ${flags}; then echo "$name"; fi`,
        'done > ~/accounts.txt',
      );
    const account = `--as="system:serviceaccount:${namespace}:$name"`;
    return {
      namespace,
      docs: [rbacDocs('Referring to subjects')],
      setup: [
        ...listPrerequisites(
          [namespace],
          accounts.map(({ subject }) => subject),
          [],
        ),
        ...listAuditObjects(spec),
      ],
      task: describeAuditTask(spec),
      hints: [
        '`kubectl auth can-i` with `--as` tests the permissions of another identity.',
        `The username of a ServiceAccount is \`system:serviceaccount:${namespace}:NAME\`.`,
        access.feature === 'subresource' &&
          'Name a subresource with `--subresource`. What follows a slash is an object name.',
      ],
      checks: createAuditChecks(answer),
      solution: solveAudit(spec, answer),
      also: [
        taskScript(
          'loop',
          'Alternative: Run `kubectl auth can-i` in a `for` loop over the names. This is faster if there are many accounts.',
          loop(`-n ${namespace} ${account}`),
        ),
      ],
      wrong: [
        taskScript(
          'short-name',
          'You impersonated a user that has the name of the ServiceAccount.',
          loop(`-n ${namespace} --as="$name"`),
        ),
        taskScript(
          'no-namespace',
          'You tested the permission in the `default` namespace.',
          loop(`-n default ${account}`),
        ),
      ],
      explanation: [
        paragraph(
          ...accounts.map(({ subject, how }) => `${code(subject.name)} ${auditCases[how][1]}.`),
          '`default` has no role of its own.',
        ),
      ],
    };
  },
});
