// The goals that grant permissions, with a new role or with an existing one.

import type { TaskDraw } from '../draw.ts';
import { defineGoal, type ScriptLabels, type TaskContent, type TaskLevel } from '../family.ts';
import type { Manifest } from '../manifests.ts';
import { namespaceNames, neutralNames } from '../names.ts';
import { requireToPass } from '../points.ts';
import { applyCommand, script, spareScript, stepComment, taskScript } from '../scripts.ts';
import { code, codeList, gradedBy, paragraph } from '../text.ts';
import {
  type Access,
  describeAccesses,
  describeSubject,
  drawAccesses,
  drawSubject,
  explainAccesses,
  listPrerequisites,
  ruleOf,
  type Subject,
  shapeOfAccesses,
} from './access.ts';
import {
  applyRole,
  type Binding,
  bindingKindOf,
  bindingManifest,
  confuseKind,
  createAccountCheck,
  createAllowChecks,
  createBinding,
  createBindingCheck,
  createExcessCheck,
  createRbacProtection,
  createRole,
  createRoleCheck,
  createRuleChecks,
  createScopeCheck,
  type GrantScope,
  hintCanI,
  type RbacName,
  rbacDocs,
  roleKindOf,
  roleKinds,
  roleManifest,
  withAllVerbs,
} from './roles.ts';
import { createRoleSteps, showRules, verifyAccesses } from './steps.ts';

interface GrantSpec {
  namespace: string;
  subject: Subject;
  accesses: Access[];
  scope: GrantScope;
  role: RbacName;
  bindingName: string;
}

function drawGrant(draw: TaskDraw, level: TaskLevel): GrantSpec {
  const namespace = draw.name(namespaceNames);
  const other = draw.name(namespaceNames);
  const scope = draw.pick<GrantScope>([[namespace], [undefined], level > 1 ? [namespace, other] : [namespace]]);
  const subject = drawSubject(draw, level > 1 && draw.chance() ? draw.name(namespaceNames) : namespace);
  return {
    namespace,
    subject,
    accesses: drawAccesses(draw, level, !scope[0]),
    scope,
    role: { name: `${subject.name}-role`, namespace: scope.length === 1 ? scope[0] : undefined },
    bindingName: `${subject.name}-binding`,
  };
}

const namespacesOf = ({ scope }: GrantSpec): string[] => scope.filter((name) => name !== undefined);

const shapeOfScope = ({ scope }: GrantSpec): string => (scope[0] ? `${scope.length}-namespaces` : 'cluster');

const describeScope = (spec: GrantSpec): string =>
  spec.scope[0]
    ? `in namespace${spec.scope.length > 1 ? 's' : ''} ${codeList(namespacesOf(spec))} only`
    : 'cluster-wide';

const bindingsOf = ({ scope, bindingName: name, role, subject }: GrantSpec): Binding[] =>
  scope.map((namespace) => ({ name, namespace, role, subjects: [subject] }));

const bindAll = (spec: GrantSpec): string => script(...bindingsOf(spec).map(createBinding));

const describeBindingStep = (spec: GrantSpec, role: string): string =>
  `Grant ${role} to ${describeSubject(spec.subject)}. It must apply ${describeScope(spec)}. Name ${spec.scope.length > 1 ? 'each' : 'the'} binding ${code(spec.bindingName)}.`;

const explainScope = (spec: GrantSpec): string =>
  spec.scope[0]
    ? `A RoleBinding grants its role only in its own namespace${spec.role.namespace ? '' : ', even if that is a ClusterRole'}.`
    : 'Only a ClusterRoleBinding grants access to cluster-scoped resources and to all namespaces.';

const bindRoleStep = (spec: GrantSpec): string =>
  script(
    stepComment(
      `Bind the ${roleKindOf(spec.role)}${spec.scope.length > 1 ? ' in each namespace' : ''}`,
      paragraph(explainScope(spec), spec.subject.namespace && 'Name a ServiceAccount as `NAMESPACE:NAME`.'),
    ),
    bindAll(spec),
  );

function listSetup(spec: GrantSpec, subjects: readonly Subject[]): Manifest[] {
  const { namespace, subject, accesses } = spec;
  const others = [...namespacesOf(spec), subject.namespace ?? namespace].filter((name) => name !== namespace);
  return listPrerequisites([namespace, ...new Set(others)], subjects, accesses);
}

