// The goal `drain`: empty a node for maintenance, despite what blocks a plain `kubectl drain`.
import { limitedPoints } from '../../labs/score.ts';
import { expectThat, protectObjects, type TaskCheck } from '../checks.ts';
import { deploymentTarget, showRollout } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import {
  deploymentManifest,
  idleContainer,
  type Manifest,
  namespaceManifest,
  podManifest,
  toYaml,
} from '../manifests.ts';
import { clientNames, namespaceNames, serverNames } from '../names.ts';
import { requireToPass } from '../points.ts';
import { script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, paragraph, presentItems, taughtIn } from '../text.ts';

const obstacles = ['bare-pod', 'local-data', 'cordoned', 'budget'] as const;

interface DrainSpec {
  node: string;
  otherNode: string;
  namespace: string;
  app: string;
  barePod: string;
  replicas: number;
  obstacles: (typeof obstacles)[number][];
}

const flagNotes = {
  'bare-pod': 'A Pod without a controller is not recreated, so the drain needs `--force`.',
  'local-data': 'Evicting a Pod deletes its `emptyDir` volumes, which needs `--delete-emptydir-data`.',
};

function listDrainObjects({
  node,
  namespace,
  app,
  barePod,
  replicas,
  obstacles: own,
}: DrainSpec): (Manifest | false)[] {
  const pod = { containers: [idleContainer(app)], terminationGracePeriodSeconds: 2 };
  return [
    namespaceManifest(namespace),
    deploymentManifest(
      app,
      namespace,
      { ...pod, ...(own.includes('local-data') && { volumes: [{ name: 'scratch', emptyDir: {} }] }) },
      replicas,
    ),
    own.includes('bare-pod') && podManifest(barePod, namespace, { ...pod, nodeName: node }),
    own.includes('budget') && {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: app, namespace },
      spec: { minAvailable: replicas, selector: { matchLabels: { app } } },
    },
  ];
}

const createBudgetCheck = (name: string, namespace: string): TaskCheck => ({
  id: 'budget',
  kind: 'unchanged',
  title: 'The PodDisruptionBudget was never modified',
  why: 'A budget that is relaxed for the drain does not protect the application.',
  weight: 5,
  resource: 'poddisruptionbudgets.policy',
  namespace,
  name,
  fields: ['metadata.generation'],
});

function listDrainChecks({ node, namespace, app, replicas, obstacles: own }: DrainSpec): (TaskCheck | false)[] {
  const remaining = `pods.filter(p, nodeName(p) == "${node}" && !ownedBy(p, "DaemonSet")).map(p, p.metadata.name)`;
  const ready = 'replicas(object).ready';
  const deployment = deploymentTarget(app, namespace);
  const hasBudget = own.includes('budget');
  return [
    {
      id: 'drained',
      kind: 'converge',
      title: 'The node is cordoned and empty',
      why: 'Cordoning only stops new Pods from being scheduled. Draining also evicts the running ones.',
      weight: 50,
      resource: 'nodes',
      name: node,
      with: { pods: { resource: 'pods' } },
      within: 45,
      conditions: [
        expectThat('isCordoned(object)', 'an unschedulable node', 'the node is schedulable'),
        { that: `${remaining} == []`, expect: 'only DaemonSet Pods on the node' },
      ],
    },
    {
      ...deployment,
      id: 'moved',
      kind: 'converge',
      title: 'The application has enough ready replicas',
      kept: true,
      why: 'Evicted Pods stay Pending if no other node accepts them.',
      weight: 30,

      within: 45,
      conditions: [{ that: `${ready} >= ${replicas}`, expect: `at least ${replicas} ready replicas`, found: ready }],
    },
    hasBudget && {
      ...deployment,
      id: 'available',
      kind: 'history',
      title: 'The PodDisruptionBudget was respected at all times',
      why: 'Deleting Pods directly bypasses the PodDisruptionBudget.',
      weight: 20,
      maxPoints: limitedPoints,
      always: [{ that: `${ready} >= ${replicas}`, expect: `at least ${replicas} ready replicas`, found: ready }],
    },
    hasBudget && createBudgetCheck(app, namespace),
    protectObjects(
      `The Pod template${hasBudget ? ' and the PodDisruptionBudget are' : ' is'} unchanged`,
      'Node maintenance must not change how an application is configured.',
      10,
      { ...deployment, fields: ['spec.template'], allowRecreate: true },
      { resource: 'poddisruptionbudgets.policy', namespace },
    ),
  ];
}

function solveDrain(
  { node, otherNode, namespace, app, replicas, obstacles: own }: DrainSpec,
  drain: string,
): Pick<Subtask, 'inspect' | 'run' | 'verify'> {
  const hasBudget = own.includes('budget');
  const isCordoned = own.includes('cordoned');
  const overview = script(
    withOutput('kubectl get nodes', tableColumns('STATUS')),
    withOutput(`kubectl get pods -n ${namespace} -o wide`, tableColumns('STATUS', 'NODE')),
  );
  const rollout = showRollout({ app, namespace, replicas });
  return {
    inspect: script(
      stepComment('See where the Pods run, and where they can go'),
      overview,
      hasBudget && withOutput(`kubectl get pdb -n ${namespace}`, tableColumns('MIN AVAILABLE', 'ALLOWED DISRUPTIONS')),
    ),
    run: script(
      isCordoned &&
        script(
          stepComment(`Uncordon ${otherNode}`, 'Otherwise, the evicted Pods have no node to run on.'),
          `kubectl uncordon ${otherNode}`,
        ),
      hasBudget &&
        script(
          stepComment(
            'Add a replica on another node',
            `The PodDisruptionBudget allows no eviction while only its minimum of ${replicas} replicas runs. Cordon the node first, so that the new Pod starts elsewhere.`,
          ),
          `kubectl cordon ${node}`,
          `kubectl scale deployment ${app} -n ${namespace} --replicas=${replicas + 1}`,
          rollout,
        ),
      stepComment(
        'Drain the node',
        paragraph(
          'DaemonSet Pods would be recreated at once, so `--ignore-daemonsets` leaves them.',
          flagNotes['local-data'],
          own.includes('bare-pod') && flagNotes['bare-pod'],
        ),
      ),
      withOutput(drain, ' drained$'),
    ),
    verify: script(rollout, overview),
  };
}

