// The goal that finds out why the Pods of a Deployment are not scheduled.

import type { PodSpec } from '#kubernetes/apis/types.ts';
import type { PassageId } from '../../labs/pages/references.ts';
import { appArguments, createRolloutCheck, describeApp, expectOfPods, patchApp } from '../deployment.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { namespaceManifest, toYaml } from '../manifests.ts';
import { script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { code, paragraph } from '../text.ts';
import { requireNodes } from './nodeRules.ts';
import {
  createPlacedCheck,
  drawNodeLabel,
  drawPlacement,
  ensureAvailable,
  labelNode,
  type NodeLabel,
  nodeSelectorDocs,
  type PlacementSpec,
  pairOf,
  protectNodes,
  recreatedApp,
  verifyPlacement,
} from './placement.ts';
import {
  createConfinementCheck,
  flipEffect,
  forbidNodeName,
  type Taint,
  taintDocs,
  taintNode,
  tolerate,
} from './taints.ts';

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

const causePassages: Record<keyof typeof pendingCauses, PassageId> = {
  selector: 'node-affinity#overview',
  toleration: 'taints#overview',
  request: 'resources#overview',
  scheduler: 'pods#if-a-pod-stays-pending',
};

/** Only the passage of the symptom covers several causes. */
const selectCausePassage = ({ causes: [cause, other] }: PendingSpec): PassageId =>
  cause && !other ? causePassages[cause] : 'pods#if-a-pod-stays-pending';

function describePendingTask(spec: PendingSpec): TaskContent['task'] {
  const { label, cpu } = spec;
  return {
    context: [
      `The Pods of the ${describeApp(spec)} are Pending.`,
      `They must run only on nodes with the label ${code(pairOf(label))}, and each must request ${code(`${cpu}m`)} CPU.`,
    ],
    steps: [`Fix the Deployment. ${ensureAvailable(spec)}`],
    passage: selectCausePassage(spec),
    constraints: ['Do not modify the nodes.', 'Do not bypass the scheduler.'],
  };
}

/** The events name only the first obstacle on each node, so the template is compared with the node. */
function investigatePending(spec: PendingSpec): string {
  const { namespace, target, label, causes } = spec;
  const hasTaint = causes.includes('toleration');
  const isIgnored = causes.includes('scheduler');
  return script(
    stepComment(
      'Read the events',
      isIgnored
        ? 'There is no FailedScheduling event, so no scheduler has even tried to place the Pods.'
        : 'The scheduler reports only the first obstacle on each node.',
    ),
    isIgnored
      ? withOutput(`kubectl get events -n ${namespace}`, tableColumns('REASON', 'OBJECT'))
      : withOutput(
          `kubectl events -n ${namespace} | grep FailedScheduling | tail -1`,
          '^.*?(0/\\d nodes are available: .*?\\.) ',
        ),
    stepComment(
      'Compare the Pod template with the node that has the label',
      paragraph(...causes.map((cause) => pendingCauses[cause])),
    ),
    withOutput(`kubectl get nodes -L ${label.key}`, tableColumns(label.key.toUpperCase())),
    hasTaint && withOutput(`kubectl describe node ${target}`, '^Taints:'),
    withOutput(
      `kubectl get ${appArguments(spec)} -o yaml`,
      `^ +(?:requests|cpu|nodeSelector|${label.key}|schedulerName):`,
      hasTaint && '^[ -]+(?:tolerations|effect|key|value):',
    ),
  );
}

const preparePending = ({ target, other, label, causes }: PendingSpec): TaskContent['prepare'] => [
  labelNode(target, pairOf(label)),
  labelNode(other, `${label.key}=${label.third}`),
  causes.includes('toleration') && taintNode(target, reservation),
  'kubectl apply -f app.yaml',
];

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
    shape: [],
    causes,
  }),
  build(spec) {
    const { namespace, target, label, cpu, causes } = spec;
    const broken = templateWith(spec, causes);
    const fixed = templateWith(spec, []);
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
      prepare: preparePending(spec),
      hidesFault: true,
      symptoms: [{ passage: 'pods#if-a-pod-stays-pending', tutorial: 'scheduling' }],
      task: describePendingTask(spec),
      hints: [
        'Read the events in `kubectl describe pod`. They show only the first reason for each node, so read them again after each change.',
        reasons,
      ],
      checks: [
        createPlacedCheck(spec),
        createConfinementCheck(spec, label),
        requestCheck,
        forbidNodeName(spec),
        protectNodes(spec),
      ],
      breaks: { 'node-name': ['constraints'] },
      solution: script(
        investigatePending(spec),
        stepComment('Fix the Pod template'),
        edit(fixed),
        verifyPlacement(spec, `Verify that the Pods run on ${target}, without a nodeName in the template`),
        `kubectl get ${appArguments(spec)} -o yaml | grep -c ' nodeName:' || true`,
      ),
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
      explanation: [
        'A Pod is scheduled only if one node meets all of its requirements. One cause can hide another, so check the whole Pod template against the node.',
      ],
    };
  },
});
