// The goal `install-cni`: choose a CNI plugin that meets a requirement, and install it with the cluster's Pod CIDR.

import type { PodSpec } from '#kubernetes/apis/types.ts';
import { protectObjects } from '../checks.ts';
import { kubernetesDocs, memorize } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { deploymentManifest, echoContainer, type Manifest, namespaceManifest, toYaml } from '../manifests.ts';
import { namespaceNames, serverNames } from '../names.ts';
import { requireToPass } from '../points.ts';
import {
  adminKubectl,
  onHost,
  script,
  spareScript,
  stepComment,
  tableColumns,
  taskScript,
  withOutput,
} from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, codeList, gradedBy, type OptionalItems, paragraph } from '../text.ts';
import {
  type CniSpec,
  createNetworkCheck,
  createRequirementCheck,
  installedCheck,
  nodesCheck,
  type Plugin,
  port,
  requirements,
  singlePluginCheck,
} from './cniChecks.ts';
import { createClusterDocs, drawPodCidr, flannelCidr, flannelUrl, prepareForKubeadm } from './newCluster.ts';

const hosts = ['n1', 'n2'] as const;
const directory = '/opt/cni-manifests';
const calicoUrl = 'https://raw.githubusercontent.com/projectcalico/calico/v3.29.1/manifests';

const listFiles = ({ usesOperator }: CniSpec, plugin: Plugin): string[] =>
  plugin === 'Flannel'
    ? ['kube-flannel.yml']
    : usesOperator
      ? ['tigera-operator.yaml', 'custom-resources.yaml']
      : ['calico.yaml'];

function install(spec: CniSpec, plugin: Plugin, cidr = spec.podCidr): string {
  const paths = listFiles(spec, plugin).map((file) => `${directory}/${file}`);
  const defaultCidr = plugin === 'Flannel' ? flannelCidr : spec.usesOperator && '192.168.0.0/16';
  return onHost(
    hosts[0],
    defaultCidr && cidr !== '' && `sed -i s,${defaultCidr},${cidr}, ${paths.at(-1)}`,
    ...paths.map((path) => `kubectl create -f ${path}`),
  );
}

/** A Pod on each node, and one that a NetworkPolicy isolates. They have controllers, so a user can restart them. */
function listObjects({ namespace, app, requirement }: CniSpec): Manifest[] {
  const server = (name: string): PodSpec => ({ containers: [echoContainer(name, port)] });
  const template = { metadata: { labels: { app } }, spec: { ...server(app), tolerations: [{ operator: 'Exists' }] } };
  const daemonSet = {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: app, namespace },
    spec: { selector: { matchLabels: { app } }, template },
  };
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'isolate-vault', namespace },
    spec: { podSelector: { matchLabels: { app: 'vault' } }, policyTypes: ['Ingress'] },
  };
  const isolated = requirement === 'policies' ? [deploymentManifest('vault', namespace, server('vault')), policy] : [];
  return [namespaceManifest(namespace), daemonSet, ...isolated];
}

function describeInstallation(spec: CniSpec): string {
  if (spec.plugin === 'Flannel')
    return 'Install Flannel, after you set `Network` in its `net-conf.json` to the Pod CIDR.';
  return spec.usesOperator
    ? 'Install Calico with `kubectl create -f`, because its CRDs are too large for `kubectl apply`. Set `cidr` in `custom-resources.yaml` first.'
    : 'Install Calico from `calico.yaml`, which detects the Pod CIDR of a kubeadm cluster.';
}

function solveInstallation(spec: CniSpec): string {
  const { plugin, requirement, usesOperator } = spec;
  const notes = {
    Flannel: 'Flannel exits if its `Network` does not contain the range of the node.',
    Calico: usesOperator
      ? 'The operator rejects a pool outside the Pod CIDR. Its CRDs are too large for `kubectl apply`, so use `create`.'
      : 'This manifest detects the Pod CIDR of a kubeadm cluster, so it needs no change.',
  };
  return script(
    stepComment(
      `${requirement ? 'Choose the plugin, and look' : 'Look'} up the Pod CIDR`,
      requirement && requirements[requirement].note,
    ),
    onHost(hosts[0], 'kubectl get configmap kubeadm-config -n kube-system -o yaml | grep podSubnet'),
    stepComment(`Install ${plugin}`, notes[plugin]),
    install(spec, plugin),
  );
}

