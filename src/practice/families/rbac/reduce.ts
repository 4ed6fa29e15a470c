// The goals that take permissions away from one subject, and keep those of all others.

import type { TaskCheck } from '../checks.ts';
import { defineGoal } from '../family.ts';
import type { Manifest } from '../manifests.ts';
import { namespaceNames, neutralNames } from '../names.ts';
import { requireToPass } from '../points.ts';
import { script, stepComment, taskScript } from '../scripts.ts';
import { code, gradedBy, plainText, presentItems } from '../text.ts';
import {
  type Access,
  describeAccesses,
  describeSubject,
  drawAccess,
  drawAccesses,
  drawSubject,
  identityOf,
  listPrerequisites,
  nameSubject,
  requestsOf,
  ruleOf,
  type Subject,
  shapeOfAccesses,
} from './access.ts';
import {
  applyRole,
  type Binding,
  bindAdmin,
  bindingKindOf,
  bindingManifest,
  createAllowChecks,
  createBinding,
  createRole,
  deleteBinding,
  editRules,
  editSubjects,
  hintCanI,
  type RbacName,
  rbacDocs,
  roleManifest,
  withAllVerbs,
} from './roles.ts';
import { createRoleSteps, showBindings, showRules, verifyAccesses, verifyRevocation } from './steps.ts';

interface ReductionSpec {
  namespace: string;
  subject: Subject;
  /** Another subject, which must keep its permissions. */
  peer: Subject;
  /** What the subject must keep in the namespace. */
  accesses: Access[];
}

const findBindings =
  '`kubectl get rolebindings,clusterrolebindings -A -o wide` lists the subjects and the role of each binding.';

const withoutSubject = (binding: Binding, subject: Subject): string =>
  editSubjects({ ...binding, subjects: binding.subjects.filter((each) => each !== subject) });

const createOthersCheck = (subject: Subject, title: string, lost: string): TaskCheck => ({
  id: 'others',
  kind: 'authz',
  title,
  why: 'Roles and bindings can be shared, so editing or deleting one can affect other subjects.',
  weight: 35,
  ...identityOf(subject),
  mayGain: [],
  mayLose: [{ verbs: ['*'], resources: [lost] }],
});

interface NarrowingSpec extends ReductionSpec {
  /** Why the subject has too much: its own Role, a Role that the peer also has, a ClusterRoleBinding or a default role. */
  source: 'own-role' | 'shared-role' | 'shared-binding' | 'cluster-binding' | 'default-role';
  name: string;
}

function planNarrowing({ namespace, subject, peer, accesses, source, name }: NarrowingSpec) {
  const isClusterWide = source === 'cluster-binding';
  const role =
    source === 'default-role' ? { name: 'cluster-admin' } : { name, namespace: isClusterWide ? undefined : namespace };
  const subjects = source === 'shared-binding' ? [peer, subject] : [subject];
  const binding: Binding = { name, namespace: isClusterWide ? undefined : namespace, role, subjects };
  const wide = isClusterWide ? accesses : withAllVerbs(accesses).map(({ name: _, ...access }) => access);
  const own = { name: `${subject.name}-limited`, namespace };
  const grant = (granted: readonly Access[]): string =>
    script(createRole(own, granted), createBinding({ ...own, role: own, subjects: [subject] }));
  const unbind = source === 'shared-binding' ? withoutSubject(binding, subject) : deleteBinding(binding);
  const shortcuts: Partial<Record<NarrowingSpec['source'], string>> = {
    'own-role': editRules(role, accesses),
    'cluster-binding': script(unbind, createBinding({ ...binding, namespace })),
  };
  const objects = presentItems([
    source !== 'default-role' && roleManifest(role, wide.map(ruleOf)),
    bindingManifest(binding),
    source === 'shared-role' && bindingManifest({ ...binding, name: `${name}-${peer.name}`, subjects: [peer] }),
  ]);
  return { role, own, objects, grant, unbind, shortcut: shortcuts[source] };
}

