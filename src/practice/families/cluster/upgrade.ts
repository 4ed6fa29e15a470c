// The goal `upgrade`: upgrade the control plane node or a worker node to a patch or minor release.

import { expectThat, expectValue, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { deploymentManifest, idleContainer, namespaceManifest } from '../manifests.ts';
import { namespaceNames, serverNames } from '../names.ts';
import { requireToPass } from '../points.ts';
import { onHost, script, spareScript, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, paragraph, taughtIn } from '../text.ts';
import {
  certificateFiles,
  createPackagesCheck,
  isReady,
  isSchedulable,
  kubernetesPackages,
  workerNodes,
} from './common.ts';

interface UpgradeSpec {
  node: string;
  isMinor: boolean;
  /** A version placeholder. */
  version: string;
  mustDrain: boolean;
  /** The application's Pod has an emptyDir volume, which blocks a plain drain. */
  hasLocalData: boolean;
  keeps?: 'etcd' | 'certificates';
  namespace: string;
  app: string;
}

const isControlPlane = ({ node }: UpgradeSpec): boolean => node === 'controlplane';

/** A worker node can also run metrics-server, which has an emptyDir volume. */
const mayLoseLocalData = (spec: UpgradeSpec): boolean => spec.hasLocalData || !isControlPlane(spec);

const initialVersion = ({ isMinor }: UpgradeSpec): string => (isMinor ? '__K8S_PREVIOUS_VERSION__' : '__K8S_VERSION__');

const switchRepository = (from: string, to: string): string =>
  `sed -i s/v${from}/v${to}/ /etc/apt/sources.list.d/kubernetes.list`;

const keepFlags = { etcd: '--etcd-upgrade=false', certificates: '--certificate-renewal=false' };

const upgradeDocs = (spec: UpgradeSpec) =>
  isControlPlane(spec)
    ? kubernetesDocs(
        'Upgrading kubeadm clusters',
        'tasks/administer-cluster/kubeadm/kubeadm-upgrade',
        'kubeadm upgrade',
      )
    : kubernetesDocs(
        'Upgrading Linux nodes',
        'tasks/administer-cluster/kubeadm/upgrading-linux-nodes',
        'upgrading linux nodes',
      );

/** Only the control plane node has a kubeconfig. */
const kubectlFor = (spec: UpgradeSpec, args: string): string =>
  isControlPlane(spec) ? onHost(spec.node, `kubectl ${args}`) : `kubectl ${args}`;

function formatUpgrade(spec: UpgradeSpec, omitted?: 'kubeadm' | 'drain' | 'hold' | 'uncordon' | 'flag'): string {
  const { node, isMinor, version, mustDrain, keeps } = spec;
  const install = (...names: string[]): string =>
    onHost(
      node,
      `sudo apt-mark unhold ${names.join(' ')}`,
      `sudo apt-get install -y ${names.map((name) => `${name}=${version}-1.1`).join(' ')}`,
      omitted !== 'hold' && `sudo apt-mark hold ${names.join(' ')}`,
    );
  const upgrade = isControlPlane(spec)
    ? paragraph(`apply v${version} --yes`, keeps && omitted !== 'flag' && keepFlags[keeps])
    : 'node';
  const drains = mustDrain && omitted !== 'drain';
  return script(
    stepComment(
      isMinor ? 'Switch to the new package repository' : 'Look up the package version',
      isMinor && 'Each minor version has its own repository.',
      upgradeDocs(spec),
    ),
    onHost(
      node,
      isMinor && `sudo ${switchRepository('__K8S_PREVIOUS_MINOR__', '__K8S_MINOR__')}`,
      'sudo apt-get update',
    ),
    withOutput(onHost(node, 'apt-cache madison kubeadm'), `(kubeadm \\| +${version}-\\S+)`),
    stepComment('Upgrade kubeadm'),
    install('kubeadm'),
    isControlPlane(spec)
      ? stepComment(
          'Upgrade the control plane',
          keeps &&
            `${code(keepFlags[keeps])} leaves ${keeps === 'etcd' ? 'etcd' : 'the certificates'} unchanged. \`--help\` lists such flags.`,
        )
      : stepComment(
          'Upgrade the configuration of the node',
          "This writes the cluster's kubelet configuration to the node.",
        ),
    omitted !== 'kubeadm' &&
      withOutput(onHost(node, `sudo kubeadm upgrade ${upgrade}`), isControlPlane(spec) && 'SUCCESS'),
    stepComment(
      `${mustDrain ? 'Drain the node, and upgrade' : 'Upgrade'} the kubelet`,
      'The old kubelet keeps running until you restart it.',
    ),
    drains &&
      kubectlFor(spec, `drain ${node} --ignore-daemonsets${mayLoseLocalData(spec) ? ' --delete-emptydir-data' : ''}`),
    install('kubelet', 'kubectl'),
    onHost(node, 'sudo systemctl daemon-reload && sudo systemctl restart kubelet'),
    drains && omitted !== 'uncordon' && kubectlFor(spec, `uncordon ${node}`),
  );
}

function createComponentChecks({ version, keeps }: UpgradeSpec): TaskCheck[] {
  const components = 'objects.filter(o, o.metadata.labels.component != "etcd")';
  const etcd = 'objects.filter(o, o.metadata.labels.component == "etcd").map(o, o.spec.containers[0].image)';
  const upgraded: TaskCheck & { kind: 'converge' } = {
    id: 'components',
    kind: 'converge',
    title: 'kubeadm has upgraded the control plane',
    why: 'The control plane runs from images in static Pods, so new packages alone do not upgrade it.',
    weight: 40,
    resource: 'pods',
    namespace: 'kube-system',
    selector: 'tier=control-plane',
    with: { proxy: { resource: 'daemonsets.apps', namespace: 'kube-system', name: 'kube-proxy' } },
    within: 60,
    conditions: [
      {
        that: `size(${components}) == 3 && ${components}.all(o, o.spec.containers[0].image.endsWith(":v${version}"))`,
        expect: `the control plane components at v${version}`,
        found: `${components}.map(o, o.spec.containers[0].image)`,
      },
      {
        that: `proxy.spec.template.spec.containers[0].image.endsWith(":v${version}")`,
        expect: `kube-proxy v${version}`,
        found: 'proxy.spec.template.spec.containers[0].image',
      },
    ],
  };
  const ofEtcd = {
    that: `${etcd}.exists(image, image.endsWith(":__K8S_ETCD__")) == ${keeps !== 'etcd'}`,
    expect: keeps === 'etcd' ? 'etcd at its previous version' : 'etcd __K8S_ETCD__',
    found: etcd,
  };
  if (keeps !== 'etcd') return [{ ...upgraded, conditions: [...upgraded.conditions, ofEtcd] }];

  return [
    upgraded,
    {
      ...upgraded,
      id: 'etcd',
      title: 'etcd was not upgraded',
      why: 'kubeadm also upgrades etcd by default.',
      weight: 15,
      kept: true,
      conditions: [ofEtcd],
    },
  ];
}

function listUpgradeChecks(spec: UpgradeSpec): TaskContent['checks'] {
  const { node, version, mustDrain, namespace, app, keeps } = spec;
  const target = { kind: 'converge', resource: 'nodes', name: node, within: 60 } as const;
  return [
    ...(isControlPlane(spec) ? createComponentChecks(spec) : []),
    !isControlPlane(spec) && {
      ...target,
      id: 'configuration',
      title: "The kubelet has the cluster's current configuration",
      why: "`kubeadm upgrade node` writes the cluster's kubelet configuration to the node.",
      weight: 25,
      conditions: [
        expectValue('string(object.status.capacity.pods)', '90', 'maxPods 90, as in the ConfigMap kubelet-config'),
      ],
    },
    {
      ...target,
      id: 'kubelet',
      needs: ['packages'],
      title: 'The node is Ready and schedulable with the new kubelet',
      why: 'The old kubelet keeps running until it is restarted, and a drained node stays cordoned.',
      weight: 25,
      conditions: [
        expectValue('object.status.nodeInfo.kubeletVersion', `v${version}`, `kubelet v${version}`),
        isReady,
        isSchedulable,
      ],
    },
    createPackagesCheck(node, version),
    mustDrain && {
      id: 'drained',
      kind: 'history',
      title: 'The node was drained before its kubelet was upgraded',
      why: 'Upgrading the kubelet can restart the containers of the node.',
      weight: 15,
      resource: 'pods',
      namespace,
      selector: `app=${app}`,
      with: { node: { resource: 'nodes', name: node } },
      ever: [
        expectThat(
          `node.status.nodeInfo.kubeletVersion == "v${initialVersion(spec)}" && isCordoned(node) && !objects.exists(o, nodeName(o) == "${node}")`,
          'a drained node with the old kubelet',
          'the node was not drained in time',
        ),
      ],
    },
    keeps === 'certificates' && {
      id: 'certificates',
      kind: 'unchanged',
      title: 'The certificates were not renewed',
      why: 'kubeadm renews all control plane certificates during an upgrade by default.',
      weight: 15,
      host: node,
      paths: certificateFiles,
    },
  ];
}

function listUpgradeSetup(spec: UpgradeSpec): string[] {
  const { node, isMinor } = spec;
  if (isControlPlane(spec)) return [];
  const install = (version: string): string =>
    `apt-get update && apt-get install -y --allow-change-held-packages --allow-downgrades ` +
    `${kubernetesPackages.map((name) => `${name}=${version}-1.1`).join(' ')} && ` +
    `apt-mark hold ${kubernetesPackages.join(' ')}`;
  return [
    isMinor
      ? onHost(
          node,
          `${switchRepository('__K8S_MINOR__', '__K8S_PREVIOUS_MINOR__')} && ${install('__K8S_PREVIOUS_VERSION__')} && systemctl restart kubelet`,
        )
      : onHost(
          'controlplane',
          `${install('__K8S_LATEST__')} && kubeadm upgrade apply v__K8S_LATEST__ --yes && systemctl restart kubelet`,
        ),
    onHost(
      'controlplane',
      'kubectl get configmap kubelet-config -n kube-system -o yaml | sed "s/^    kind: KubeletConfiguration/&\\n    maxPods: 90/" | kubectl replace -f -',
    ),
  ];
}

function upgradeNode(spec: UpgradeSpec): Subtask {
  const { node, version, mustDrain, keeps } = spec;
  const isMain = isControlPlane(spec);
  const omit = (step: Parameters<typeof formatUpgrade>[1], comment: string) =>
    taskScript(`no-${step}`, comment, formatUpgrade(spec, step));

  return {
    id: 'upgrade',
    steps: [
      isMain &&
        taughtIn(
          'kubeadm-upgrade#upgrade-the-control-plane',
          gradedBy(`Using kubeadm, upgrade the control plane to ${code(`v${version}`)}.`, 'components'),
        ),
      mustDrain &&
        gradedBy(
          `Drain the node before you upgrade its kubelet.${mayLoseLocalData(spec) ? ' Losing `emptyDir` data is acceptable.' : ''}`,
          'drained',
        ),
      gradedBy(
        `Upgrade \`kubeadm\`, \`kubelet\` and \`kubectl\` on ${code(node)} to ${isMain ? 'the same version' : code(version)}, and ensure that the packages are held afterward.`,
        'packages',
      ),
      taughtIn(
        isMain ? 'kubeadm-upgrade#upgrade-the-kubelet-on-every-node' : 'kubeadm-upgrade#upgrade-a-worker-node',
        `Ensure that the node is \`Ready\` and not cordoned, and runs the new kubelet${isMain ? '' : " with the cluster's current kubelet configuration"}.`,
      ),
    ],
    passage: 'kubeadm-upgrade#upgrade-the-kubelet-on-every-node',
    checks: listUpgradeChecks(spec),
    run: formatUpgrade(spec),
    breaks: {
      'no-kubeadm': ['components', 'configuration'],
      'no-hold': ['packages'],
      'no-drain': ['drained'],
      'no-uncordon': ['kubelet'],
      'no-flag': ['constraints'],
    },
    verify: script(
      'sleep 15',
      withOutput(kubectlFor(spec, 'get nodes'), tableColumns('STATUS', 'VERSION')),
      isControlPlane(spec) && onHost(node, 'sudo grep -rh image: /etc/kubernetes/manifests'),
      !isControlPlane(spec) &&
        script(
          'kubectl describe configmap kubelet-config -n kube-system | grep maxPods',
          onHost(node, 'sudo grep maxPods /var/lib/kubelet/config.yaml'),
        ),
      onHost(node, 'apt-mark showhold'),
    ),
    wrong: [
      omit('kubeadm', 'You upgraded the packages, but did not run `kubeadm upgrade`.'),
      omit(
        'hold',
        'You did not hold the packages again with `apt-mark hold`, so the next system upgrade changes them.',
      ),
      mustDrain && omit('drain', 'You upgraded the kubelet without draining the node first.'),
      mustDrain && omit('uncordon', 'You did not uncordon the node, so no new Pods are scheduled on it.'),
      spareScript('kubelet', formatUpgrade(spec), kubectlFor(spec, `cordon ${node}`)),
      keeps && omit('flag', `The upgrade has changed what ${code(keepFlags[keeps])} keeps.`),
    ],
    hint: paragraph(
      `Upgrade the \`kubeadm\` package first, and then run ${isMain ? '`kubeadm upgrade apply`' : '`kubeadm upgrade node`'}.`,
      keeps && 'Its `--help` lists a flag for what must not change.',
    ),
    explanation:
      'kubeadm upgrades the static Pods, the add-ons and the configuration of the kubelet, but not the kubelet itself. The control plane comes first, because a kubelet must not be newer than the API server.',
  };
}

function buildUpgradeTask(spec: UpgradeSpec): TaskContent {
  const { node, isMinor, version, mustDrain, hasLocalData, keeps, namespace, app } = spec;
  const isMain = isControlPlane(spec);
  const subtask = upgradeNode(spec);
  const volumes = hasLocalData ? { volumes: [{ name: 'scratch', emptyDir: {} }] } : {};
  const placement = {
    tolerations: [{ key: 'node-role.kubernetes.io/control-plane', operator: 'Exists' as const }],
    nodeSelector: { 'kubernetes.io/hostname': node },
  };
  const controlPlaneProfile = isMinor ? 'old' : 'solo';
  return composeTask([subtask], {
    profile: isMain ? controlPlaneProfile : 'standard',
    host: node,
    context: [
      isMain
        ? `The cluster runs Kubernetes v${initialVersion(spec)}.`
        : `The control plane has been upgraded to v${version}, and the cluster's kubelet configuration has changed. The node ${code(node)} still runs v${initialVersion(spec)}.`,
      isMain && isMinor && 'Its worker node will be upgraded later.',
    ],
    constraints: [
      keeps && (keeps === 'etcd' ? 'Do not upgrade etcd.' : 'Do not renew the control plane certificates.'),
    ],
    docs: [upgradeDocs(spec)],
    verify: stepComment(
      'Verify the versions and the holds',
      paragraph(
        'The node must have the new version without `SchedulingDisabled`, and all three packages must be held.',
        isControlPlane(spec)
          ? 'VERSION is only that of the kubelet, so read the images too.'
          : 'A setting such as `maxPods` shows whether it has the kubelet configuration of the cluster.',
      ),
    ),
    minPoints: [requireToPass('configuration', 'components'), requireToPass('packages', 'drained')],
    hints: [
      gradedBy(
        isMinor
          ? 'If `apt-cache madison kubeadm` does not list the version, look at `/etc/apt/sources.list.d/kubernetes.list`.'
          : '`apt-cache madison kubeadm` lists the available versions. The packages are on hold.',
        'packages',
      ),
    ],
    setup: mustDrain
      ? [
          namespaceManifest(namespace),
          deploymentManifest(app, namespace, {
            containers: [idleContainer(app)],
            terminationGracePeriodSeconds: 2,
            ...volumes,
            ...placement,
          }),
        ]
      : [],
    prepare: [...listUpgradeSetup(spec), 'settle'],
  });
}

export const upgradeGoal = defineGoal<UpgradeSpec>({
  id: 'upgrade',
  draw(draw, level) {
    const node = draw.chance(level === 3 ? 1 : 0.5) ? 'controlplane' : draw.pick(workerNodes);
    const isMinor = level > 1;
    return {
      node,
      isMinor,
      version: !isMinor || (node === 'controlplane' && draw.chance()) ? '__K8S_LATEST__' : '__K8S_VERSION__',
      mustDrain: isMinor,
      hasLocalData: isMinor && draw.chance(),
      ...(level === 3 && { keeps: draw.pick(['etcd', 'certificates']) }),
      namespace: draw.name(namespaceNames),
      app: draw.name(serverNames),
    };
  },
  outline: (spec) => ({
    title: `Upgrade ${isControlPlane(spec) ? 'the control plane node' : 'a worker node'} with kubeadm`,
    skills: ['cluster-upgrade', spec.mustDrain && 'node-maintenance'],
    minutes: 6 + (isControlPlane(spec) ? 2 : 0) + (spec.isMinor ? 2 : 0) + (spec.keeps ? 1 : 0),
    shape: [
      isControlPlane(spec) ? 'control-plane' : 'worker',
      spec.isMinor && 'minor',
      spec.hasLocalData && 'local-data',
      spec.keeps,
    ],
  }),
  build: buildUpgradeTask,
});