const verifyNetwork = ({ namespace }: CniSpec): string =>
  script(
    stepComment(
      'Verify the nodes, CoreDNS and the addresses of the Pods',
      'Only the required plugin may have a DaemonSet, and the addresses must be in the Pod CIDR.',
    ),
    'sleep 75',
    withOutput(onHost(hosts[0], 'kubectl get daemonsets -A'), tableColumns('NAME', 'READY')),
    withOutput(onHost(hosts[0], 'kubectl get nodes'), tableColumns('STATUS')),
    onHost(hosts[0], 'kubectl get deployment coredns -n kube-system'),
    withOutput(onHost(hosts[0], `kubectl get pods -n ${namespace} -o wide`), tableColumns('STATUS', 'IP', 'NODE')),
  );

function listPluginChecks(spec: CniSpec): Subtask['checks'] {
  const { namespace, app, requirement } = spec;
  return [
    spec.lacksModule && installedCheck,
    createNetworkCheck(spec),
    nodesCheck,
    {
      id: 'traffic',
      needs: ['*'],
      kind: 'probe',
      title: 'Pods on both nodes are reachable',
      why: 'The Kubernetes network model requires that Pods can communicate across nodes.',
      weight: 20,
      within: 90,
      tries: [{ from: { namespace, selector: `app=${app}` }, to: { namespace, selector: `app=${app}`, port } }],
    },
    requirement && createRequirementCheck(spec, requirement),
  ];
}

const listPluginSteps = ({ podCidr, plugin, requirement }: CniSpec) => [
  paragraph(
    requirement ? `Install one of the two plugins. It must ${requirements[requirement].text}.` : `Install ${plugin}.`,
    `Ensure that Pods get IP addresses from the cluster's Pod CIDR${requirement ? '' : `, ${code(podCidr)}`}.`,
  ),
  gradedBy(
    'Ensure that both nodes are `Ready`, that CoreDNS is available, and that Pods on different nodes can communicate.',
    'nodes',
    'traffic',
  ),
];

function installPlugin(spec: CniSpec): Subtask {
  const { podCidr, plugin, requirement, usesOperator } = spec;
  const other = plugin === 'Flannel' ? 'Calico' : 'Flannel';
  const needsCidr = plugin === 'Flannel' || usesOperator;
  const correction =
    plugin === 'Flannel'
      ? [
          `kubectl get configmap kube-flannel-cfg -n kube-flannel -o yaml | sed s,${flannelCidr},${podCidr}, | kubectl replace -f -`,
          'kubectl delete pods -n kube-flannel --all',
        ]
      : [`kubectl get installation default -o yaml | sed s,192.168.0.0/16,${podCidr}, | kubectl replace -f -`];
  return {
    id: 'plugin',
    steps: listPluginSteps(spec),
    passage:
      spec.plugin === 'Flannel' && !spec.requirement
        ? 'pod-networks#install-flannel-with-a-custom-cidr'
        : 'pod-networks#overview',
    checks: listPluginChecks(spec),
    run: solveInstallation(spec),
    also: [
      needsCidr &&
        taskScript(
          'corrected',
          'Installs the unmodified manifest, and corrects the CIDR afterward.',
          install(spec, plugin, ''),
          'sleep 20',
          onHost(hosts[0], ...correction),
        ),
    ],
    wrong: [
      needsCidr &&
        taskScript(
          'default-cidr',
          "The plugin has the CIDR of the manifest, which is not the cluster's Pod CIDR.",
          install(spec, plugin, ''),
        ),
      taskScript(
        'other',
        requirement ? requirements[requirement].mistake : `You installed ${other} instead of ${plugin}.`,
        install(spec, other),
      ),
      spareScript(
        'nodes',
        install(spec, plugin),
        onHost(hosts[0], 'kubectl scale deployment coredns -n kube-system --replicas=0'),
      ),
    ],
    hint: describeInstallation(spec),
    explanation:
      'A node becomes `Ready` when its container runtime finds a configuration in `/etc/cni/net.d`. A plugin writes that file from a DaemonSet whose Pods use the host network, so they can start before a Pod network exists.',
  };
}