/** The Role is named, because the user may have created another one by the time of a hint. */
const listNarrowingReasons = (name: string): Record<NarrowingSpec['source'], string> => ({
  'own-role': `The given Role \`${name}\` allows every verb. No other subject is bound to it, so you can edit it.`,
  'shared-role': `The given Role \`${name}\` allows every verb, but another subject is bound to it too. Bind a new Role instead.`,
  'shared-binding': 'The RoleBinding also has another subject. Remove only this one, and bind a new Role to it.',
  'cluster-binding':
    'The rules are correct, but a ClusterRoleBinding grants them in every namespace. Use a RoleBinding.',
  'default-role': 'The RoleBinding grants `cluster-admin` in the namespace. Its `roleRef` is immutable, so replace it.',
});

function createNarrowingChecks({ namespace, subject, accesses, source }: NarrowingSpec): TaskCheck[] {
  const common = { kind: 'authz', ...identityOf(subject) } as const;
  const first = accesses.slice(0, 1);
  return [
    {
      ...common,
      id: 'reduced',
      kept: false,
      title: plainText(`The ${nameSubject(subject)} has fewer permissions`),
      why: 'RBAC has no deny rules, so a permission stays until every binding that grants it is changed.',
      weight: 25,
      deny:
        source === 'cluster-binding'
          ? requestsOf(first, 'default')
          : requestsOf(
              first.map((access) => ({ ...access, verbs: ['deletecollection'] })),
              namespace,
            ),
    },
    {
      ...common,
      id: 'exact',
      title: `${subject.name} has exactly the required permissions`,
      why: 'Every extra verb, resource or namespace is access that can be abused.',
      weight: 40,
      allow: requestsOf(accesses, namespace),
      mayHave: [],
    },
    ...createAllowChecks(subject, accesses, [namespace]).map((check) => ({ ...check, kept: true })),
    createOthersCheck(subject, 'Other subjects are not affected', '*.*'),
  ];
}

function solveNarrowing(spec: NarrowingSpec): string {
  const { namespace, subject, accesses, source } = spec;
  const { role, own, unbind, shortcut } = planNarrowing(spec);
  const isClusterWide = source === 'cluster-binding';

  return script(
    stepComment(
      'Find the bindings of the subject',
      'Check both kinds, in all namespaces. `-o wide` adds the subjects.',
    ),
    showBindings(subject),
    stepComment('Read the rules of its role', listNarrowingReasons(role.name)[source]),
    showRules(role),
    source === 'own-role' && stepComment('List only the required verbs'),
    isClusterWide && stepComment('Replace the ClusterRoleBinding with a RoleBinding'),
    shortcut ??
      script(
        stepComment(source === 'shared-binding' ? 'Remove the subject from the RoleBinding' : 'Delete its RoleBinding'),
        unbind,
        createRoleSteps(own, accesses),
        stepComment('Bind the new Role'),
        createBinding({ ...own, role: own, subjects: [subject] }),
      ),
    verifyAccesses(subject, accesses, [namespace]),
  );
}