/** `prepare` has the commands that come before the bindings. */
const listBindingMistakes = (spec: GrantSpec, prepare?: string): TaskContent['wrong'] => [
  taskScript(
    'subject-kind',
    'You bound a subject of another kind that has the same name.',
    prepare,
    bindAll({ ...spec, subject: confuseKind(spec.subject) }),
  ),
  !spec.role.namespace &&
    (spec.scope[0]
      ? taskScript(
          'cluster-wide',
          'You used a ClusterRoleBinding, which applies in every namespace.',
          prepare,
          bindAll({ ...spec, scope: [undefined] }),
        )
      : taskScript(
          'one-namespace',
          'You used a RoleBinding, which applies in only one namespace.',
          prepare,
          bindAll({ ...spec, scope: [spec.namespace] }),
        )),
];

const bindingLabels: ScriptLabels = { '*': ['binding-*', 'constraints'], 'one-namespace': ['binding-*'] };

const listGrantSteps = (spec: GrantSpec & { createsAccount: boolean }, place: string) => [
  spec.createsAccount && gradedBy(`Create ${describeSubject(spec.subject)}.`, 'account'),
  gradedBy(
    `Create a ${roleKindOf(spec.role)} named ${code(spec.role.name)}${place} that allows only ${describeAccesses(spec.accesses)}.`,
    'role',
    'allowed-*',
  ),
  gradedBy(describeBindingStep(spec, `the ${roleKindOf(spec.role)}`), 'binding-*', 'scope'),
];

export const grantGoal = defineGoal<GrantSpec & { createsAccount: boolean }>({
  id: 'grant',
  draw(draw, level) {
    const grant = drawGrant(draw, level);
    return { ...grant, createsAccount: grant.subject.kind === 'ServiceAccount' && draw.chance() };
  },
  outline: (spec) => ({
    title: 'Grant permissions with a new role',
    skills: ['rbac', spec.subject.kind === 'ServiceAccount' && 'service-accounts'],
    minutes: 2 + spec.accesses.length * 2,
    shape: [spec.subject.kind, shapeOfScope(spec), ...shapeOfAccesses(spec.accesses), spec.createsAccount && 'account'],
  }),
  build(spec) {
    const { namespace, subject, accesses, scope, role, createsAccount } = spec;
    const account = createsAccount && `kubectl create serviceaccount ${subject.name} -n ${subject.namespace}`;
    const prepare = script(account, createRole(role, accesses));
    const place = role.namespace ? ` in namespace ${code(role.namespace)}` : '';
    return {
      namespace,
      docs: [rbacDocs(`${roleKindOf(role)} example`)],
      setup: listSetup(spec, createsAccount ? [] : [subject]),
      task: {
        steps: listGrantSteps(spec, place),
        passage: 'rbac#create-roles-and-bindings-with-kubectl',
        constraints: ['Do not grant any other permissions.'],
      },
      hints: [
        gradedBy(`${explainScope(spec)} ${hintCanI(subject, scope[0])}`, 'binding-*'),
        gradedBy(paragraph(...explainAccesses(accesses)), 'role'),
      ],
      checks: [
        createsAccount && createAccountCheck(subject),
        createRoleCheck(role, accesses),
        ...createRuleChecks(role, accesses),
        ...bindingsOf(spec).map((binding) => ({ ...createBindingCheck(binding), weight: 40 / scope.length })),
        scope.length > 1 && createScopeCheck(subject, accesses),
        createExcessCheck(subject, accesses, scope),
      ],
      solution: script(
        account && script(stepComment('Create the ServiceAccount'), account),
        createRoleSteps(role, accesses),
        bindRoleStep(spec),
        verifyAccesses(subject, accesses, scope),
        createsAccount && `kubectl get serviceaccounts -n ${subject.namespace}`,
      ),
      also: [
        taskScript(
          'manifests',
          'Applies manifests with one rule for each verb.',
          account,
          applyRole(
            role,
            accesses.flatMap((access) => access.verbs.map((verb) => ({ ...access, verbs: [verb] }))),
          ),
          applyCommand(...bindingsOf(spec).map(bindingManifest)),
        ),
      ],
      wrong: [
        taskScript(
          'all-verbs',
          'You allowed every verb on the resources.',
          account,
          applyRole(role, withAllVerbs(accesses)),
          bindAll(spec),
        ),
        ...listBindingMistakes(spec, prepare),
        spareScript('account', createRole(role, accesses), bindAll(spec)),
      ],
      breaks: { ...bindingLabels, 'all-verbs': ['role', 'constraints'] },
      explanation: [
        'The role says what is allowed, and the binding says for whom and where. A rule allows each of its verbs on each of its resources, so resources with different verbs need separate rules.',
      ],
    };
  },
});