const loadModule: Subtask = {
  id: 'module',
  verify: onHost(hosts[1], 'grep -r br_netfilter /etc/modules-load.d'),
  steps: ['Fix any problem on a node that keeps the plugin from running. The fix must persist across reboots.'],
  passage: 'prepare-machines#disable-swap-and-configure-the-kernel',
  checks: [
    {
      id: 'persistent',
      kind: 'reboot',
      title: 'The nodes still meet the requirements of the plugin after a reboot',
      why: 'Changes to the running kernel are lost when the host reboots.',
      weight: 15,
      host: hosts[1],
      within: 10,
      hold: 0,
      conditions: [
        {
          that: '"br_netfilter" in host.modules',
          expect: 'the kernel modules that the plugin needs',
          found: '"br_netfilter is not loaded"',
        },
      ],
    },
  ],
  inspect: script(
    stepComment(
      'Check the Pods of the plugin',
      `One of them crashes, and its log names a missing kernel module. ${memorize('`/etc/modules-load.d`')}`,
    ),
    'sleep 25',
    withOutput(onHost(hosts[0], 'kubectl get pods -n kube-flannel -o wide'), tableColumns('READY', 'STATUS', 'NODE')),
    withOutput(
      onHost(hosts[0], 'kubectl logs -n kube-flannel -l app=flannel -c kube-flannel'),
      '(Failed to check br_netfilter.*)',
    ),
  ),
  run: script(
    stepComment(`Load the module on ${hosts[1]}, now and at boot`),
    onHost(
      hosts[1],
      'sudo modprobe br_netfilter',
      'echo br_netfilter | sudo tee /etc/modules-load.d/br_netfilter.conf',
    ),
  ),
  wrong: [
    taskScript(
      'temporary',
      'You loaded the kernel module, but it is not loaded again after a reboot.',
      onHost(hosts[1], 'sudo modprobe br_netfilter'),
    ),
  ],
  hint: `The log of the crashing Pod names what is missing. On ${code(hosts[1])}, load \`br_netfilter\`, and list it in \`/etc/modules-load.d\`.`,
  explanation:
    'Flannel needs `br_netfilter`, so that bridged traffic passes through iptables. kubeadm does not check for this module.',
};

function createCluster(spec: CniSpec): OptionalItems<string> {
  const { podCidr, lacksModule } = spec;
  const [first, second] = hosts;
  const urls = [flannelUrl, ...listFiles(spec, 'Calico').map((file) => `${calicoUrl}/${file}`)];
  const downloads = urls.map((url) => `curl -fsSLO ${url}`);
  const token = 'q7x2mk.4hd8w1zr6b3n5tfc';
  return [
    ...hosts.map(prepareForKubeadm),
    onHost(first, `kubeadm init --pod-network-cidr=${podCidr} --token=${token}`),
    onHost(
      first,
      'install -d -o candidate /home/candidate/.kube && install -o candidate -m 600 /etc/kubernetes/admin.conf /home/candidate/.kube/config',
    ),
    onHost(second, `kubeadm join 172.30.3.11:6443 --token=${token} --discovery-token-unsafe-skip-ca-verification`),
    onHost(first, `mkdir ${directory} && cd ${directory} && ${downloads.join(' && ')} && chown -R candidate .`),
    onHost(first, `${adminKubectl} create -f /tmp/pods.yaml && rm /tmp/pods.yaml`),
    lacksModule && onHost(second, 'sed -i /br_netfilter/d /etc/modules-load.d/k8s.conf && modprobe -r br_netfilter'),
  ];
}

