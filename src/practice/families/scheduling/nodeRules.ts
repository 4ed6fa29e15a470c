// The goals that select nodes by their labels, as a requirement or as a preference.

import { objectCheck, type TaskCheck } from '../checks.ts';
import { deploymentTarget, describeApp, patchApp } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import type { TaskDraw } from '../draw.ts';
import { defineGoal, type TaskScript } from '../family.ts';
import { proofScript, script, spareScript, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy } from '../text.ts';
import {
  describeRule,
  expectNoOtherLabels,
  expectNoOtherNodes,
  expectOfNodes,
  isEligible,
  isIn,
  type NodeRule,
  preferenceWeights,
  type RuleForm,
} from './labelRules.ts';
import {
  createAvailableCheck,
  createPlacedCheck,
  drawNodeLabel,
  drawPlacement,
  ensureAvailable,
  fewerReplicasScript,
  forbidOtherScheduling,
  labelNode,
  nodeSelectorDocs,
  otherRulesConstraint,
  type PlacementSpec,
  pinTo,
  placementDocs,
  protectNodes,
  startOnOtherNode,
  verifyPlacement,
} from './placement.ts';

export const requireNodes = (terms: NodeRule['terms']) => ({
  affinity: {
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: terms.map((matchExpressions) => ({ matchExpressions })),
      },
    },
  },
});

const preferNodes = (terms: NodeRule['terms'], weight: number) => ({
  affinity: {
    nodeAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: terms.map((matchExpressions) => ({
        weight,
        preference: { matchExpressions },
      })),
    },
  },
});

interface NodeRuleSpec extends PlacementSpec {
  form: RuleForm;
  rule: NodeRule;
  /** Whether the user must label the target node. */
  labelsNode: boolean;
  weight: number;
}

function drawNodeRule(draw: TaskDraw, forms: readonly RuleForm[]): NodeRuleSpec {
  const form = draw.pick(forms);
  const rule = describeRule(form, drawNodeLabel(draw), drawNodeLabel(draw));
  return {
    ...drawPlacement(draw),
    form,
    rule,
    labelsNode: form !== 'not-in' && form !== 'both' && draw.chance(0.4),
    weight: draw.int(3, 9) * 10,
  };
}

const createEligibilityCheck = ({ app, namespace, rule: { terms } }: NodeRuleSpec): TaskCheck => ({
  ...objectCheck(
    deploymentTarget(app, namespace),
    'rule',
    'Only the right nodes are eligible',
    'Labels change and nodes are added, so the rule must match labels rather than the nodes that exist today.',
    expectOfNodes(terms, 'matching', isEligible, 'every matching node is eligible', 'is not eligible'),
    expectNoOtherNodes(terms),
    expectNoOtherLabels(terms),
  ),
  weight: 45,
});

const listWideningScripts = ({ rule: { terms } }: NodeRuleSpec, edit: (pod: object) => string): TaskScript[] => [
  taskScript(
    'extra-term',
    'You added a term for another label, which makes further nodes eligible.',
    edit(requireNodes([...terms, [{ key: 'accelerator', operator: 'Exists' }]])),
  ),
  taskScript(
    'toleration',
    'You also tolerated every taint, which includes that of the control plane node.',
    edit({ ...requireNodes(terms), tolerations: [{ operator: 'Exists' }] }),
  ),
];

function describeStart(spec: NodeRuleSpec) {
  const { target, other, rule, labelsNode } = spec;
  const [pair = ''] = rule.matching;
  const [key] = pair.split('=');
  const label = labelNode(target, ...rule.matching).replace(' --overwrite', '');
  const labelCheck: TaskCheck = {
    id: 'label',
    kind: 'object',
    title: `Node ${target} has the label`,
    why: 'Scheduling rules match the labels of nodes, and label keys and values are case-sensitive.',
    weight: 15,
    resource: 'nodes',
    name: target,
    conditions: [
      {
        that: `"${key}=" + object.metadata.labels[?"${key}"].orValue("") == "${pair}"`,
        expect: `the label ${pair}`,
        found: `object.metadata.labels[?"${key}"].orValue("no such label")`,
      },
    ],
  };
  return {
    environment: startOnOtherNode(
      spec,
      [],
      !labelsNode && label,
      rule.rejected.length > 0 && labelNode(other, ...rule.rejected),
    ),
    label: labelsNode && label,
    labelStep: labelsNode && `Add the label ${code(pair)} to node ${code(target)}.`,
    constraints: [otherRulesConstraint, `Do not ${labelsNode ? 'make other changes to' : 'modify'} the nodes.`],
    checks: [labelsNode && labelCheck, protectNodes(spec, [labelsNode && `metadata.labels.${key}`])],
  };
}

