// The goal `install-csi`: install a CSI driver on the worker nodes, and provision a volume with it.

import { asSetting, expectValue, protectObjects } from '../checks.ts';
import { createRolloutCheck, deploymentTarget, showRollout } from '../deployment.ts';
import { kubernetesDocs, seeExplain } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { type Fields, namespaceManifest } from '../manifests.ts';
import { neutralNames } from '../names.ts';
import { requireToPass } from '../points.ts';
import {
  applyCommand,
  patchCommand,
  proofScript,
  script,
  spareScript,
  stepComment,
  tableColumns,
  taskScript,
  withOutput,
} from '../scripts.ts';
import {
  claimManifest,
  classManifest,
  createVolumePolicyCheck,
  defaultClass,
  drawClassName,
  drawStorageApp,
  mountedApp,
} from '../storage/volumes.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, paragraph, taughtIn } from '../text.ts';
import { workerNodes } from './common.ts';
import { type CsiSpec, listDriverFiles, tiers } from './csiManifests.ts';

const classResource = 'storageclasses.storage.k8s.io';
const defaultAnnotation = 'storageclass.kubernetes.io/is-default-class';

function listDriverChecks(driver: string): Subtask['checks'] {
  const registered = `driverNodes(objects, "${driver}")`;
  return [
    {
      id: 'driver',
      kind: 'converge',
      title: 'The driver is registered on both worker nodes',
      why: 'The kubelet cannot mount a CSI volume on a node where the driver is not registered.',
      weight: 30,
      resource: 'csinodes.storage.k8s.io',
      with: { drivers: { resource: 'csidrivers.storage.k8s.io' } },
      hold: 0,
      conditions: [
        {
          that: `${JSON.stringify(workerNodes)}.all(n, n in ${registered})`,
          expect: 'the driver in the CSINode of each worker node',
          found: `${JSON.stringify(workerNodes)}.filter(n, !(n in ${registered})).map(n, "it is missing on " + n)`,
        },
        {
          that: `"${driver}" in drivers.map(d, d.metadata.name)`,
          expect: 'the CSIDriver object of the driver',
          found: 'drivers.map(d, d.metadata.name)',
          why: 'Without its CSIDriver object, Kubernetes waits for an attach step that this driver does not have.',
        },
      ],
    },
  ];
}

const classDocs = kubernetesDocs(
  'Storage Classes',
  'concepts/storage/storage-classes',
  'storage class',
  'StorageClass objects',
);

const findObstacle = ({ plugin, obstacle, node, driver }: CsiSpec): string =>
  script(
    stepComment(
      `Find out why ${node} has no Pod`,
      `A DaemonSet skips a node ${obstacle === 'taint' ? 'whose taint it does not tolerate' : 'that its node selector does not match'}, and still reports a complete rollout.`,
    ),
    withOutput(`kubectl describe daemonset ${plugin} -n ${plugin}`, '^ +(?:Node-Selectors|Tolerations):'),
    obstacle === 'taint'
      ? withOutput(`kubectl describe node ${node}`, '^Taints:')
      : withOutput(`kubectl get nodes -L ${driver}/enabled`, tableColumns('ENABLED')),
    obstacle === 'taint'
      ? stepComment('Add a toleration to the DaemonSet', seeExplain('pod.spec.tolerations'))
      : stepComment('Label the node'),
  );

