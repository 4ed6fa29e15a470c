// The goal about tainted nodes: reserve one, or run Pods on one.

import type { Toleration } from '#kubernetes/apis/types.ts';
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { limitChanges, type TaskCheck } from '../checks.ts';
import { createRolloutCheck, deploymentTarget, describeApp, expectOfPods, livePods, patchApp } from '../deployment.ts';
import { kubernetesDocs, seeExplain } from '../docs.ts';
import { defineGoal } from '../family.ts';
import { teamNames } from '../names.ts';
import { script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph } from '../text.ts';
import { expectNoOtherNodes, isIn } from './labelRules.ts';
import {
  controlPlaneRole,
  createAvailableCheck,
  drawNodeLabel,
  drawPlacement,
  ensureAvailable,
  fewerReplicasScript,
  labelNode,
  type PlacementSpec,
  pairOf,
  podTemplate,
  protectNodes,
  startOnOtherNode,
  verifyPlacement,
} from './placement.ts';

export interface Taint {
  key: string;
  value?: string;
  effect: 'NoSchedule' | 'NoExecute';
}

const formatTaint = ({ key, value, effect }: Taint): string => `${key}${value ? `=${value}` : ''}:${effect}`;
export const taintNode = (node: string, ...taints: Taint[]): string =>
  `kubectl taint node ${node} ${taints.map(formatTaint).join(' ')}`;
export const tolerate = ({ key, value, effect }: Taint): Toleration =>
  value ? { key, operator: 'Equal', value, effect } : { key, operator: 'Exists', effect };
export const flipEffect = (taint: Taint): Taint => ({
  ...taint,
  effect: taint.effect === 'NoSchedule' ? 'NoExecute' : 'NoSchedule',
});

export const taintDocs = kubernetesDocs(
  'Taints and Tolerations',
  'concepts/scheduling-eviction/taint-and-toleration',
  'taints',
  'Concepts',
);

interface TaintSpec extends PlacementSpec {
  /** The user adds the taint, finds it on a worker node, or finds it on the control plane node. */
  mode: 'reserve' | 'existing' | 'control-plane';
  label: { key: string; value: string };
  taints: [Taint, ...Taint[]];
}

export const createConfinementCheck = (
  spec: PlacementSpec,
  { key, value }: TaintSpec['label'],
  ...conditions: CheckCondition[]
): TaskCheck => ({
  ...createRolloutCheck(spec, {
    id: 'rule',
    title: 'The Pods run, and only the right nodes are eligible',
    why: 'A node selector or a required node affinity keeps Pods off the other nodes. A toleration does not.',
    weight: 45,
  }),
  needs: ['taint'],
  conditions: [
    expectNoOtherNodes([[value === '' ? { key, operator: 'Exists' } : isIn(key, value)]]),

    {
      that: `${livePods}.map(p, nodeName(p)).distinct() == ["${spec.target}"]`,
      expect: `all Pods on ${spec.target}`,
      found: `${livePods}.map(p, p.spec.?nodeName.orValue("not scheduled")).distinct()`,
    },
    ...conditions,
  ],
});

export const forbidNodeName = ({ app, namespace }: PlacementSpec): TaskCheck =>
  limitChanges(
    deploymentTarget(app, namespace),
    'scheduled',
    'The scheduler places the Pods',
    'A Pod with a nodeName cannot move to another node.',
    { that: `!has(${podTemplate}.nodeName)`, expect: 'a Pod template without nodeName' },
  );

