// The goal `init`: create a cluster with `kubeadm init`, and make it usable.
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import { asSetting } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { mergeFields, toYaml } from '../manifests.ts';
import { namespaceNames } from '../names.ts';
import { heredoc, onHost, script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, codeList, gradedBy } from '../text.ts';
import { drawOptionalSettings, type InitSetting, podCidrSetting } from './initSettings.ts';
import { createJoinCommand, runJoinCommand } from './join.ts';
import {
  createClusterDocs,
  describeFlannelNetwork,
  dnsIsAvailable,
  dnsTarget,
  drawPodCidr,
  flannelCidr,
  flannelConfigTarget,
  flannelUrl,
  nodesAreReady,
  prepareForKubeadm,
} from './newCluster.ts';

interface InitSpec {
  podCidr: string;
  apiName: string;
  settings: InitSetting[];
  installsNetwork: boolean;
  finish?: 'untaint' | 'join';
}

const host = 'n1';
const worker = 'n2';
const hostAddress = '172.30.3.11';
const manifestPath = '/opt/network/kube-flannel.yml';
const kubectl = 'sudo kubectl --kubeconfig /etc/kubernetes/admin.conf';

const formatInit = (settings: readonly InitSetting[]): string =>
  `sudo kubeadm init ${settings.map(({ flag, value }) => `--${flag}=${value}`).join(' ')}`;

function initialize({ settings }: InitSpec): Subtask {
  const configuration = mergeFields(
    { apiVersion: 'kubeadm.k8s.io/v1beta4', kind: 'ClusterConfiguration' },
    ...settings.map(({ fields }) => fields),
  );
  const omitted = settings.at(-1);
  return {
    id: 'init',
    steps: [
      `Initialize a cluster on ${code(host)} with ${joinWithAnd(settings.map(({ name, value }) => `${name} ${code(value)}`))}.`,
    ],
    passage: 'kubeadm-init#overview',
    checks: [
      {
        id: 'settings',
        kind: 'host',
        title: 'The control plane runs with the required settings',
        why: 'These settings end up in certificates, component flags and allocated addresses, so they are hard to change later.',
        weight: 50,
        host,
        run: {
          configuration: `${kubectl} get configmap kubeadm-config -n kube-system -o jsonpath={.data.ClusterConfiguration}`,
          ranges: `${kubectl} get servicecidr kubernetes -o jsonpath={.spec.cidrs[0]}`,
        },
        conditions: settings.map(({ flag, name, value, condition }) =>
          asSetting(flag, `The cluster has ${name} ${value}`, condition),
        ),
      },
    ],
    run: script(
      stepComment(
        'Initialize the cluster',
        '`kubeadm init --help` lists a flag for each setting. Check them before you run it, because a correction needs `kubeadm reset`.',
      ),
      withOutput(onHost(host, formatInit(settings)), 'initialized successfully'),
    ),
    also: [
      taskScript(
        'file',
        'Alternative: Write the settings to a `ClusterConfiguration`, and pass it with `kubeadm init --config`. This is required for settings that have no flag, and the file can be reused.',
        heredoc(`ssh ${host} 'cat > cluster.yaml'`, toYaml(configuration)),
        onHost(host, 'sudo kubeadm init --config cluster.yaml'),
      ),
    ],
    wrong: [
      taskScript(
        'omitted',
        `The cluster lacks the required ${code(`--${omitted?.flag}`)}. Run \`kubeadm reset\` before you try again.`,
        onHost(host, formatInit(settings.slice(0, -1))),
      ),
    ],
    hint: `Use ${codeList(settings.map(({ flag }) => `--${flag}`))}. After a failed or wrong attempt, run \`sudo kubeadm reset\` first.`,
    explanation:
      'kubeadm writes its settings to the certificates, the static Pod manifests and the ConfigMap `kubeadm-config`. A second `kubeadm init` that ignores the preflight errors reuses the old certificates and etcd data, so it does not correct them.',
  };
}

const copyKubeconfig = 'mkdir -p .kube && sudo cp /etc/kubernetes/admin.conf .kube/config';