const selectorOf = ({ rule }: NodeRuleSpec) => ({
  nodeSelector: Object.fromEntries(rule.matching.map((pair) => pair.split('='))),
});

const nodeAffinityDocs = kubernetesDocs(
  'Assign Pods to Nodes using Node Affinity',
  'tasks/configure-pod-container/assign-pods-nodes-using-node-affinity',
  'node affinity',
  'Schedule a Pod using required node affinity',
);

function solveNodeRule(spec: NodeRuleSpec, comment: string, pod: object): string {
  const { label } = describeStart(spec);
  const keys = new Set(spec.rule.terms.flat().map(({ key }) => key));
  return script(
    label && script(stepComment('Label the node'), label),
    stepComment(
      'See which nodes match',
      `\`-L\` shows a label as a column. Of the worker nodes, only ${code(spec.target)} matches today.`,
    ),
    withOutput(
      `kubectl get nodes -L ${[...keys].join(',')}`,
      tableColumns(...[...keys].map((key) => key.toUpperCase())),
    ),
    comment,
    patchApp(spec, pod),
    verifyPlacement(
      spec,
      `Verify that the new ${spec.replicas === 1 ? 'Pod runs' : 'Pods run'} on ${spec.target}`,
      'affinity' in pod,
    ),
  );
}

export const requireGoal = defineGoal<NodeRuleSpec>({
  id: 'require-node',
  draw: (draw, level) =>
    drawNodeRule(
      draw,
      ({ 1: ['equals', 'both'], 2: ['in', 'not-in', 'exists'], 3: ['either', 'greater'] } as const)[level],
    ),
  outline: ({ form, labelsNode }) => ({
    title: 'Restrict a Deployment to certain nodes',
    skills: ['pod-placement'],
    minutes: form === 'equals' || form === 'both' ? 3 : 6,
    shape: [form === 'both' ? 'equals' : form, labelsNode && 'label'],
  }),
  build(spec) {
    const { form, rule, target, weight } = spec;
    const { environment, label, labelStep, constraints, checks } = describeStart(spec);
    const isSelector = form === 'equals' || form === 'both';
    const edit = (pod: object): string => script(label, patchApp(spec, pod));
    const docs = isSelector ? nodeSelectorDocs : nodeAffinityDocs;
    return {
      ...environment,
      docs: [docs, !isSelector && placementDocs('Node affinity')],
      task: {
        steps: [
          gradedBy(labelStep, 'label'),
          `Configure the ${describeApp(spec)} so that its Pods can be scheduled on all worker nodes that ${rule.text}, and on no others. This must also hold for nodes that are added later.`,
          gradedBy(ensureAvailable(spec), 'rollout'),
        ],
        passage: 'node-affinity#overview',
        constraints,
      },
      hints: [
        gradedBy(
          '`kubectl get nodes --show-labels` lists the labels. Put the rule in the Pod template, `spec.template.spec`.',
          'rule',
        ),
        gradedBy(rule.note, 'rule'),
      ],
      checks: [
        createEligibilityCheck(spec),
        createAvailableCheck(spec),
        forbidOtherScheduling(spec, 'a nodeSelector', 'a required node affinity'),
        ...checks,
      ],
      solution: solveNodeRule(
        spec,
        stepComment(
          `Add a ${isSelector ? 'node selector' : 'required node affinity'} to the Pod template`,
          rule.note,
          docs,
        ),
        isSelector ? selectorOf(spec) : requireNodes(rule.terms),
      ),
      also: [
        isSelector &&
          taskScript(
            'affinity',
            'Uses a required node affinity instead of a `nodeSelector`.',
            edit(requireNodes(rule.terms)),
          ),
      ],
      wrong: [
        taskScript('hostname', 'You selected the node by its hostname, which ignores the labels.', edit(pinTo(target))),
        taskScript(
          'preferred',
          'You only preferred the nodes, so the Pods can also run elsewhere.',
          edit(preferNodes(rule.terms, weight)),
        ),
        !isSelector &&
          taskScript('one-label', 'You selected only the label that the node has today.', edit(selectorOf(spec))),
        ...listWideningScripts(spec, edit),
        spareScript('label', patchApp(spec, requireNodes(rule.terms))),
        fewerReplicasScript(spec, edit(requireNodes(rule.terms))),
      ],
      breaks: { '*': ['rule'], toleration: ['constraints'] },
      explanation: ['The scheduler checks the rule when it places a Pod, and does not evict Pods when labels change.'],
    };
  },
});