function createTaintChecks(spec: TaintSpec): TaskCheck[] {
  const { target, mode, label } = spec;
  const [taint] = spec.taints;
  const taints = 'describeTaints(object)';
  const stays = expectOfPods(
    '!tolerations(p).exists(t, has(t.tolerationSeconds) && !t.key.startsWith("node.kubernetes.io/"))',
    'Pods that can stay on the node',
    '"a toleration with tolerationSeconds"',
  );
  const hasKeys = limitChanges(
    deploymentTarget(spec.app, spec.namespace),
    'toleration-keys',
    'No toleration matches every taint',
    'A toleration without a key also keeps Pods on nodes that have failed.',
    { that: 'tolerations(object).all(t, t.key != "")', expect: 'tolerations that name a key' },
  );
  const taintCheck: TaskCheck = {
    id: 'taint',
    kind: 'object',
    title: `Node ${target} has the right taint`,
    why: 'NoSchedule only keeps new Pods away, whereas NoExecute also evicts running Pods.',
    weight: 25,
    resource: 'nodes',
    name: target,
    conditions: [
      {
        that: `${taints} == ["${formatTaint(taint)}"]`,
        expect: `one taint ${taint.key}=${taint.value} with the effect that the task describes`,
      },
    ],
  };
  return [
    ...(mode === 'reserve' ? [taintCheck] : []),
    createConfinementCheck(spec, label, stays),
    createAvailableCheck(spec),
    forbidNodeName(spec),
    hasKeys,
    protectNodes(spec, [mode === 'reserve' && 'spec.taints']),
  ];
}

function describeTaintTask(spec: TaintSpec) {
  const { target, mode, label } = spec;
  const [taint] = spec.taints;
  const effect =
    taint.effect === 'NoExecute'
      ? 'must be evicted from the node, and must not be scheduled there'
      : 'must not be scheduled there, but running Pods must not be evicted';
  const nodes =
    mode === 'control-plane'
      ? 'control plane nodes. Select the nodes by their role label'
      : `nodes with the label ${code(pairOf(label))}`;
  return {
    context: [
      mode !== 'control-plane' &&
        `Node ${code(target)} has the label ${code(pairOf(label))}${mode === 'existing' ? ' and is tainted' : ''}.`,
    ],
    steps: [
      mode === 'reserve' &&
        gradedBy(
          `Taint ${code(target)} with the key ${code(taint.key)} and the value ${code(taint.value ?? '')}. Pods that do not tolerate the taint ${effect}.`,
          'taint',
        ),
      `Configure the ${describeApp(spec)} so that its Pods run only on ${nodes}.`,
      gradedBy(ensureAvailable(spec), 'rollout'),
    ],
    passage: 'taints#overview' as const,
    constraints: [
      `Do not ${mode === 'reserve' ? 'make other changes to' : 'modify'} the nodes.`,
      'Do not bypass the scheduler, or add a toleration that matches every taint key.',
    ],
  };
}

const showNode = (node: string, key: string, taints: readonly Taint[]): string =>
  withOutput(`kubectl describe node ${node}`, `^(?:Labels:)? +${key}=`, taints.map(formatTaint).join('|'));

function solveTaint(spec: TaintSpec, pod: object): string {
  const { target, mode, label, taints } = spec;
  const effect =
    taints[0].effect === 'NoExecute'
      ? '`NoExecute` also evicts the running Pods that do not tolerate it, in all namespaces.'
      : '`NoSchedule` keeps new Pods away, and leaves running Pods alone.';
  return script(
    mode === 'reserve'
      ? script(stepComment('Taint the node', effect), taintNode(target, ...taints))
      : script(
          stepComment('Read the label and the taints of the node', 'The Pods must tolerate every taint.'),
          showNode(target, label.key, taints),
        ),
    stepComment(
      `Add ${taints.length > 1 ? 'the tolerations' : 'a toleration'} and a node selector`,
      paragraph(
        'A toleration only allows the node. The selector keeps the Pods off the other nodes.',
        mode === 'control-plane' && 'The role label has an empty value.',
        seeExplain('pod.spec.nodeSelector'),
      ),
      taintDocs,
    ),
    patchApp(spec, pod),
    verifyPlacement(spec, `Verify that the Pods run on ${target}`),
    mode === 'reserve' && withOutput(`kubectl describe node ${target}`, '^Taints:'),
  );
}