const candidateFlaws = {
  'allows every verb': withAllVerbs,
  'lacks a verb': (accesses: readonly Access[]) =>
    accesses.map((access, i) => (i === 0 ? { ...access, verbs: access.verbs.slice(1) } : access)),
  'also allows listing Secrets': (accesses: readonly Access[]): Access[] => [
    ...accesses,
    { feature: 'core', verbs: ['list'], resource: 'secrets', noun: 'Secrets' },
  ],
};

export const bindGoal = defineGoal<GrantSpec & { rejected: { name: string; flaw: string; accesses: Access[] }[] }>({
  id: 'bind',
  levels: [1, 2],
  draw(draw, level) {
    const grant = drawGrant(draw, level);
    const rejected = draw
      .sample(Object.entries(candidateFlaws), level + 1)
      .map(([flaw, change]) => ({ name: draw.name(neutralNames), flaw, accesses: change(grant.accesses) }));
    return { ...grant, role: { name: draw.name(neutralNames) }, rejected };
  },
  outline: (spec) => ({
    title: 'Bind an existing ClusterRole',
    skills: ['rbac'],
    minutes: 2 + spec.rejected.length,
    shape: [spec.subject.kind, shapeOfScope(spec)],
  }),
  build(spec) {
    const { namespace, subject, accesses, scope, role, rejected } = spec;
    const candidates = [{ ...role, accesses }, ...rejected].sort((a, b) => (a.name < b.name ? -1 : 1));
    const names = candidates.map(({ name }) => name);
    return {
      namespace,
      docs: [rbacDocs(`${bindingKindOf({ name: '', namespace: scope[0] })} example${scope[0] ? 's' : ''}`)],
      setup: [
        ...listSetup(spec, [subject]),
        ...candidates.map((each) => roleManifest(each, each.accesses.map(ruleOf))),
      ],
      task: {
        context: [`One of the ClusterRoles ${codeList(names)} allows exactly ${describeAccesses(accesses)}.`],
        steps: [describeBindingStep(spec, 'that ClusterRole')],
        passage: 'rbac#create-roles-and-bindings-with-kubectl',
        constraints: ['Do not grant any other permissions.', 'Do not create, modify or delete any role.'],
      },
      minPoints: [requireToPass('binding-*', 'no-excess')],
      hints: [`Compare the rules with \`kubectl describe clusterrole ${names.join(' ')}\`.`, explainScope(spec)],
      checks: [
        ...bindingsOf(spec).map(createBindingCheck),
        ...createAllowChecks(subject, accesses, scope),
        createExcessCheck(subject, accesses, scope),
        createRbacProtection('The roles are unchanged', roleKinds, { forbidNew: true }),
      ],
      solution: script(
        stepComment(
          'Compare the rules of the ClusterRoles',
          paragraph(...rejected.map(({ name, flaw }) => `${code(name)} ${flaw}.`), `That leaves ${code(role.name)}.`),
        ),
        ...candidates.map((each) => showRules(each)),
        bindRoleStep(spec),
        verifyAccesses(subject, accesses, scope),
      ),
      wrong: [
        ...rejected.map(({ name, flaw }) => ({
          ...taskScript(name, `You bound the ClusterRole that ${flaw}.`, bindAll({ ...spec, role: { name } })),
          breaks: ['binding-*', flaw !== 'lacks a verb' && 'constraints'],
        })),
        ...listBindingMistakes(spec),
      ],
      breaks: bindingLabels,
      explanation: [
        'A ClusterRole is only a set of rules, which can be reused in any namespace. The kind of the binding decides where they apply.',
      ],
    };
  },
});