function createPreferenceChecks({ app, namespace, rule: { terms }, weight }: NodeRuleSpec): TaskCheck[] {
  const target = deploymentTarget(app, namespace);
  const isPreferred = `size(${preferenceWeights}) > 0`;
  const preference = objectCheck(
    target,
    'rule',
    'The right nodes are preferred, but not required',
    'A requirement leaves Pods Pending when no matching node is available, and a preference does not.',
    expectOfNodes(terms, 'matching', isPreferred, 'every matching node is preferred', 'is not preferred'),
    expectOfNodes(terms, 'other', `!(${isPreferred})`, 'no other node is preferred', 'can be preferred'),
    expectNoOtherLabels(terms),
    expectOfNodes(terms, 'other', isEligible, 'the other nodes remain eligible', 'is not eligible'),
  );
  const weights = objectCheck(
    target,
    'weight',
    `The preference has the weight ${weight}`,
    'The weight decides between several preferences that favor different nodes.',
    expectOfNodes(
      terms,
      'matching',
      `${preferenceWeights} == [${weight}]`,
      `the weight ${weight} for every matching node`,
      'gets another weight',
    ),
  );
  return [
    { ...preference, weight: 45 },
    { ...weights, weight: 10 },
  ];
}

export const preferGoal = defineGoal<NodeRuleSpec>({
  id: 'prefer-node',
  levels: [2, 3],
  draw: (draw, level) => ({
    ...drawNodeRule(draw, level === 2 ? ['equals', 'in', 'exists'] : ['not-in', 'exists', 'greater']),
    replicas: 1,
  }),
  outline: ({ form, labelsNode }) => ({
    title: 'Prefer certain nodes',
    skills: ['pod-placement'],
    minutes: 6,
    shape: [form === 'equals' ? 'in' : form, labelsNode && 'label'],
  }),
  build(spec) {
    const { rule, weight, form, target } = spec;
    const { environment, label, labelStep, constraints, checks } = describeStart(spec);
    const edit = (pod: object): string => script(label, patchApp(spec, pod));
    const preference = preferNodes(rule.terms, weight);
    const note =
      'Each item of `preferredDuringSchedulingIgnoredDuringExecution` has a `weight` and a `preference` with `matchExpressions`.';
    return {
      ...environment,
      docs: [placementDocs('Node affinity weight')],
      task: {
        steps: [
          gradedBy(labelStep, 'label'),
          `Configure the ${describeApp(spec)} to prefer nodes that ${rule.text}. Use the weight ${code(weight)}. Its Pods must still be scheduled if no such node is available.`,
          gradedBy('Ensure that its Pod is updated, and runs on a preferred node.', 'rollout'),
        ],
        passage: 'node-affinity#overview',
        constraints,
      },
      hints: [
        gradedBy(
          'A `nodeSelector` is always a requirement. See `kubectl explain pod.spec.affinity.nodeAffinity`.',
          'rule',
        ),
        gradedBy(note, 'rule'),
        gradedBy(form !== 'equals' && rule.note, 'rule'),
      ],
      checks: [
        ...createPreferenceChecks(spec),
        { ...createPlacedCheck(spec), needs: ['*'] },
        forbidOtherScheduling(spec, 'a preferred node affinity'),
        ...checks,
      ],
      solution: solveNodeRule(
        spec,
        stepComment(
          'Add a preferred node affinity to the Pod template',
          form !== 'equals' && rule.note,
          placementDocs('Node affinity weight'),
        ),
        preferNodes(rule.terms, weight),
      ),
      wrong: [
        taskScript(
          'required',
          'You required the labels, so the Pods stay Pending without such a node.',
          edit(requireNodes(rule.terms)),
        ),
        taskScript(
          'hostname',
          'You preferred the node by its hostname, which ignores the labels.',
          edit(preferNodes([[isIn('kubernetes.io/hostname', target)]], weight)),
        ),
        form !== 'exists' &&
          taskScript(
            'any-value',
            'You preferred every node that has the label, with any value.',
            edit(preferNodes([rule.terms.flat().map(({ key }) => ({ key, operator: 'Exists' }))], weight)),
          ),
        spareScript('label', patchApp(spec, preference)),
        fewerReplicasScript(spec, edit(preference)),
        proofScript(
          'toleration',
          'other-rules',
          edit({ ...preference, tolerations: [{ key: 'spare', operator: 'Exists' }] }),
        ),
      ],
      breaks: { '*': ['rule'] },
      explanation: [
        'The weight is added to the score of each matching node. The other nodes remain eligible, and one of them can still get the highest score.',
      ],
    };
  },
});