function installDriver(spec: CsiSpec): Subtask {
  const { plugin, driver, obstacle, node } = spec;
  const apply = 'kubectl apply -f csi';
  const target = `daemonset ${plugin} -n ${plugin}`;
  const patchPods = (spec: Fields): string => patchCommand(target, { spec: { template: { spec } } });
  const [fix, alternative] =
    obstacle === 'taint'
      ? [
          patchPods({ tolerations: [{ key: 'dedicated', operator: 'Exists' }] }),
          taskScript(
            'tolerate-all',
            'Tolerates every taint, as many node plugins do.',
            apply,
            patchPods({ tolerations: [{ operator: 'Exists' }] }),
          ),
        ]
      : [
          `kubectl label node ${node} ${driver}/enabled=true`,
          taskScript(
            'no-selector',
            'Removes the node selector from the DaemonSet.',
            apply,
            patchPods({ nodeSelector: null }),
          ),
        ];
  return {
    id: 'driver',
    steps: ['Install the CSI driver. Ensure that it is registered on both worker nodes.'],
    passage: 'extension-interfaces#storage-drivers',
    checks: listDriverChecks(driver),
    run: script(
      stepComment('Apply the manifests, and see where the driver runs'),
      withOutput(apply, '^(?:namespace|daemonset)'),
      withOutput(`kubectl rollout status ${target}`, 'successfully'),
      withOutput(`kubectl get pods -n ${plugin} -o wide`, tableColumns('READY', 'NODE')),
      obstacle && script(findObstacle(spec), fix, withOutput(`kubectl rollout status ${target}`, 'successfully')),
    ),
    verify: 'kubectl get csinodes',
    also: [obstacle && alternative],
    wrong: [
      obstacle
        ? taskScript('one-node', `You applied the manifests, but the DaemonSet has no Pod on ${code(node)}.`, apply)
        : taskScript(
            'no-plugin',
            'You created the CSIDriver object, but the driver does not run on any node.',
            'kubectl apply -f csi/1-rbac.yaml -f csi/2-driver.yaml',
          ),
    ],
    hint: paragraph(
      '`kubectl apply -f ~/csi` applies all manifests, and `kubectl get csinodes` counts the drivers of each node.',
      obstacle &&
        `Compare the ${obstacle === 'taint' ? 'tolerations of the DaemonSet with the taints' : 'node selector of the DaemonSet with the labels'} of ${code(node)}.`,
    ),
    explanation:
      "A CSI driver runs in Pods. Its sidecar `node-driver-registrar` registers it with the kubelet, which records it in the node's CSINode object.",
  };
}

function listClassChecks(spec: CsiSpec, policy: string): Subtask['checks'] {
  const { app, namespace, claim, driver, className, tier, retains } = spec;
  const volumes = `pvs.filter(v, v.metadata.name == claim.spec.?volumeName.orValue("")).map(v, v.spec.?csi.?driver.orValue("no CSI driver"))`;
  const rollout = createRolloutCheck(
    spec,
    {
      title: `${app} runs with a volume from the driver`,
      why: 'A volume gets its driver and its reclaim policy from the class when it is provisioned.',
      weight: 30,
    },
    {
      that: `${volumes} == ["${driver}"]`,
      expect: 'a volume of the driver',
      found: `(${volumes} + ["the PVC is Pending"])[0]`,
    },
  );
  return [
    {
      id: 'class',
      kind: 'object',
      title: `The StorageClass ${className} has the required provisioner`,
      why: 'The settings of a class decide which driver creates a volume, when, and what happens to it later.',
      weight: 30,
      resource: classResource,
      name: className,
      conditions: [
        expectValue('object.provisioner', driver, 'the name of the CSIDriver as the provisioner'),
        asSetting(
          'parameters',
          'It has the required parameter',
          expectValue('object.?parameters.orValue({})', { kind: tier }, `the single parameter kind: ${tier}`),
        ),
        asSetting(
          'binding',
          'It has the required binding mode',
          expectValue('object.volumeBindingMode', 'WaitForFirstConsumer', 'a binding mode that waits for a Pod'),
        ),
        asSetting(
          'reclaim',
          'It has the required reclaim policy',
          expectValue(
            'object.reclaimPolicy',
            policy,
            `volumes that are ${retains ? 'kept' : 'deleted'} when they are released`,
          ),
        ),
      ],
    },
    createVolumePolicyCheck(className, policy),
    {
      ...rollout,
      needs: ['driver', 'class'],
      with: {
        claim: { resource: 'persistentvolumeclaims', namespace, name: claim.name },
        pvs: { resource: 'persistentvolumes' },
      },
      within: 120,
    },
  ];
}

