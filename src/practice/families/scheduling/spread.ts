// The goal that spreads the Pods of a Deployment with a topology spread constraint.

import type { TopologySpreadConstraint } from '#kubernetes/apis/types.ts';
import { asSlight, expectThat, limitChanges, type TaskCheck } from '../checks.ts';
import { createRolloutCheck, deploymentTarget, describeApp, expectOfPods, patchApp } from '../deployment.ts';
import { kubernetesDocs, seeExplain } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph } from '../text.ts';
import {
  createAvailableCheck,
  drawPlacement,
  ensureAvailable,
  fewerReplicasScript,
  labelNode,
  type PlacementSpec,
  podTemplate,
  protectNodes,
  schedulingRules,
  startOnOtherNode,
  verifyPlacement,
} from './placement.ts';
import { distinctNodes, hostname } from './podRules.ts';

interface SpreadSpec extends PlacementSpec {
  topologyKey: string;
  maxSkew: number;
  isStrict: boolean;
}

/** The tainted control plane node counts as a domain without Pods, unless the constraint honors taints. */
const needsTaintPolicy = ({ topologyKey, isStrict }: SpreadSpec): boolean => topologyKey === hostname && isStrict;

const constraintOf = (spec: SpreadSpec): TopologySpreadConstraint => ({
  maxSkew: spec.maxSkew,
  topologyKey: spec.topologyKey,
  whenUnsatisfiable: spec.isStrict ? 'DoNotSchedule' : 'ScheduleAnyway',
  labelSelector: { matchLabels: { app: spec.app } },
  ...(needsTaintPolicy(spec) && { nodeTaintsPolicy: 'Honor' }),
});

function createSpreadChecks(spec: SpreadSpec): TaskCheck[] {
  const { app, namespace, topologyKey, maxSkew, isStrict, target, other } = spec;
  const all = schedulingRules['a topology spread constraint'];
  const own = `${all}.filter(c, c.topologyKey == "${topologyKey}")`;
  const selects = `has(c.labelSelector) && selects(c.labelSelector, object.spec.template.metadata.labels) && ("app" in c.?matchLabelKeys.orValue([]) || !selects(c.labelSelector, {"app": "another"}))`;
  return [
    {
      id: 'constraint',
      kind: 'object',
      title: 'The Pod template has the right spread constraint',
      why: 'A constraint counts only the Pods that its labelSelector matches, in the domains of its topologyKey.',
      weight: 50,
      resource: 'deployments.apps',
      namespace,
      name: app,
      conditions: [
        {
          that: `size(${own}) > 0`,
          expect: `a constraint for ${topologyKey}`,
          found: `${all}.map(c, c.topologyKey)`,
        },
        {
          that: `${own}.all(c, c.maxSkew == ${maxSkew})`,
          expect: `a maximum difference of ${maxSkew}`,
          found: `${own}.map(c, c.maxSkew)`,
        },
        {
          that: `${own}.all(c, c.whenUnsatisfiable == "${constraintOf(spec).whenUnsatisfiable}")`,
          expect: `a constraint that ${isStrict ? 'is enforced' : 'never blocks a Pod'}`,
          found: `${own}.map(c, c.whenUnsatisfiable)`,
        },
        expectThat(
          `${own}.all(c, ${selects})`,
          `a selector for the Pods labeled app=${app}`,
          'a missing or different labelSelector',
        ),
      ],
    },
    {
      ...createRolloutCheck(spec, {
        id: 'spread',
        title: 'The Pods run on both worker nodes',
        why: 'A domain with only tainted nodes still counts as empty, and can keep further Pods Pending.',
        weight: 20,
      }),
      conditions: [
        { that: `size(${distinctNodes}.distinct()) >= 2`, expect: 'Pods on both worker nodes', found: distinctNodes },
      ],
    },
    createAvailableCheck(
      spec,
      expectOfPods(
        `nodeName(p) in ["${target}", "${other}"]`,
        'Pods on worker nodes only',
        'p.spec.?nodeName.orValue("not scheduled")',
      ),
    ),
    asSlight(
      limitChanges(
        deploymentTarget(app, namespace),
        'one-constraint',
        'There is no second spread constraint',
        'A Pod must satisfy all of its constraints at once.',
        { that: `size(${podTemplate}.?topologySpreadConstraints.orValue([])) <= 1`, expect: 'at most one constraint' },
      ),
    ),
    protectNodes(spec),
  ];
}

