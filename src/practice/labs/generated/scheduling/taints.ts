// The goals about tainted nodes: reserve one, run on one, or find out why Pods are not scheduled on one.
import type { PodSpec, Toleration } from '#kubernetes/apis/types.ts';
import { expectThat, type TaskCheck } from '../checks.ts';
import { awaitApp, createRolloutCheck, describeApp, expectOfPods, patchApp } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { namespaceManifest, toYaml } from '../manifests.ts';
import { teamNames } from '../names.ts';
import { script, taskScript } from '../scripts.ts';
import { code, codeList, paragraph } from '../text.ts';
import { expectNoOtherNodes, isIn } from './labelRules.ts';
import { requireNodes } from './nodeRules.ts';
import {
  createPlacedCheck,
  controlPlaneRole,
  podTemplate,
  drawNodeLabel,
  drawPlacement,
  ensureAvailable,
  labelNode,
  type NodeLabel,
  pairOf,
  type PlacementSpec,
  protectNodes,
  recreatedApp,
  startOnOtherNode,
  nodeSelectorDocs,
} from './placement.ts';

interface Taint {
  key: string;
  value?: string;
  effect: 'NoSchedule' | 'NoExecute';
}

const formatTaint = ({ key, value, effect }: Taint): string => `${key}${value ? `=${value}` : ''}:${effect}`;
const taintNode = (node: string, ...taints: Taint[]): string =>
  `kubectl taint node ${node} ${taints.map(formatTaint).join(' ')}`;
const tolerate = ({ key, value, effect }: Taint): Toleration =>
  value ? { key, operator: 'Equal', value, effect } : { key, operator: 'Exists', effect };
const flipEffect = (taint: Taint): Taint => ({
  ...taint,
  effect: taint.effect === 'NoSchedule' ? 'NoExecute' : 'NoSchedule',
});

const taintDocs = kubernetesDocs(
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

const createConfinementCheck = (spec: PlacementSpec, { key, value }: TaintSpec['label']): TaskCheck =>
  createRolloutCheck(
    spec,
    {
      id: 'rule',
      title: 'The Pods run, and only the right nodes are eligible',
      why: 'Only a node selector or a required node affinity keeps Pods off the other nodes. A toleration does not.',
      weight: 45,
    },
    expectNoOtherNodes([[value === '' ? { key, operator: 'Exists' } : isIn(key, value)]]),
    expectThat(`!has(${podTemplate}.nodeName)`, 'Pods that the scheduler places', 'the Pod template sets nodeName'),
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
  const hasKeys = expectOfPods(
    'tolerations(p).all(t, t.key != "")',
    'tolerations that name a key',
    '"a toleration without a key"',
  );
  const placed = createPlacedCheck(spec);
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
    createConfinementCheck(spec, label),
    { ...placed, conditions: [...placed.conditions, stays, hasKeys] },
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
        `Taint ${code(target)} with the key ${code(taint.key)} and the value ${code(taint.value ?? '')}. Pods that do not tolerate the taint ${effect}.`,
      `Configure the ${describeApp(spec)} so that its Pods run only on ${nodes}.`,
      ensureAvailable(spec),
    ],
    constraints: [
      `Do not ${mode === 'reserve' ? 'make other changes to' : 'modify'} the nodes.`,
      'Do not bypass the scheduler, or add a toleration that matches every taint key.',
    ],
  };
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
        mode === 'reserve'
          ? 'The syntax is `kubectl taint node NAME KEY=VALUE:EFFECT`. Only `NoExecute` evicts running Pods.'
          : `\`kubectl describe node ${target}\` shows the labels and all taints.`,
        `The Pod template needs a toleration for each taint, and a \`nodeSelector\`${mode === 'control-plane' ? ' with the empty value `""`' : ''}.`,
      ],
      checks: createTaintChecks(spec),
      solution: script(edit({ nodeSelector, tolerations }), awaitApp(spec)),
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
      ],
      explanation: [
        `The Pods must tolerate ${codeList(taints.map(formatTaint))}. A toleration does not attract Pods, so they also need a \`nodeSelector\` or a node affinity for ${code(label.key)}.`,
      ],
    };
  },
});

const pendingCauses = {
  selector: 'The `nodeSelector` has a value that no node has.',
  toleration: 'The toleration has a different effect than the taint, so it does not match.',
  request: 'The CPU request lacks the suffix `m`, so it asks for whole CPUs.',
  scheduler: '`schedulerName` names a scheduler that does not run, so the Pods have no scheduling events.',
};

