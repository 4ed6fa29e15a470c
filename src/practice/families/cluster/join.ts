// The goal `join-worker`: join a host to the cluster, after fixing what its preflight checks report.

import { expectThat, expectValue, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { teamNames } from '../names.ts';
import { onHost, script, spareScript, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, paragraph } from '../text.ts';
import { isReady, isSchedulable, workerNodes } from './common.ts';

/** What makes the preflight checks of `kubeadm join` fail. */
const obstacles = {
  leftovers: {
    inject: 'kubeadm init phase certs ca && kubeadm init phase kubeconfig kubelet',
    repair: 'sudo kubeadm reset --force',
    note: 'The host has files from another cluster, which `kubeadm reset` removes.',
    passage: 'kubeadm-join#common-mistakes',
  },
  runtime: {
    inject: 'systemctl disable --now containerd',
    repair: 'sudo systemctl enable --now containerd 2>&1',
    note: 'containerd is not running. `enable --now` starts it now and at boot.',
    passage: 'nodes#repair-a-service',
  },
  forwarding: {
    inject: 'sed -i /ip_forward/d /etc/sysctl.d/k8s.conf && sysctl -w net.ipv4.ip_forward=0',
    repair: 'echo net.ipv4.ip_forward=1 | sudo tee /etc/sysctl.d/forwarding.conf && sudo sysctl --system',
    note: 'IP forwarding is disabled. A file in `/etc/sysctl.d` enables it persistently.',
    passage: 'prepare-machines#disable-swap-and-configure-the-kernel',
  },
} as const;

interface JoinSpec {
  node: string;
  obstacles: (keyof typeof obstacles)[];
  mark?: 'label' | 'taint';
  team: string;
}

export const tokenConstraint = 'Do not create a bootstrap token that never expires.';

export const tokenCheck: TaskCheck = {
  id: 'token',
  kind: 'absent',
  title: 'All bootstrap tokens expire',
  why: 'A bootstrap token lets any host join the cluster for as long as it is valid.',
  weight: 10,
  resource: 'secrets',
  namespace: 'kube-system',
  where:
    'object.type == "bootstrap.kubernetes.io/token" && !has(object.data.expiration) && object.metadata.name != "bootstrap-token-abcdef"',
  expect: 'no bootstrap token without an expiration time',
};

export const tokenViolation = taskScript(
  'endless-token',
  'You created a token that never expires.',
  onHost('controlplane', 'sudo kubeadm token create --ttl 0'),
);

export const createReadyCheck = (node: string): TaskCheck => ({
  id: 'ready',
  kind: 'converge',
  title: 'The node is Ready and schedulable',
  why: 'Pods are scheduled only on a node that is Ready and not cordoned.',
  weight: 20,
  needs: ['joined'],
  resource: 'nodes',
  name: node,
  within: 90,
  conditions: [isReady, isSchedulable],
});

export const createNodeCheck = (node: string, isControlPlane: boolean): TaskCheck => ({
  id: 'joined',
  kind: 'converge',
  title: `The host is a ${isControlPlane ? 'control plane' : 'worker'} node`,
  why: 'The scheduler places ordinary Pods only on Ready, uncordoned nodes.',
  weight: 50,
  resource: 'nodes',
  name: node,
  within: 90,
  conditions: [
    {
      that: 'conditions(object).exists(c, c.type == "Ready" && c.status != "Unknown")',
      expect: 'a node whose kubelet reports its status',
      found: 'describeCondition(object, "Ready")',
    },
    {
      ...expectThat(
        `("node-role.kubernetes.io/control-plane" in object.metadata.labels) == ${isControlPlane}`,
        `a ${isControlPlane ? 'control plane' : 'worker'} node`,
        `a node ${isControlPlane ? 'without' : 'with'} the label node-role.kubernetes.io/control-plane`,
      ),
      why: 'Only `kubeadm join --control-plane` sets up an API server and an etcd member on the node.',
    },
  ],
});

export const createJoinCommand = (host = 'controlplane'): string =>
  `command=$(ssh ${host} sudo kubeadm token create --print-join-command)`;

export const runJoinCommand = (node: string, flags = ''): string =>
  withOutput(`ssh ${node} "sudo $command${flags} 2>&1"`, 'This node has joined the cluster');

export const formatJoin = (node: string, flags = ''): string =>
  script(createJoinCommand(), runJoinCommand(node, flags));

export const waitForNode = (node: string): string => `kubectl wait --for=condition=Ready node/${node} --timeout=90s`;

const markPassages = { label: 'node-affinity#overview', taint: 'taints#overview' } as const;

function markNode({ node, mark, team }: JoinSpec): Subtask {
  const isLabel = mark === 'label';
  const text = isLabel ? `team=${team}` : `team=${team}:NoSchedule`;
  const actual = isLabel
    ? 'object.metadata.labels.filter(k, k == "team").map(k, k + "=" + object.metadata.labels[k])'
    : 'taints(object).filter(t, t.key == "team").map(t, t.key + "=" + t.value + ":" + t.effect)';
  return {
    id: 'mark',
    steps: [`Add the ${mark} ${code(text)} to the node.`],
    passage: markPassages[mark ?? 'label'],
    checks: [
      {
        id: 'mark',
        kind: 'object',
        needs: ['joined'],
        title: `The node has the ${mark}`,
        why: 'Labels and taints control which Pods are scheduled on a node.',
        weight: 15,
        resource: 'nodes',
        name: node,
        conditions: [expectValue(actual, [text], `the ${mark} ${text}`)],
      },
    ],
    run: script(stepComment(`Add the ${mark}`), `kubectl ${mark} node ${node} ${text}`),
    verify: withOutput(`kubectl describe node ${node}`, `(${text})`),
    wrong: [
      taskScript(
        'annotation',
        `You added an annotation instead of a ${mark}.`,
        `kubectl annotate node ${node} team=${team}`,
      ),
    ],
    hint: `Use ${code(`kubectl ${mark}`)} after the node has joined.`,
    explanation: `The Node object exists only after the kubelet has registered, so ${code(`kubectl ${mark}`)} comes last.`,
  };
}

const solveJoin = ({ node, obstacles: own }: JoinSpec): string =>
  script(
    stepComment('Create a new join command', 'The token in the saved command has expired.'),
    createJoinCommand(),
    own.length > 0 &&
      script(
        stepComment('Run it, and read the preflight errors'),
        withOutput(`ssh ${node} "sudo $command 2>&1 || true"`, '\\[ERROR|connect.*containerd'),
        stepComment('Fix the host', paragraph(...own.map((id) => obstacles[id].note))),
        onHost(node, ...own.map((id) => obstacles[id].repair)),
      ),
    stepComment('Join the host'),
    runJoinCommand(node),
    waitForNode(node),
  );

const showBootSettings = ['systemctl is-enabled containerd', 'grep -r ip_forward /etc/sysctl.d'];

const listJoinSteps = (spec: JoinSpec, mustPersist: boolean) => [
  gradedBy(
    `Join ${code(spec.node)} to the cluster as a worker node${spec.obstacles.length > 0 ? ', and fix any problem on the host that prevents this' : ''}.`,
    'joined',
  ),
  gradedBy(
    `Ensure that the node is \`Ready\` and not cordoned${mustPersist ? ', and that your fixes persist across reboots' : ''}.`,
    'ready',
    'persistent',
  ),
];

function joinWorker(spec: JoinSpec): Subtask {
  const { node } = spec;
  const present = spec.obstacles.map((id) => obstacles[id]);
  const repairs = present.length > 0 && onHost(node, ...present.map(({ repair }) => repair));
  const mustPersist = spec.obstacles.some((id) => id !== 'leftovers');
  const temporary = present.map(({ repair }) =>
    repair.replace('enable --now', 'start').replace(/^echo .*/, 'sudo sysctl -w net.ipv4.ip_forward=1'),
  );

  return {
    id: 'join',
    steps: listJoinSteps(spec, mustPersist),
    passage: present[0]?.passage ?? 'kubeadm-join#join-a-node',
    checks: [
      createNodeCheck(node, false),
      createReadyCheck(node),
      mustPersist && {
        id: 'persistent',
        needs: ['joined'],
        kind: 'reboot',
        title: 'The host still works after a reboot',
        why: 'A reboot discards runtime settings, and starts only the units that are enabled.',
        weight: 25,
        host: node,
        within: 30,
        hold: 0,
        conditions: [
          expectValue('host.units.containerd.active', 'active', 'an active containerd.service'),
          expectValue('host.parameters["net.ipv4.ip_forward"]', '1', 'net.ipv4.ip_forward = 1'),
        ],
      },
    ],
    run: script(repairs, formatJoin(node), waitForNode(node)),
    worked: solveJoin(spec),
    verify: script(`kubectl get node ${node}`, mustPersist && onHost(node, ...showBootSettings)),
    wrong: [
      taskScript(
        'expired',
        'You used the saved join command, whose token has expired.',
        repairs,
        `ssh ${node} "sudo timeout 20 $(ssh controlplane sudo cat /root/join.sh)"`,
      ),
      mustPersist &&
        taskScript(
          'temporary',
          'You fixed the host only until the next reboot.',
          onHost(node, ...temporary),
          formatJoin(node),
        ),
      spareScript('ready', repairs, formatJoin(node), waitForNode(node), `kubectl cordon ${node}`),
    ],
    breaks: { temporary: ['persistent'] },
    hint:
      present.length > 0
        ? 'The preflight errors of `kubeadm join` name what is wrong with the host.'
        : 'Run the printed command with `sudo` on the new host.',
    explanation:
      'A join command has the address of the API server, a bootstrap token, and the hash of the CA certificate. The token expires, after 24 hours by default.',
  };
}

function buildWorkerTask(spec: JoinSpec): TaskContent {
  const { node, mark } = spec;
  const present = spec.obstacles.map((id) => obstacles[id]);
  const subtask = joinWorker(spec);
  const task = composeTask([subtask, mark && markNode(spec)], {
    hidesFault: present.length > 0,
    symptoms:
      present.length > 0
        ? [
            { passage: 'kubeadm-join#join-a-node', tutorial: 'install' },
            spec.mark && { passage: markPassages[spec.mark], checks: ['mark'] },
          ]
        : [],
    host: node,
    verify: stepComment(
      'Verify the node',
      'It must be Ready. A fix on the host lasts only if it is in a file or an enabled unit.',
    ),
    hosts: ['controlplane'],
    context: [
      `The host ${code(node)} has a container runtime and the Kubernetes packages installed. The join command in \`/root/join.sh\` on \`controlplane\` no longer works.`,
    ],
    constraints: [tokenConstraint],
    docs: [
      kubernetesDocs(
        'Adding Linux worker nodes',
        'tasks/administer-cluster/kubeadm/adding-linux-nodes',
        'adding linux worker nodes',
      ),
    ],
    hints: [
      gradedBy(
        'On the control plane node, `kubeadm token create --print-join-command` prints a new join command.',
        'joined',
      ),
    ],
    prepare: [
      `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`,
      `kubectl delete node ${node}`,
      onHost(node, ['kubeadm reset --force', ...present.map(({ inject }) => inject)].join(' && ')),
      onHost('controlplane', 'kubeadm token create --ttl 1m --print-join-command > /root/join.sh'),
      'sleep 90',
    ],
    checks: [tokenCheck],
    violations: [tokenViolation],
  });

  // The last hint of a task with a hidden fault is shown as its cause.
  const cause = present.length > 0 && gradedBy(paragraph(...present.map(({ note }) => note)), 'joined', 'persistent');
  return { ...task, hints: [...task.hints, cause] };
}

export const joinWorkerGoal = defineGoal<JoinSpec>({
  id: 'join-worker',
  draw: (draw, level) => ({
    node: draw.pick(workerNodes),
    obstacles: draw.sample(['leftovers', 'runtime', 'forwarding'], level - 1),
    ...(draw.chance(0.7) && { mark: draw.pick(['label', 'taint']) }),
    team: draw.name(teamNames),
  }),
  outline: (spec) => ({
    title: 'Join a worker node',
    skills: ['kubeadm', spec.obstacles.some((id) => id !== 'leftovers') && 'host-preparation'],
    minutes: 4 + 2 * spec.obstacles.length,
    shape: [spec.mark],
    causes: spec.obstacles,
  }),
  build: buildWorkerTask,
});