export const narrowGoal = defineGoal<NarrowingSpec>({
  id: 'narrow',
  draw(draw, level) {
    const namespace = draw.name(namespaceNames);
    return {
      namespace,
      subject: drawSubject(draw, namespace),
      peer: drawSubject(draw, namespace),
      accesses: drawAccesses(draw, level),
      source: draw.pick(
        level === 1
          ? ['own-role', 'cluster-binding']
          : ['shared-role', 'shared-binding', 'cluster-binding', 'default-role'],
      ),
      name: draw.name(neutralNames),
    };
  },
  outline: ({ source, accesses }) => ({
    title: 'Reduce excessive permissions',
    skills: ['rbac'],
    minutes: 3 + accesses.length * 2,
    shape: [source, ...(source === 'cluster-binding' ? [] : shapeOfAccesses(accesses))],
  }),
  build(spec) {
    const { namespace, subject, peer, accesses, source } = spec;
    const { role, objects, grant, unbind, shortcut } = planNarrowing(spec);
    const replace = script(unbind, grant(accesses));
    return {
      namespace,
      docs: [rbacDocs('Role example')],
      setup: [...listPrerequisites([namespace], [subject, peer], accesses), ...objects],
      task: {
        context: [`An audit found that ${describeSubject(subject)} has more permissions than necessary.`],
        steps: [
          gradedBy(
            `Reduce these permissions to ${describeAccesses(accesses)}. They must apply in namespace ${code(namespace)} only.`,
            'reduced',
            'exact',
            'allowed-*',
          ),
        ],
        passage: 'rbac#revoke-a-permission',
        constraints: ['Do not change the permissions of any other subject.'],
      },
      minPoints: [requireToPass('allowed-*')],
      hints: [`${hintCanI(subject, namespace)} ${findBindings}`, listNarrowingReasons(role.name)[source]],
      checks: createNarrowingChecks(spec),
      solution: solveNarrowing(spec),
      also: [shortcut !== undefined && taskScript('new-role', 'Replaces the binding with one to a new Role.', replace)],
      wrong: [
        taskScript(
          'added-role',
          'You added a narrow Role, but kept the binding that grants too much.',
          grant(accesses),
        ),
        taskScript('no-access', 'You removed all permissions of the subject.', unbind),
        source.startsWith('shared')
          ? taskScript(
              'shared-role',
              'You edited the Role, which also reduces the permissions of another subject.',
              applyRole(role, accesses),
            )
          : taskScript('other-subject', 'You also granted permissions to another subject.', replace, bindAdmin(peer)),
      ],
      breaks: { 'shared-role': ['constraints'], 'other-subject': ['constraints'] },
      exemptions: [
        {
          proof: 'verification',
          scripts: ['other-subject.sh'],
          reason: 'The script changes a subject that the task is not about.',
        },
      ],
      explanation: [
        'RBAC has no deny rules, so adding a narrow role removes nothing. Before you edit a role or a binding, check which other subjects depend on it.',
      ],
    };
  },
});

type RevocationPath = 'own-binding' | 'shared-binding' | 'cluster-binding' | 'mixed-role';

interface RevocationSpec extends ReductionSpec {
  revoked: Access;
  paths: { path: RevocationPath; name: string }[];
}

/** One way in which the subject gets the permission, and how to close it. */
function planPath({ namespace, subject, peer, accesses, revoked }: RevocationSpec, path: RevocationPath, name: string) {
  const role = { name, namespace: path === 'cluster-binding' ? undefined : namespace };
  const isShared = path === 'shared-binding' || path === 'cluster-binding';
  const binding: Binding = { ...role, role, subjects: isShared ? [subject, peer] : [subject] };
  const rules = (path === 'mixed-role' ? [...accesses, revoked] : [revoked]).map(ruleOf);
  const objects: Manifest[] = [roleManifest(role, rules), bindingManifest(binding)];
  const source = `The ${bindingKindOf(binding)} ${code(name)}`;
  if (path === 'mixed-role')
    return {
      binding,
      objects,
      fix: editRules(role, accesses),
      reason: `The Role ${code(name)} also grants other permissions, so remove only that rule.`,
    };

  return isShared
    ? {
        binding,
        objects,
        fix: withoutSubject(binding, subject),
        reason: `${source} has two subjects, so remove only this one.`,
      }
    : { binding, objects, fix: deleteBinding(binding), reason: `${source} grants nothing else, so you can delete it.` };
}

const createRevocationChecks = ({ namespace, subject, accesses, revoked, paths }: RevocationSpec): TaskCheck[] =>
  presentItems<TaskCheck>([
    paths.length > 1 &&
      paths.some(({ path }) => path === 'cluster-binding') && {
        id: 'other-namespaces',
        kind: 'authz',
        title: `${subject.name} cannot read ${revoked.noun} in other namespaces`,
        why: 'A ClusterRoleBinding grants its role in every namespace.',
        weight: 20,
        kept: false,
        ...identityOf(subject),
        deny: requestsOf([revoked], 'default'),
      },
    {
      id: 'revoked',
      kind: 'authz',
      title: plainText(`The ${nameSubject(subject)} has no access to ${revoked.noun}`),
      why: 'RBAC has no deny rules, so a permission stays until every binding that grants it is changed.',
      weight: 50,
      kept: false,
      ...identityOf(subject),
      deny: requestsOf([revoked], namespace),
      mayHave: requestsOf(accesses, namespace),
    },
    createOthersCheck(subject, 'All other permissions are unchanged', revoked.resource),
  ]);