function describeSpreadTask(spec: SpreadSpec): TaskContent['task'] {
  const { topologyKey, maxSkew, isStrict } = spec;
  const isZonal = topologyKey !== hostname;
  return {
    context: [
      `All Pods of the ${describeApp(spec)} run on one node.`,
      isZonal && `The worker nodes have the label ${code(topologyKey)}.`,
    ],
    steps: [
      paragraph(
        `Add a topology spread constraint that spreads these Pods across ${isZonal ? 'zones' : 'worker nodes'}, with a maximum difference of ${maxSkew} between their Pod counts.`,
        `If the constraint cannot be satisfied, a new Pod must ${isStrict ? 'stay Pending' : 'be scheduled anyway'}.`,
      ),
      gradedBy(`${ensureAvailable(spec).slice(0, -1)} on the worker nodes.`, 'rollout'),
    ],
    passage: 'topology-spread#overview',
    constraints: ['Do not add a second constraint, and do not modify the nodes.'],
  };
}

const spreadDocs = kubernetesDocs(
  'Pod Topology Spread Constraints',
  'concepts/scheduling-eviction/topology-spread-constraints',
  'topology spread',
  'Topology spread constraint examples',
);

export const spreadGoal = defineGoal<SpreadSpec>({
  id: 'spread',
  levels: [2, 3],
  draw(draw, level) {
    const topologyKey = draw.pick(
      level === 3 ? [hostname] : [hostname, 'topology.kubernetes.io/zone', 'topology.kubernetes.io/zone'],
    );
    const isStrict = level === 3 || (topologyKey !== hostname && draw.chance(0.7));
    return { ...drawPlacement(draw, draw.int(5, 6)), topologyKey, isStrict, maxSkew: draw.int(1, 2) };
  },
  outline: (spec) => ({
    title: 'Spread the replicas of a Deployment',
    skills: ['pod-placement'],
    minutes: needsTaintPolicy(spec) ? 9 : 6,
    shape: [
      spec.topologyKey !== hostname && 'zones',
      spec.isStrict && 'strict',
      needsTaintPolicy(spec) && 'taint-policy',
    ],
  }),
  build(spec) {
    const { topologyKey, isStrict, target, other } = spec;
    const isZonal = topologyKey !== hostname;
    const edit = (change: object = {}): string =>
      patchApp(spec, { topologySpreadConstraints: [{ ...constraintOf(spec), ...change }] });
    const notes = paragraph(
      `\`maxSkew\` is the allowed difference, and \`whenUnsatisfiable: ${constraintOf(spec).whenUnsatisfiable}\` makes it a ${isStrict ? 'requirement' : 'preference'}.`,
      'Without a `labelSelector`, no Pods are counted.',
      needsTaintPolicy(spec) &&
        'The tainted control plane node counts as a node with 0 Pods, unless you set `nodeTaintsPolicy: Honor`.',
    );
    return {
      ...startOnOtherNode(
        spec,
        [],
        isZonal && labelNode(target, `${topologyKey}=zone-a`),
        isZonal && labelNode(other, `${topologyKey}=zone-b`),
      ),
      docs: [spreadDocs],
      task: describeSpreadTask(spec),
      hints: [
        gradedBy(
          `See \`kubectl explain pod.spec.topologySpreadConstraints\`. The topology key is ${code(topologyKey)}.`,
          'constraint',
        ),
        notes,
      ],
      checks: createSpreadChecks(spec),
      solution: script(
        stepComment(
          'Add the constraint to the Pod template',
          paragraph(notes, seeExplain('pod.spec.topologySpreadConstraints')),
          spreadDocs,
        ),
        edit(),
        verifyPlacement(spec, 'Verify that the Pods are spread'),
        isZonal && withOutput(`kubectl get nodes -L ${topologyKey}`, tableColumns('ZONE')),
      ),
      wrong: [
        taskScript(
          'no-selector',
          'The constraint has no `labelSelector`, so it counts no Pods.',
          edit({ labelSelector: undefined }),
        ),
        taskScript(
          'action',
          `You made the constraint a ${isStrict ? 'preference' : 'requirement'}.`,
          edit({ whenUnsatisfiable: isStrict ? 'ScheduleAnyway' : 'DoNotSchedule' }),
        ),
        needsTaintPolicy(spec) &&
          taskScript(
            'tainted-node',
            'The constraint counts the control plane node, so some Pods stay Pending.',
            edit({ nodeTaintsPolicy: undefined }),
          ),
        fewerReplicasScript(spec, edit()),
      ],
      breaks: { 'tainted-node': ['rollout'] },
      explanation: [
        'Each value of the `topologyKey` is a domain. The scheduler compares the numbers of matching Pods in the domains when it places a Pod, and never moves running Pods.',
        'The old Pods also count during a rollout, so the final difference can exceed `maxSkew`. `matchLabelKeys: [pod-template-hash]` counts each revision separately.',
      ],
    };
  },
});