function buildCniTask(spec: CniSpec): TaskContent {
  const { namespace, requirement, lacksModule } = spec;
  const [first, second] = hosts;
  const flannelFiles = listFiles(spec, 'Flannel');
  const calicoFiles = listFiles(spec, 'Calico');
  return composeTask([installPlugin(spec), lacksModule && loadModule], {
    hidesFault: lacksModule,
    symptoms: lacksModule
      ? [
          { passage: 'pods#overview', tutorial: 'install', checks: ['persistent'] },
          { passage: 'pod-networks#overview', tutorial: 'install' },
        ]
      : [],
    profile: 'bare',
    verify: verifyNetwork(spec),
    host: first,
    hosts: [second],
    files: { 'pods.yaml': toYaml(...listObjects(spec)) },
    hostFiles: [{ file: 'pods.yaml', host: first, path: '/tmp/pods.yaml' }],
    prepare: createCluster(spec),
    context: [
      `A new cluster has no Pod network. ${code(directory)} on ${code(first)} contains the unmodified manifests of Flannel (${codeList(flannelFiles)}) and Calico (${codeList(calicoFiles)}).`,
    ],
    constraints: [`Do not install both plugins, or modify the objects in namespace ${code(namespace)}.`],
    docs: [
      createClusterDocs('Installing a Pod network add-on'),
      kubernetesDocs(
        'Installing Addons',
        'concepts/cluster-administration/addons',
        'addons',
        'Networking and Network Policy',
      ),
      lacksModule &&
        kubernetesDocs('Container Runtimes', 'setup/production-environment/container-runtimes', 'container runtimes'),
    ],
    minPoints: [requireToPass('requirement'), requireToPass('nodes', 'traffic')],
    hints: [
      gradedBy(
        requirement &&
          'Read both sets of manifests: the kinds that they create, their permissions, and their CNI configuration.',
        'network',
      ),
      gradedBy(
        'The Pod CIDR is `podSubnet` in the ConfigMap `kubeadm-config`. Compare it with the CIDR in the manifest.',
        'network',
      ),
    ],
    checks: [
      singlePluginCheck,
      protectObjects(
        `The objects in namespace ${namespace} are unchanged`,
        'The waiting Pods start by themselves when the Pod network is available.',
        5,
        { namespace, allowRecreate: true },
        requirement === 'policies' && { resource: 'networkpolicies.networking.k8s.io', namespace, forbidNew: true },
      ),
    ],
    violations: [
      taskScript(
        'both',
        'You installed both plugins, so the names of their CNI configuration files decide which one is used.',
        install(spec, spec.plugin === 'Flannel' ? 'Calico' : 'Flannel'),
        'sleep 30',
      ),
    ],
    breaks: { both: ['constraints', requirement === 'no-crds' && 'requirement'] },
    exemptions: [{ proof: 'widening', reason: 'The roles come from the manifests of the plugins.' }],
  });
}

export const installCniGoal = defineGoal<CniSpec>({
  id: 'install-cni',
  draw(draw, level) {
    const requirement = draw.pick(
      level === 2 ? ['policies', 'policies', 'no-crds', 'node-ranges'] : ['policies', 'no-crds', 'node-ranges'],
    );
    const plugin = requirement === 'policies' ? 'Calico' : 'Flannel';
    return {
      podCidr: drawPodCidr(draw),
      namespace: draw.name(namespaceNames),
      app: draw.name(serverNames),
      plugin,
      ...(level > 1 && { requirement }),
      usesOperator: level === 3 || (level === 2 && draw.chance(0.7)),
      lacksModule: level === 3 && plugin === 'Flannel',
    };
  },
  outline: ({ plugin, requirement, usesOperator, lacksModule }) => ({
    title: requirement ? 'Choose and install a CNI plugin' : 'Install a CNI plugin',
    skills: ['extension-interfaces', lacksModule && 'host-preparation'],
    minutes: (requirement ? 7 : 4) + (plugin === 'Calico' && usesOperator ? 2 : 0) + (lacksModule ? 3 : 0),
    shape: [plugin, requirement, plugin === 'Calico' && usesOperator && 'operator', lacksModule && 'module'],
  }),
  build: buildCniTask,
});
