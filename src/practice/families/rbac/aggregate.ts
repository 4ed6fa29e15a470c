// The goal that extends an aggregated ClusterRole.
import { constraintCheck, expectNone, objectCheck, type TaskCheck } from '../checks.ts';
import { defineGoal } from '../family.ts';
import type { Manifest } from '../manifests.ts';
import { namespaceNames } from '../names.ts';
import { requireToPass } from '../points.ts';
import { proofScript, script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph, taughtIn } from '../text.ts';
import {
  type Access,
  describeAccesses,
  drawAccess,
  drawSubject,
  explainAccesses,
  listPrerequisites,
  nameSubject,
  type Subject,
  shapeOfAccesses,
} from './access.ts';
import {
  applyRole,
  bindingManifest,
  createBinding,
  createRbacProtection,
  createRole,
  createRoleCheck,
  createRuleChecks,
  type RbacName,
  rbacDocs,
  rbacKinds,
  roleManifest,
  withAllVerbs,
} from './roles.ts';
import { askCanI, createRoleSteps, explainImpersonation, showRules } from './steps.ts';

interface AggregationSpec {
  namespace: string;
  subject: Subject;
  accesses: Access[];
  parent: string;
  labels: Record<string, string>;
}

function listAggregationSetup({ namespace, subject, accesses, parent, labels }: AggregationSpec): Manifest[] {
  const base = roleManifest({ name: `${parent}-events` }, [
    { apiGroups: [''], resources: ['events'], verbs: ['list'] },
  ]);
  return [
    ...listPrerequisites([namespace], [subject], accesses),
    {
      ...roleManifest({ name: parent }, []),
      rules: undefined,
      aggregationRule: { clusterRoleSelectors: [{ matchLabels: labels }] },
    },
    { ...base, metadata: { ...base.metadata, labels } },
    bindingManifest({ name: parent, namespace, role: { name: parent }, subjects: [subject] }),
  ];
}

const defaultRoleLabels = ['admin', 'edit', 'view'].map((role) => `rbac.authorization.k8s.io/aggregate-to-${role}`);

const createAggregationCheck = (name: string): TaskCheck => ({
  ...constraintCheck(
    { resource: 'clusterroles.rbac.authorization.k8s.io', name },
    'aggregation',
    'The new ClusterRole extends no default role',
    'The default roles `admin`, `edit` and `view` also aggregate rules, and many subjects can be bound to them.',
    expectNone(
      `object.metadata.?labels.orValue({}).filter(key, key in ${JSON.stringify(defaultRoleLabels)} && object.metadata.labels[key] == "true")`,
      'no label that a default role selects',
    ),
  ),
  weight: 5,
});

/** The permissions of the subject would also depend on the rules, which are another item. */
const createSelectionCheck = ({ parent, labels }: AggregationSpec, { name }: RbacName): TaskCheck => ({
  ...objectCheck(
    { resource: 'clusterroles.rbac.authorization.k8s.io', name },
    'selected',
    `${parent} selects the new ClusterRole`,
    'An aggregated ClusterRole gets the rules of the ClusterRoles whose labels it selects.',
    {
      that: `selects(${JSON.stringify({ matchLabels: labels })}, object.metadata.?labels.orValue({}))`,
      expect: `the labels that ${parent} selects`,
      found: 'object.metadata.?labels.orValue({})',
    },
  ),
  weight: 40,
  needs: ['role'],
});

const solveAggregation = (
  { namespace, subject, accesses, parent, labels }: AggregationSpec,
  role: RbacName,
  label: string,
): string =>
  script(
    stepComment('Read which labels the aggregated ClusterRole selects'),
    withOutput(
      `kubectl get clusterrole ${parent} -o yaml`,
      '^aggregationRule:|^ +clusterRoleSelectors:|^ +- matchLabels:',
      `^ +(?:${Object.keys(labels).join('|')}):`,
    ),
    createRoleSteps(role, accesses),
    stepComment(`Add ${Object.keys(labels).length > 1 ? 'these labels' : 'that label'} to it`),
    label,
    stepComment('Verify that the rules are aggregated and apply', explainImpersonation(subject)),
    'sleep 5',
    showRules({ name: parent }),
    ...accesses.map((access) => askCanI(subject, access, namespace)),
  );