const configureKubectl: Subtask = {
  id: 'kubeconfig',
  steps: [
    `Ensure that the user \`candidate\` can run \`kubectl\` on ${code(host)} without \`sudo\` or flags, also in a new shell.`,
  ],
  passage: 'kubeadm-init#configure-kubectl',
  checks: [
    {
      id: 'kubeconfig',
      kind: 'host',
      needs: ['settings'],
      title: 'The user candidate can run kubectl',
      why: 'Only root can read admin.conf, so a regular user needs a separate kubeconfig.',
      weight: 20,
      host,
      run: { nodes: 'su - candidate -c "kubectl get nodes"' },
      conditions: [
        {
          that: 'nodes.status == 0',
          expect: 'kubectl get nodes working for candidate',
          found: 'nodes.stderr.contains("localhost:8080") ? "candidate has no kubeconfig" : "kubectl fails"',
        },
      ],
    },
  ],
  run: script(
    stepComment('Set up kubectl for your user', '`kubeadm init` prints equivalent commands at its end.'),
    onHost(host, `${copyKubeconfig} && sudo chown candidate: .kube/config`),
  ),
  also: [
    taskScript(
      'variable',
      'Exports `KUBECONFIG` in a startup file of the shell.',
      onHost(
        host,
        'sudo install -o candidate -m 600 /etc/kubernetes/admin.conf admin.conf && echo "export KUBECONFIG=$HOME/admin.conf" >> .profile',
      ),
    ),
  ],
  wrong: [
    taskScript('owner', 'You copied the kubeconfig, but it is still owned by root.', onHost(host, copyKubeconfig)),
  ],
  hint: 'At its end, `kubeadm init` prints the three commands that set up a kubeconfig for a regular user.',
  explanation:
    'kubectl reads `~/.kube/config`. A copy that is made with `sudo` belongs to root until you change its owner.',
};

function installNetwork({ podCidr }: InitSpec): Subtask {
  const apply = `${kubectl} apply -f ${manifestPath}`;
  return {
    id: 'network',
    steps: [
      `Install the Pod network add-on from ${code(manifestPath)}, which is configured for this Pod CIDR. Ensure that CoreDNS is available.`,
    ],
    passage: 'kubeadm-init#install-a-pod-network-add-on',
    checks: [
      {
        id: 'network',
        kind: 'converge',
        needs: ['settings'],
        title: 'The Pod network and CoreDNS are available',
        why: 'Without a Pod network add-on, only Pods that use the host network can start.',
        weight: 25,
        resource: 'nodes',
        with: {
          dns: dnsTarget,
          config: flannelConfigTarget,
          flannel: { resource: 'daemonsets.apps', namespace: 'kube-flannel', name: 'kube-flannel-ds' },
        },
        within: 120,
        hold: 0,
        conditions: [
          nodesAreReady,
          dnsIsAvailable,
          {
            that: 'rolloutComplete(flannel)',
            expect: 'a ready Flannel Pod on each node',
            found: `flannel == null ? "the DaemonSet kube-flannel-ds does not exist" : describeRollout(flannel) + ${describeFlannelNetwork}`,
            main: true,
          },
        ],
      },
    ],
    run: onHost(host, apply),
    worked: script(stepComment('Install the Pod network add-on'), onHost(host, `kubectl apply -f ${manifestPath}`)),
    verify: onHost(host, 'kubectl get deployment coredns -n kube-system'),
    wrong: [
      taskScript(
        'upstream',
        `You installed the upstream manifest, whose network is ${code(flannelCidr)} instead of ${code(podCidr)}.`,
        onHost(host, `${kubectl} apply -f ${flannelUrl}`),
      ),
    ],
    hint: `Install the add-on with ${code(`kubectl apply -f ${manifestPath}`)}.`,
    explanation:
      'A node stays `NotReady`, and CoreDNS `Pending`, until an add-on has written a CNI configuration to `/etc/cni/net.d`.',
  };
}

const allowPods: Subtask = {
  id: 'taint',
  steps: [`Allow Pods without tolerations to run on ${code(host)}.`],
  passage: 'kubeadm-init#common-mistakes',
  checks: [
    {
      id: 'schedulable',
      kind: 'converge',
      needs: ['settings'],
      title: 'The node accepts ordinary Pods',
      why: 'kubeadm taints a control plane node, so a cluster with one node cannot run ordinary Pods.',
      weight: 15,
      resource: 'nodes',
      name: host,
      within: 0,
      hold: 0,
      conditions: [
        {
          that: '!isCordoned(object) && taints(object).all(t, t.effect == "PreferNoSchedule" || t.key.startsWith("node.kubernetes.io/"))',
          expect: 'no taint that keeps Pods off the node',
          found: 'describeTaints(object)',
        },
      ],
    },
  ],
  run: onHost(host, `${kubectl} taint node ${host} node-role.kubernetes.io/control-plane-`),
  worked: script(
    stepComment('Remove the control plane taint', 'A trailing `-` removes a taint.'),
    withOutput(onHost(host, `kubectl describe node ${host}`), '(\\S+control-plane:NoSchedule)'),
    onHost(host, `kubectl taint node ${host} node-role.kubernetes.io/control-plane-`),
  ),
  verify: onHost(host, `kubectl describe node ${host} | grep Taints`),
  wrong: [
    taskScript(
      'uncordon',
      'The node still has the control plane taint, which uncordoning does not remove.',
      onHost(host, `${kubectl} uncordon ${host}`),
    ),
  ],
  hint: 'A trailing `-` removes a taint: `kubectl taint node NAME KEY-`.',
  explanation: 'The taint `node-role.kubernetes.io/control-plane:NoSchedule` reserves the node for the control plane.',
};