function solveRevocation(
  { namespace, subject, revoked }: RevocationSpec,
  plans: readonly ReturnType<typeof planPath>[],
  daily: RbacName | false,
): string {
  const roles = presentItems([daily, ...plans.map(({ binding }) => binding.role)]);
  return script(
    stepComment(
      'Find the bindings of the subject',
      'Check both kinds, in all namespaces. `-o wide` adds the subjects.',
    ),
    showBindings(subject),
    stepComment(`See which of their roles allow access to ${revoked.noun}`),
    ...roles.map((role) => showRules(role)),
    ...plans.map(({ binding, fix, reason }) =>
      script(stepComment(`Remove the access through ${binding.name}`, reason), fix),
    ),
    verifyRevocation(subject, revoked, namespace),
  );
}

export const revokeGoal = defineGoal<RevocationSpec>({
  id: 'revoke',
  draw(draw, level) {
    const namespace = draw.name(namespaceNames);
    const [resource, noun] = draw.pick([
      ['secrets', 'Secrets'],
      ['configmaps', 'ConfigMaps'],
    ]);
    const paths = draw.sample(['own-binding', 'shared-binding', 'cluster-binding', 'mixed-role'], level);
    return {
      namespace,
      subject: drawSubject(draw, namespace),
      peer: drawSubject(draw, namespace),
      accesses: [drawAccess(draw, draw.pick(['core', 'group']))],
      revoked: { feature: 'core', verbs: ['get', 'list'], resource, noun },
      paths: paths.map((path) => ({ path, name: draw.name(neutralNames) })),
    };
  },
  outline: ({ paths }) => ({
    title: 'Revoke a permission',
    skills: ['rbac'],
    minutes: 2 + paths.length * 2,
    shape: paths.map(({ path }) => path),
  }),
  build(spec) {
    const { namespace, subject, peer, accesses, revoked, paths } = spec;
    const plans = paths.map(({ path, name }) => planPath(spec, path, name));
    const fixes = plans.map(({ fix }) => fix);
    const daily = { name: 'daily-work', namespace };
    const kept: Binding = {
      ...daily,
      role: daily,
      subjects: paths.some(({ path }) => path === 'mixed-role') ? [peer] : [peer, subject],
    };
    return {
      namespace,
      docs: [rbacDocs('Referring to subjects'), rbacDocs('Role example')],
      setup: [
        ...listPrerequisites([namespace], [subject, peer], []),
        roleManifest(daily, accesses.map(ruleOf)),
        bindingManifest(kept),
        ...plans.flatMap(({ objects }) => objects),
      ],
      task: {
        context: [
          `An audit found that the ${nameSubject(subject)} can read ${revoked.noun} in ${subject.namespace ? 'its ' : ''}namespace ${code(namespace)}.`,
        ],
        steps: [
          `Ensure that this ${nameSubject(subject).replace(/ .*/, '')} has no access to ${revoked.noun} in any namespace.`,
        ],
        passage: 'rbac#revoke-a-permission',
        constraints: [
          `Do not change the other permissions of ${code(subject.name)}, or the permissions of any other subject.`,
        ],
      },
      minPoints: [requireToPass('others')],
      hints: [findBindings, `More than one binding can grant the same permission. ${hintCanI(subject, namespace)}`],
      checks: createRevocationChecks(spec),
      breaks: { 'all-bindings': ['constraints'] },
      solution: solveRevocation(spec, plans, kept.subjects.includes(subject) && daily),
      wrong: [
        taskScript(
          'all-bindings',
          'You deleted the bindings, which also removes other permissions.',
          ...[kept, ...plans.map(({ binding }) => binding)].map(deleteBinding),
        ),
        fixes.length > 1 &&
          taskScript('one-missed', 'One of the bindings still grants the permission.', ...fixes.slice(1)),
        taskScript(
          'list-remains',
          'You still allowed `list`, which returns whole objects.',
          ...fixes,
          createRole({ name: 'lister', namespace }, [{ ...revoked, verbs: ['list'] }]),
          createBinding({ name: 'lister', namespace, role: { name: 'lister', namespace }, subjects: [subject] }),
        ),
      ],
      explanation: ['RBAC has no deny rules, so you must change everything that grants the permission.'],
    };
  },
});