interface PendingSpec extends PlacementSpec {
  label: NodeLabel;
  cpu: number;
  causes: (keyof typeof pendingCauses)[];
}

const reservation: Taint = { key: 'reserved', value: 'true', effect: 'NoSchedule' };

/** Returns the fields of the Pod template that the causes are about, with the faults that are listed. */
function templateWith({ app, label, cpu, causes }: PendingSpec, faults: PendingSpec['causes']) {
  const pod: Partial<PodSpec> = {
    nodeSelector: { [label.key]: faults.includes('selector') ? label.value.toUpperCase() : label.value },
    ...(causes.includes('toleration') && {
      tolerations: [tolerate(faults.includes('toleration') ? flipEffect(reservation) : reservation)],
    }),
    ...(causes.includes('scheduler') && {
      schedulerName: faults.includes('scheduler') ? 'batch-scheduler' : 'default-scheduler',
    }),
  };
  return {
    pod,
    container: { name: app, resources: { requests: { cpu: `${cpu}${faults.includes('request') ? '' : 'm'}` } } },
  };
}

function describePendingTask(spec: PendingSpec): TaskContent['task'] {
  const { label, cpu } = spec;
  return {
    context: [
      `The Pods of the ${describeApp(spec)} are Pending.`,
      `They must run only on nodes with the label ${code(pairOf(label))}, and each must request ${code(`${cpu}m`)} CPU.`,
    ],
    steps: [`Fix the Deployment. ${ensureAvailable(spec)}`],
    constraints: ['Do not modify the nodes.', 'Do not bypass the scheduler.'],
  };
}

export const pendingGoal = defineGoal<PendingSpec>({
  id: 'pending',
  draw: (draw, level) => ({
    ...drawPlacement(draw),
    label: drawNodeLabel(draw),
    cpu: draw.pick([50, 100, 150]),
    causes: draw.sample(['selector', 'toleration', 'request', 'scheduler'], level),
  }),
  outline: ({ causes }) => ({
    title: 'The Pods of a Deployment stay Pending',
    skills: ['pod-placement', causes.includes('toleration') && 'taints', causes.includes('request') && 'resources'],
    minutes: 2 + causes.length * 2,
    shape: causes,
  }),
  build(spec) {
    const { namespace, target, other, label, cpu, causes } = spec;
    const [broken, fixed] = [templateWith(spec, causes), templateWith(spec, [])];
    const edit = ({ pod, container }: typeof fixed, more = {}): string =>
      patchApp(spec, { ...pod, containers: [container], ...more });
    const reserved = 'podRequest(p, "cpu")';
    const requests = expectOfPods(`${reserved} == quantity("${cpu}m")`, `a CPU request of ${cpu}m`, reserved);
    const requestCheck = createRolloutCheck(
      spec,
      {
        id: 'request',
        title: `The Pods run with a CPU request of ${cpu}m`,
        why: 'The scheduler reserves only what a Pod requests.',
        weight: 15,
      },
      requests,
    );
    const reasons = paragraph(...causes.map((cause) => pendingCauses[cause]));
    return {
      namespace,
      docs: [nodeSelectorDocs, taintDocs],
      setup: [namespaceManifest(namespace)],
      files: { 'app.yaml': toYaml(recreatedApp(spec, broken.pod, broken.container)) },
      prepare: [
        labelNode(target, pairOf(label)),
        labelNode(other, `${label.key}=${label.third}`),
        causes.includes('toleration') && taintNode(target, reservation),
        'kubectl apply -f app.yaml',
      ],
      task: describePendingTask(spec),
      hints: [
        'Read the events in `kubectl describe pod`. They show only the first reason for each node, so read them again after each change.',
        reasons,
      ],
      checks: [createPlacedCheck(spec), createConfinementCheck(spec, label), requestCheck, protectNodes(spec)],
      solution: script(edit(fixed), awaitApp(spec)),
      wrong: [
        taskScript(
          'no-selector',
          'You removed the `nodeSelector`, so the Pods can run on any node.',
          edit(fixed, { nodeSelector: null }),
        ),
        taskScript('node-name', 'You set `nodeName`, which bypasses the scheduler.', edit(fixed, { nodeName: target })),
        taskScript(
          'any-value',
          'You accepted the label with any value.',
          edit(fixed, { nodeSelector: null, ...requireNodes([[{ key: label.key, operator: 'Exists' }]]) }),
        ),
        causes.length > 1 &&
          taskScript('one-cause', 'You fixed only some of the causes.', edit(templateWith(spec, causes.slice(-1)))),
      ],
      explanation: [reasons],
    };
  },
});