function drainNode(spec: DrainSpec): Subtask {
  const { node, otherNode, namespace, app } = spec;
  const has = (obstacle: DrainSpec['obstacles'][number]): boolean => spec.obstacles.includes(obstacle);
  const drain = paragraph(
    `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`,
    has('bare-pod') && '--force',
    (has('bare-pod') || has('budget')) && '2>&1',
  );
  const uncordon = has('cordoned') && `kubectl uncordon ${otherNode}`;

  return {
    id: 'drain',
    breaks: { '*': ['moved'], cordon: ['drained'] },
    steps: [
      gradedBy(`Drain ${code(node)}, so that it is unschedulable and runs only DaemonSet Pods.`, 'drained'),
      taughtIn(
        has('budget') ? 'node-maintenance#poddisruptionbudgets' : 'node-maintenance#overview',
        gradedBy(
          `Ensure that the Deployment ${code(app)} in namespace ${code(namespace)} has at least ${spec.replicas} ready replicas ${has('budget') ? 'at all times' : 'afterward'}.`,
          'moved',
          'available',
        ),
      ),
    ],
    passage: 'node-maintenance#overview',
    checks: listDrainChecks(spec),
    ...solveDrain(spec, drain),
    wrong: [
      taskScript(
        'cordon',
        'You only cordoned the node, which does not evict its Pods.',
        uncordon,
        `kubectl cordon ${node}`,
      ),
      taskScript(
        'scaled-down',
        'You emptied the node by scaling the Deployment to 0 instead of draining it.',
        `kubectl scale deployment ${app} -n ${namespace} --replicas=0`,
        `${drain} --disable-eviction`,
      ),
      has('cordoned') && !has('budget') && taskScript('no-room', 'You left the other worker node cordoned.', drain),
      has('budget') &&
        taskScript(
          'bypass',
          'You bypassed the PodDisruptionBudget instead of letting the eviction respect it.',
          uncordon,
          `${drain} --disable-eviction`,
        ),
    ],
    hint: has('budget')
      ? '`kubectl get pdb` shows how many disruptions are allowed. You may scale the Deployment.'
      : 'After the drain, check where the Pods run with `kubectl get pods -o wide`.',
    explanation:
      '`kubectl drain` cordons the node and evicts its Pods, and their controllers create replacements elsewhere. Unlike a deletion, an eviction respects PodDisruptionBudgets.',
  };
}

function buildDrainTask(spec: DrainSpec): TaskContent {
  const { node, otherNode, namespace, barePod } = spec;
  const has = (obstacle: DrainSpec['obstacles'][number]): boolean => spec.obstacles.includes(obstacle);
  const subtask = drainNode(spec);
  return composeTask([subtask], {
    verify: stepComment('Verify that the node is cordoned and the Pods run elsewhere'),
    namespace,
    context: [
      `The node ${code(node)} is due for maintenance.`,
      has('cordoned') && `The maintenance of ${code(otherNode)} is complete.`,
      `Losing ${has('bare-pod') ? `the Pod ${code(barePod)} and ` : ''}any \`emptyDir\` data is acceptable.`,
    ],
    constraints: [
      `Do not change the Pod template of the Deployment${has('budget') ? ', and do not modify or delete its PodDisruptionBudget' : ''}.`,
    ],
    docs: [kubernetesDocs('Safely Drain a Node', 'tasks/administer-cluster/safely-drain-node', 'drain')],
    minPoints: [requireToPass('moved')],
    hints: [gradedBy('The errors of `kubectl drain` name the flags that it needs.', 'drained')],
    files: { 'workloads.yaml': toYaml(...presentItems(listDrainObjects(spec))) },
    prepare: [
      `kubectl cordon ${otherNode}`,
      'kubectl apply -f workloads.yaml',
      'settle',
      !has('cordoned') && `kubectl uncordon ${otherNode}`,
    ],
  });
}

export const drainGoal = defineGoal<DrainSpec>({
  id: 'drain',
  draw(draw, level) {
    const isFirst = draw.chance();
    const simple = draw.sample(obstacles.slice(0, level === 1 ? 2 : 3), level === 2 ? 2 : 1);
    return {
      node: isFirst ? 'node01' : 'node02',
      otherNode: isFirst ? 'node02' : 'node01',
      namespace: draw.name(namespaceNames),
      app: draw.name(serverNames),
      barePod: draw.name(clientNames),
      replicas: draw.fork('replicaCount').int(2, 4),
      obstacles: level === 3 ? [...simple, 'budget'] : simple,
    };
  },
  outline: (spec) => ({
    title: 'Drain a node for maintenance',
    skills: ['node-maintenance'],
    minutes: spec.obstacles.includes('budget') ? 7 : 2 + spec.obstacles.length,
    shape: spec.obstacles,
  }),
  build: buildDrainTask,
});