export const taintGoal = defineGoal<TaintSpec>({
  id: 'taint',
  draw(draw, level) {
    const placement = drawPlacement(draw);
    const mode = draw.pick(level === 1 ? ['existing'] : ['reserve', 'reserve', 'existing', 'control-plane']);
    if (mode === 'control-plane')
      return {
        ...placement,
        target: 'controlplane',
        mode,
        label: { key: controlPlaneRole, value: '' },
        taints: [{ key: controlPlaneRole, effect: 'NoSchedule' }],
      };
    const taint: Taint = {
      key: draw.pick(['dedicated', 'reserved', 'tenant']),
      value: draw.name(teamNames),
      effect: draw.pick(['NoSchedule', 'NoExecute']),
    };
    const more: Taint[] =
      mode === 'existing' && level > 1 ? [flipEffect({ key: 'experimental', effect: taint.effect })] : [];
    return { ...placement, mode, label: drawNodeLabel(draw), taints: [taint, ...more] };
  },
  outline: ({ mode, taints }) => ({
    title: {
      reserve: 'Reserve a node',
      existing: 'Run Pods on a tainted node',
      'control-plane': 'Run Pods on the control plane node',
    }[mode],
    skills: ['taints', 'pod-placement'],
    minutes: (mode === 'reserve' ? 6 : 4) + taints.length,
    shape: [mode, mode === 'reserve' ? taints[0].effect : `${taints.length}-taints`],
  }),
  build(spec) {
    const { target, mode, label, taints } = spec;
    const addTaints = taintNode(target, ...taints);
    const nodeSelector = { [label.key]: label.value };
    const tolerations = taints.map(tolerate);
    const edit = (pod: object): string => script(mode === 'reserve' && addTaints, patchApp(spec, pod));
    return {
      ...startOnOtherNode(
        spec,
        [],
        mode !== 'control-plane' && labelNode(target, pairOf(label)),
        mode === 'existing' && addTaints,
      ),
      docs: [taintDocs],
      task: describeTaintTask(spec),
      hints: [
        gradedBy(
          mode === 'reserve'
            ? 'The syntax is `kubectl taint node NAME KEY=VALUE:EFFECT`. Only `NoExecute` evicts running Pods.'
            : `\`kubectl describe node ${target}\` shows the labels and all taints.`,
          'taint',
        ),
        gradedBy(
          `The Pod template needs a toleration for each taint, and a \`nodeSelector\`${mode === 'control-plane' ? ' with the empty value `""`' : ''}.`,
          'rule',
        ),
      ],
      checks: createTaintChecks(spec),
      solution: solveTaint(spec, { nodeSelector, tolerations }),
      also: [
        taskScript(
          'exists',
          'Tolerates the keys with any value and effect.',
          edit({ nodeSelector, tolerations: taints.map(({ key }) => ({ key, operator: 'Exists' })) }),
        ),
      ],
      wrong: [
        taskScript(
          'toleration-only',
          'You added only tolerations, so the Pods can also run on other nodes.',
          edit({ tolerations }),
        ),
        taskScript(
          'all-taints',
          'You tolerated every taint, including those of failed nodes.',
          edit({ nodeSelector, tolerations: [{ operator: 'Exists' }] }),
        ),
        taskScript(
          'no-taint',
          'You left the node without taints, so every Pod can run there.',
          mode !== 'reserve' && `kubectl taint node ${target} ${taints.map(({ key }) => `${key}-`).join(' ')}`,
          patchApp(spec, { nodeSelector }),
        ),
        fewerReplicasScript(spec, edit({ nodeSelector, tolerations })),
      ],
      breaks: {
        'toleration-only': ['rule'],
        'all-taints': ['constraints'],
        'no-taint': [mode === 'reserve' ? 'taint' : 'constraints'],
      },
      explanation: [
        'A taint repels Pods, and a toleration does not attract them. A dedicated node therefore needs both a taint and a label that its Pods select.',
        taints.some(({ effect }) => effect === 'NoExecute') &&
          '`NoExecute` also evicts DaemonSet Pods, such as those of Flannel. In production, add the toleration to the network plugin and other node agents before you taint the node.',
      ],
    };
  },
});