const joinWorker: Subtask = {
  id: 'join',
  steps: [`Join ${code(worker)} to the cluster as a worker node.`],
  passage: 'kubeadm-join#join-a-node',
  checks: [
    {
      id: 'worker',
      kind: 'converge',
      needs: ['settings'],
      title: 'The second host is a worker node',
      why: 'A host becomes a node only when its kubelet has registered with the API server.',
      weight: 20,
      resource: 'nodes',
      name: worker,
      within: 120,
      hold: 0,
      conditions: [
        {
          that: '!("node-role.kubernetes.io/control-plane" in object.metadata.labels)',
          expect: 'a worker node',
          found: '"a node with the label node-role.kubernetes.io/control-plane"',
          why: '`kubeadm join --control-plane` also starts an API server and an etcd member.',
        },
      ],
    },
  ],
  run: script(
    stepComment('Join the worker node', 'This prints the join command again, with a new token.'),
    createJoinCommand(host),
    runJoinCommand(worker),
  ),
  wrong: [
    taskScript(
      'no-sudo',
      'You ran `kubeadm join` without `sudo`, so its preflight checks failed.',
      `ssh ${worker} "$(ssh ${host} sudo kubeadm token create --print-join-command)"`,
    ),
  ],
  hint: '`kubeadm token create --print-join-command` prints the join command again.',
  explanation:
    'The join command has the address of the API server, a bootstrap token, and the hash of the CA certificate.',
};

function buildInitTask(spec: InitSpec): TaskContent {
  const { podCidr, apiName, settings, installsNetwork, finish } = spec;
  const hosts = finish === 'join' ? [host, worker] : [host];
  const hasEndpoint = settings.some(({ flag }) => flag === 'control-plane-endpoint');
  return composeTask(
    [
      initialize(spec),
      configureKubectl,
      installsNetwork && installNetwork(spec),
      finish && (finish === 'join' ? joinWorker : allowPods),
    ],
    {
      profile: 'bare',
      verify: script(
        stepComment(
          'Verify the nodes and the settings',
          !installsNetwork && 'The node stays NotReady until a Pod network add-on is installed.',
        ),
        `sleep ${installsNetwork ? 75 : 25}`,
        withOutput(onHost(host, 'kubectl get nodes'), tableColumns('STATUS', 'ROLES')),
        withOutput(
          onHost(host, 'kubectl get configmap kubeadm-config -n kube-system -o yaml'),
          ...settings.map(({ value }) => `${value}$`),
        ),
      ),
      host,
      ...(finish === 'join' && { hosts: [worker] }),
      context: [
        `${codeList(hosts)} ${hosts.length > 1 ? 'are' : 'is'} prepared for kubeadm.`,
        hasEndpoint && `The name ${code(apiName)} resolves to ${code(host)}.`,
        !installsNetwork && 'A Pod network add-on will be installed later.',
      ],
      prepare: [
        ...hosts.map(prepareForKubeadm),
        ...hosts.map((each) => hasEndpoint && onHost(each, `echo "${hostAddress} ${apiName}" >> /etc/hosts`)),
        installsNetwork &&
          onHost(
            host,
            `mkdir /opt/network && curl -fsSL ${flannelUrl} | sed s,${flannelCidr},${podCidr}, > ${manifestPath}`,
          ),
      ],
      docs: [
        createClusterDocs('Initializing your control-plane node'),
        finish === 'untaint' && createClusterDocs('Control plane node isolation'),
        kubernetesDocs('kubeadm init', 'reference/setup-tools/kubeadm/kubeadm-init', 'kubeadm init'),
        finish === 'join' &&
          kubernetesDocs(
            'Adding Linux worker nodes',
            'tasks/administer-cluster/kubeadm/adding-linux-nodes',
            'adding linux worker nodes',
          ),
      ],
      hints: [gradedBy('`kubeadm init --help` lists a flag for each setting.', 'settings')],
      ...(installsNetwork && {
        exemptions: [{ proof: 'widening', reason: "The roles come from Flannel's manifest." }],
      }),
    },
  );
}

export const initGoal = defineGoal<InitSpec>({
  id: 'init',
  draw(draw, level) {
    const podCidr = drawPodCidr(draw);
    const apiName = `api.${draw.name(namespaceNames)}.lab`;
    const untaints = level === 2 && draw.chance();
    return {
      podCidr,
      apiName,
      settings: [podCidrSetting(podCidr), ...draw.sample(drawOptionalSettings(draw, apiName), untaints ? 1 : level)],
      installsNetwork: level > 1,
      ...(untaints && { finish: 'untaint' }),
      ...(level === 3 && { finish: 'join' }),
    };
  },
  outline: ({ settings, installsNetwork, finish }) => ({
    title: 'Create a cluster with kubeadm',
    skills: ['kubeadm', installsNetwork && 'extension-interfaces'],
    minutes: 3 + settings.length + (installsNetwork ? 2 : 0) + (finish === 'join' ? 3 : finish ? 1 : 0),
    shape: [...settings.map(({ flag }) => flag), installsNetwork && 'network', finish],
  }),
  build: buildInitTask,
});