function createClass(spec: CsiSpec): Subtask {
  const { app, driver, className, tier, retains } = spec;
  const policy = retains ? 'Retain' : 'Delete';
  const apply = (fields: Fields = {}): string =>
    applyCommand(
      classManifest(className, { provisioner: driver, parameters: { kind: tier }, reclaimPolicy: policy, ...fields }),
    );
  return {
    id: 'class',
    steps: [
      gradedBy(
        `Create the StorageClass ${code(className)} for this driver, with the single parameter ${code(`kind: ${tier}`)}. Volumes must be provisioned only when a Pod needs them, and be ${retains ? 'kept' : 'deleted'} when they are released.`,
        'class*',
      ),
      taughtIn(
        'persistent-volumes#if-a-pvc-stays-pending',
        `Ensure that the Deployment ${code(app)}, which mounts the PVC, is available.`,
      ),
    ],
    passage: 'storage-classes#overview',
    checks: listClassChecks(spec, policy),
    inspect: script(
      stepComment('Look up the name of the driver'),
      withOutput('kubectl get csidrivers', tableColumns('MODES')),
    ),
    run: script(
      stepComment(
        'Write the StorageClass',
        'The provisioner is the name of the driver. `WaitForFirstConsumer` delays provisioning until a Pod uses the PVC.',
        classDocs,
      ),
      apply(),
    ),
    verify: script(
      showRollout(spec),
      withOutput(`kubectl get pvc -n ${spec.namespace}`, tableColumns('STATUS', 'STORAGECLASS')),
      withOutput(
        'kubectl describe storageclass',
        '^(?:Name|IsDefaultClass|Provisioner|Parameters|ReclaimPolicy|VolumeBindingMode):',
      ),
    ),
    wrong: [
      taskScript(
        'provisioner',
        'You used the name of the DaemonSet as the provisioner instead of the name of the CSIDriver.',
        apply({ provisioner: spec.plugin }),
      ),
      taskScript(
        'immediate',
        'The class has the default `volumeBindingMode`, `Immediate`.',
        apply({ volumeBindingMode: undefined }),
      ),
      proofScript('policy', 'class', apply({ reclaimPolicy: retains ? 'Delete' : 'Retain' }), showRollout(spec)),
      spareScript(
        'rollout',
        apply(),
        `kubectl cordon ${workerNodes.join(' ')}`,
        `kubectl delete pods --all -n ${spec.namespace}`,
      ),
    ],
    hint: `Set \`provisioner\` to the name in \`kubectl get csidrivers\`, and add \`parameters\`, \`volumeBindingMode: WaitForFirstConsumer\` and ${code(`reclaimPolicy: ${policy}`)}.`,
    explanation:
      'The sidecar `csi-provisioner` creates a volume for each PVC whose class names its driver. The API server validates neither that name nor the parameters, so a typo shows only in the Events of the PVC.',
  };
}

function makeDefault({ className }: CsiSpec): Subtask {
  const mark = (name: string, value: boolean): string =>
    `kubectl annotate storageclass ${name} ${defaultAnnotation}=${value} --overwrite`;
  return {
    id: 'default',
    steps: [`Make ${code(className)} the only default StorageClass.`],
    passage: 'storage-classes#default-storageclass',
    checks: [
      {
        id: 'default',
        kind: 'object',
        needs: ['class'],
        waitsWhile: `objects.all(c, c.metadata.name != "${className}")`,
        title: `${className} is the only default StorageClass`,
        why: 'A PVC that names no class gets the default one. With several defaults, it gets the newest.',
        weight: 30,
        resource: classResource,
        conditions: [
          expectValue(
            'objects.filter(c, isDefaultClass(c)).map(c, c.metadata.name)',
            [className],
            `${className} as the only default class`,
          ),
        ],
      },
    ],
    run: script(
      stepComment(
        'Move the default to the new class',
        'Marking a class as the default does not unmark the previous one.',
      ),
      withOutput('kubectl get storageclass', tableColumns('PROVISIONER')),
      mark(defaultClass, false),
      mark(className, true),
    ),
    wrong: [taskScript('two', 'You left two classes marked as the default.', mark(className, true))],
    hint: `Change the annotation ${code(defaultAnnotation)} on both classes.`,
    explanation: [],
  };
}

