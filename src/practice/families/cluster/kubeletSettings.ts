// The tasks of the goal `settings` that reconfigure a kubelet.
import type { TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import type { TaskDraw } from '../draw.ts';
import type { TaskContent } from '../family.ts';
import { heredoc, onHost, script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, plainText } from '../text.ts';
import { isReady } from './common.ts';

export interface KubeletSetting {
  /** The path in the KubeletConfiguration. */
  field: string;
  value: string;
  effect: string;
  /** A CEL expression for the value that the node reports as `object`. */
  actual: string;
  expected: number;
}

export function drawKubeletSettings(draw: TaskDraw, count: number): KubeletSetting[] {
  const pods = draw.pick([40, 60, 80]);
  const cpu = draw.pick([200, 250, 500]);
  const memory = draw.pick([256, 512]);
  const reserved = (resource: string): string =>
    `quantity(object.status.capacity.${resource}).sub(quantity(object.status.allocatable.${resource})).asApproximateFloat()`;
  return draw.sample<KubeletSetting>(
    [
      {
        field: 'maxPods',
        value: `${pods}`,
        effect: `run at most ${pods} Pods`,
        actual: 'int(object.status.capacity.pods)',
        expected: pods,
      },
      {
        field: 'systemReserved.cpu',
        value: `${cpu}m`,
        effect: `reserve ${code(`${cpu}m`)} of CPU for the daemons of the operating system`,
        actual: `int(${reserved('cpu')} * 1000.0 + 0.5)`,
        expected: cpu,
      },
      // The default hard eviction threshold of 100Mi is also subtracted from the capacity.
      {
        field: 'kubeReserved.memory',
        value: `${memory}Mi`,
        effect: `reserve ${code(`${memory}Mi`)} of memory for the Kubernetes system daemons`,
        actual: `int(${reserved('memory')} / 1048576.0) - 100`,
        expected: memory,
      },
    ],
    count,
  );
}

export const reconfigureLink = kubernetesDocs(
  'Reconfiguring a kubeadm cluster',
  'tasks/administer-cluster/kubeadm/kubeadm-reconfigure',
  'kubeadm reconfigure',
);

const kubeletDocs = kubernetesDocs(
  'Kubelet Configuration (v1beta1)',
  'reference/config-api/kubelet-config.v1beta1',
  'kubelet configuration',
);

const kubeletConfigPath = '/var/lib/kubelet/config.yaml';

const fileCheckId = (index: number): string => (index === 0 ? 'file' : `file-${index + 1}`);

function listKubeletChecks(node: string, settings: readonly KubeletSetting[]): TaskCheck[] {
  const inFile = settings.map(({ field, value, effect }, i): TaskCheck => {
    const actual = `host.files["${kubeletConfigPath}"].yaml.?${field.replace('.', '.?')}`;
    return {
      id: fileCheckId(i),
      kind: 'host',
      title: `The kubelet is configured to ${plainText(effect)}`,
      why: "The kubelet's flags are deprecated in favor of its configuration file.",
      weight: 30,
      host: node,
      conditions: [
        {
          that: `sameQuantity(${actual}.orValue("0"), "${value}")`,
          expect: `the field for this setting with the value ${value}`,
          found: `${actual}.orValue("it is missing")`,
        },
      ],
    };
  });

  return [
    ...inFile,
    ...settings.map(
      ({ value, actual, expected }, i): TaskCheck => ({
        id: `active-${i + 1}`,
        kind: 'converge',
        needs: ['file*'],
        title: `The node is Ready, and the value ${value} is active`,
        why: 'The kubelet reads its configuration only when it starts, and then reports the result in the status of its node.',
        weight: 25,
        resource: 'nodes',
        name: node,
        within: 45,
        conditions: [
          isReady,
          {
            that: `${actual} == ${expected}`,
            expect: `a kubelet that reports ${value} in the node status`,
            found: `string(${actual}) + "${String(value).replace(/^\d+/, '')}"`,
          },
        ],
      }),
    ),
  ];
}

const solveKubelet = (
  node: string,
  settings: readonly KubeletSetting[],
  restart: string,
): Pick<Subtask, 'run' | 'verify'> => ({
  run: script(
    stepComment(
      "Add the settings to the kubelet's configuration file",
      'The `--config` flag of the kubelet names the file.',
      kubeletDocs,
    ),
    withOutput(onHost(node, 'ps -ef | grep /usr/bin/kubelet'), '(--config=\\S+)'),
    heredoc(
      `ssh ${node} sudo tee -a ${kubeletConfigPath}`,
      settings.map(({ field, value }) => `${field.replace('.', ':\n  ')}: ${value}`).join('\n'),
    ),
    stepComment('Restart the kubelet'),
    restart,
  ),
  verify: script(
    withOutput(`kubectl get node ${node}`, tableColumns('STATUS')),
    withOutput(
      `kubectl describe node ${node}`,
      '^(?:Capacity|Allocatable):',
      ...settings.map(({ field }) => `^  ${field.split('.')[1] ?? 'pods'}:`),
    ),
  ),
});

export function buildKubeletTask(node: string, settings: readonly KubeletSetting[]): TaskContent {
  const path = kubeletConfigPath;
  const append = onHost(
    node,
    ...settings.map(
      ({ field, value }) => `printf "${field.replace('.', ':\\n  ')}: ${value}\\n" | sudo tee -a ${path}`,
    ),
  );
  const restart = script(onHost(node, 'sudo systemctl restart kubelet'), 'sleep 15');
  const subtask = {
    id: 'kubelet',
    breaks: { 'no-restart': ['active-*'], 'wrong-file': ['file*'] },
    steps: [
      ...settings.map(({ effect }, i) =>
        gradedBy(
          `${i === 0 ? `Configure the kubelet on ${code(node)}, in its configuration file,` : 'In the same file, configure it'} to ${effect}.`,
          fileCheckId(i),
        ),
      ),
      'Ensure that the change is active and that the node is `Ready`.',
    ],
    passage: 'kubelet#overview' as const,
    checks: listKubeletChecks(node, settings),
    ...solveKubelet(node, settings, restart),
    wrong: [
      taskScript(
        'no-restart',
        'You did not restart the kubelet, which reads its configuration only at startup.',
        append,
      ),
      taskScript(
        'wrong-file',
        "You edited the kubelet's kubeconfig instead of its configuration.",
        append.replaceAll(path, '/etc/kubernetes/kubelet.conf'),
      ),
    ],
    hint: `Edit ${code(path)}, and restart the kubelet.`,
    explanation:
      'The kubelet reads its configuration only when it starts. The allocatable resources of a node are its capacity, minus the reservations and the eviction threshold. `kubeadm upgrade` overwrites the file.',
  };
  return composeTask([subtask], {
    host: node,
    context: [`The node ${code(node)} has been overloaded several times.`],
    verify: stepComment('Verify that the node is Ready and reports the new values'),
    docs: [kubeletDocs, reconfigureLink],
    hints: ['`systemctl cat kubelet` shows which configuration file the kubelet reads.'],
    prepare: ['settle'],
  });
}