export const aggregateGoal = defineGoal<AggregationSpec>({
  id: 'aggregate',
  levels: [2, 3],
  draw(draw, level) {
    const namespace = draw.name(namespaceNames);
    const parent = draw.pick(['operations', 'on-call', 'release-team']);
    const features = draw.sample(['group', 'subresource', 'custom'], level - 1);
    return {
      namespace,
      subject: drawSubject(draw, namespace),
      accesses: features.map((feature) => drawAccess(draw, feature)),
      parent,
      labels: draw.pick<Record<string, string>>([
        { [`example.com/aggregate-to-${parent}`]: 'true' },
        { 'example.com/role': parent, stage: 'approved' },
      ]),
    };
  },
  outline: ({ accesses }) => ({
    title: 'Extend an aggregated ClusterRole',
    skills: ['rbac'],
    minutes: 6,
    shape: shapeOfAccesses(accesses),
  }),
  build(spec) {
    const { namespace, subject, accesses, parent, labels } = spec;
    const role = { name: `${parent}-extra` };
    const pairs = Object.entries(labels).map((pair) => pair.join('='));
    const label = `kubectl label clusterrole ${role.name} ${pairs.join(' ')}`;
    const create = createRole(role, accesses);
    return {
      namespace,
      docs: [rbacDocs('Aggregated ClusterRoles'), accesses.length > 1 && rbacDocs('ClusterRole example')],
      setup: listAggregationSetup(spec),
      task: {
        context: [
          `The ${nameSubject(subject)} is bound to the aggregated ClusterRole ${code(parent)} in namespace ${code(namespace)}.`,
        ],
        steps: [
          taughtIn(
            'rbac#create-roles-and-bindings-with-kubectl',
            gradedBy(
              `Create a ClusterRole named ${code(role.name)} that allows only ${describeAccesses(accesses)}.`,
              'role',
              'allowed-*',
            ),
          ),
          `Ensure that ${code(parent)} includes the rules of the new ClusterRole.`,
        ],
        passage: 'rbac#aggregated-clusterroles',
        constraints: [
          'Do not create any other role or binding, and do not modify the existing ones.',
          'Do not extend the default roles.',
        ],
      },
      minPoints: [requireToPass('role'), requireToPass('selected')],
      hints: [
        gradedBy(`Read the \`aggregationRule\` in \`kubectl get clusterrole ${parent} -o yaml\`.`, 'selected'),
        gradedBy(paragraph(...explainAccesses(accesses)), 'role'),
      ],
      checks: [
        createRoleCheck(role, accesses),
        ...createRuleChecks(role, accesses),
        createSelectionCheck(spec, role),
        createAggregationCheck(role.name),
        createRbacProtection('The other roles and bindings are unchanged', rbacKinds, {
          forbidNew: true,
          allowRecreate: true,
          except: [`clusterroles/${role.name}`],
        }),
      ],
      solution: solveAggregation(spec, role, label),
      also: [
        taskScript(
          'unused-label',
          'Also sets a label that no ClusterRole selects.',
          create,
          `${label} rbac.authorization.k8s.io/aggregate-to-${parent}=true`,
        ),
      ],
      wrong: [
        taskScript('no-label', 'The ClusterRole lacks the labels, so its rules are not aggregated.', create),
        taskScript(
          'binding',
          'You bound the new ClusterRole instead of aggregating it.',
          create,
          createBinding({ ...role, namespace, role, subjects: [subject] }),
        ),
        taskScript(
          'all-verbs',
          'You allowed every verb on the resources.',
          applyRole(role, withAllVerbs(accesses)),
          label,
        ),
        proofScript('default-role', 'aggregation', create, `${label} rbac.authorization.k8s.io/aggregate-to-view=true`),
      ],
      breaks: { 'no-label': ['selected'], binding: ['selected', 'constraints'] },
      explanation: [
        'A controller fills an aggregated ClusterRole with the rules of every ClusterRole that its selector matches, and overwrites rules that you add to it directly.',
      ],
    };
  },
});