function buildCsiTask(spec: CsiSpec): TaskContent {
  const { app, namespace, claim, driver, obstacle, node, isDefault } = spec;
  const files = listDriverFiles(spec);
  return composeTask([installDriver(spec), createClass(spec), isDefault && makeDefault(spec)], {
    namespace,
    verify: stepComment('Verify the driver and the volume', 'Compare the class with the task, and count the defaults.'),
    pages: ['extension-interfaces', 'storage-classes', 'taints'],
    files,
    given: Object.keys(files),
    setup: [namespaceManifest(namespace), claimManifest(claim), mountedApp(spec)],
    prepare: [
      obstacle === 'taint' && `kubectl taint node ${node} dedicated=batch:NoSchedule`,
      obstacle === 'selector' &&
        `kubectl label node ${workerNodes.find((each) => each !== node)} ${driver}/enabled=true`,
    ],
    context: [
      `The PersistentVolumeClaim (PVC) ${code(claim.name)} in namespace ${code(namespace)} is \`Pending\`. The manifests of the CSI driver that it needs are in \`~/csi\`.`,
    ],
    constraints: [
      `Do not modify the Deployment${obstacle === 'taint' ? ' or the taints of the nodes' : ''}, create a PersistentVolume manually, or delete an existing StorageClass.`,
    ],
    docs: [
      classDocs,
      obstacle === 'taint' &&
        kubernetesDocs(
          'Taints and Tolerations',
          'concepts/scheduling-eviction/taint-and-toleration',
          'taints and tolerations',
          'Concepts',
        ),
      isDefault &&
        kubernetesDocs(
          'Change the default StorageClass',
          'tasks/administer-cluster/change-default-storage-class',
          'change default storage class',
        ),
    ],
    minPoints: [requireToPass('rollout')],
    hints: [
      gradedBy(
        'A driver needs a CSIDriver object and a running Pod on each node. A StorageClass refers to it by name.',
        'driver',
        'class',
      ),
    ],
    checks: [
      protectObjects(
        'The existing objects are unchanged, and no volume was created manually',
        'Dynamic provisioning serves every PVC of the class, without changes to workloads or nodes.',
        10,
        { ...deploymentTarget(app, namespace), allowRecreate: true },
        { resource: 'persistentvolumes', forbidNew: true },
        { resource: classResource, fields: [], allowRecreate: true },
        obstacle === 'taint' && { resource: 'nodes', fields: ['spec.taints'] },
      ),
    ],
    violations: [
      obstacle === 'taint' &&
        taskScript(
          'untainted',
          'You removed the taint, which opens the node to all other Pods too.',
          `kubectl taint node ${node} dedicated-`,
        ),
    ],
    exemptions: [{ proof: 'widening', reason: 'The roles come from the manifests of the driver.' }],
  });
}

export const installCsiGoal = defineGoal<CsiSpec>({
  id: 'install-csi',
  draw(draw, level) {
    const className = drawClassName(draw);
    const vendor = draw.name(neutralNames);
    const hasObstacle = level === 3 || (level === 2 && draw.chance(0.6));
    return {
      ...drawStorageApp(draw, className),
      plugin: `${vendor}-csi`,
      driver: `${vendor}.csi.example.com`,
      className,
      tier: draw.pick(tiers),
      ...(hasObstacle && { obstacle: draw.pick(['taint', 'selector']) }),
      node: draw.pick(workerNodes),
      retains: draw.chance(),
      isDefault: level === 3 || (level === 2 && !hasObstacle),
    };
  },
  outline: ({ obstacle, retains, isDefault }) => ({
    title: 'Install a CSI driver',
    skills: ['extension-interfaces', 'storage-classes'],
    minutes: 6 + (obstacle ? 3 : 0) + (isDefault ? 2 : 0),
    shape: [obstacle, retains && 'retain', isDefault && 'default'],
  }),
  build: buildCsiTask,
});
