// The goal `usage`: find the Pod, container or node with the highest or lowest resource usage.

import type { Container } from '#kubernetes/apis/types.ts';
import { compareText } from '#lib/strings.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { askForFile } from '../fileQuestions.ts';
import { type Manifest, namespaceManifest, podManifest } from '../manifests.ts';
import { namespaceNames, neutralNames, teamNames } from '../names.ts';
import { script, stepComment, taskScript } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code } from '../text.ts';
import { createReadOnlyCheck, quickReference, readOnlyConstraint } from './common.ts';

type Metric = 'cpu' | 'memory';

interface UsageSpec {
  scope: 'namespace' | 'label' | 'containers' | 'nodes';
  metrics: Metric[];
  isLowest: boolean;
  namespace: string;
  otherNamespace: string;
  team: string;
  /** In the order of `loads`. */
  names: string[];
  /** The first runs the load with the most CPU, and the second the load with the most memory. */
  nodes: string[];
}

/** Millicores and MiB. The four extremes are different loads. The last is outside the scope, and exceeds them all. */
const loads = [
  { cpu: 380, memory: 90 },
  { cpu: 140, memory: 420 },
  { cpu: 40, memory: 150 },
  { cpu: 220, memory: 30 },
  { cpu: 500, memory: 520 },
];

const metricNames = { cpu: 'CPU', memory: 'memory' };

const indexOfExtreme = (metric: Metric, isLowest: boolean): number => (metric === 'cpu' ? 0 : 1) + (isLowest ? 2 : 0);

function listLoadPods({ scope, namespace, otherNamespace, team, names, nodes }: UsageSpec): Manifest[] {
  const containers = loads.map(
    ({ cpu, memory }, i): Container => ({
      name: names[i] ?? '',
      image: 'polinux/stress:1.0.4',
      args: ['stress', '--cpu', '1', '--vm', '1', '--vm-bytes', `${memory}M`, '--vm-hang', '0'],
      resources: { requests: { cpu: `${10 + i * 5}m`, memory: `${16 + i * 8}Mi` }, limits: { cpu: `${cpu}m` } },
    }),
  );
  if (scope === 'containers')
    return [
      podManifest(team, namespace, {
        containers: containers.slice(0, 4).toSorted((a, b) => compareText(a.name, b.name)),
      }),
    ];
  if (scope === 'nodes')
    return containers
      .slice(0, 2)
      .map((container, i) =>
        podManifest(container.name, namespace, { nodeName: nodes[i] ?? '', containers: [container] }),
      );
  return containers.map((container, i) => {
    const isOutside = i === 4;
    const isElsewhere = scope === 'label' ? i < 2 : isOutside;
    const labels = { team: isOutside ? 'batch' : team };
    return podManifest(
      container.name,
      isElsewhere ? otherNamespace : namespace,
      { containers: [{ ...container, name: 'app' }] },
      labels,
    );
  });
}

function describeScope({ scope, namespace, team }: UsageSpec) {
  return {
    namespace: {
      noun: 'Pod',
      which: `in namespace ${code(namespace)}`,
      top: `pods -n ${namespace}`,
      column: 1,
      flags: '`-n` selects the namespace',
    },
    label: {
      noun: 'Pod',
      which: `with the label ${code(`team=${team}`)}`,
      top: `pods -A -l team=${team}`,
      column: 2,
      flags: '`-A` and `-l` select labeled Pods in all namespaces',
    },
    containers: {
      noun: 'container',
      which: `of the Pod ${code(team)}`,
      top: `pod ${team} -n ${namespace} --containers`,
      column: 2,
      flags: '`--containers` prints a line for each container',
    },
    nodes: {
      noun: 'worker node',
      which: '',
      top: "nodes -l '!node-role.kubernetes.io/control-plane'",
      column: 1,
      flags: '`-l` can exclude the control plane node',
    },
  }[scope];
}

function askForExtreme(spec: UsageSpec, metric: Metric): Subtask {
  const { scope, isLowest, names, nodes } = spec;
  const { noun, which, top, column, flags } = describeScope(spec);
  const extreme = `${isLowest ? 'least' : 'most'} ${metricNames[metric]}`;
  const other = metric === 'cpu' ? 'memory' : 'cpu';
  const query = (by: Metric, lowest: boolean, target = top, field = column): string =>
    `kubectl top ${target} --sort-by=${by} --no-headers | ${lowest ? 'tail' : 'head'} -n 1 | awk '{print $${field}}'`;
  const answer = (scope === 'nodes' ? nodes : names)[indexOfExtreme(metric, isLowest)] ?? '';
  return askForFile({
    file: `${metric}.txt`,
    step: `Find the ${[noun, which].join(' ').trim()} that currently uses the ${extreme}. Write only its name to ${code(`~/${metric}.txt`)}.`,
    passage: 'usage#overview',
    subject: `the name of the ${noun} that uses the ${extreme}`,
    why: 'Requests and limits are only settings. The actual usage comes from the Metrics API.',
    as: 'names',
    nameKind: scope === 'nodes' ? 'node' : 'pod',
    answer: { names: [answer] },
    inspect: script(
      stepComment(
        `List the ${noun}s by ${metricNames[metric]} usage`,
        `${flags}, and \`--sort-by\` puts the highest value first.`,
      ),
      `kubectl top ${top} --sort-by=${metric}`,
    ),
    isCopied: true,
    note: `Copy the name from the ${isLowest ? 'last' : 'first'} row.`,
    run: query(metric, isLowest),
    wrong: [
      taskScript('metric', `You sorted by ${metricNames[other]} instead.`, query(other, isLowest)),
      taskScript(
        'order',
        'You read the wrong end of the list, which is in descending order.',
        query(metric, !isLowest),
      ),
      scope !== 'nodes' &&
        taskScript(
          'scope',
          'You compared all Pods of the cluster instead of only those that the task describes.',
          query(metric, isLowest, 'pods -A', 2),
        ),
    ],
    hint: `\`--sort-by\` accepts \`cpu\` or \`memory\`, and ${flags}.`,
    explanation:
      '`kubectl top` shows the current usage from metrics-server, which is independent of the requests and limits.',
  });
}

function buildUsageTask(spec: UsageSpec): TaskContent {
  const { scope, namespace, otherNamespace, team } = spec;
  const namespaces = scope === 'namespace' || scope === 'label' ? [namespace, otherNamespace] : [namespace];
  return composeTask(
    spec.metrics.map((metric) => askForExtreme(spec, metric)),
    {
      context: [
        'The cluster runs metrics-server.',
        scope === 'label' && `Pods with the label ${code(`team=${team}`)} run in more than one namespace.`,
        scope === 'containers' && `The Pod ${code(team)} in namespace ${code(namespace)} has several containers.`,
      ],
      constraints: [readOnlyConstraint],
      docs: [kubernetesDocs('kubectl top', 'reference/kubectl/generated/kubectl_top', 'kubectl top'), quickReference],
      hidesFault: false,
      hints: ['`kubectl top` shows the current CPU and memory usage of nodes and Pods.'],
      setup: [...namespaces.map((name) => namespaceManifest(name)), ...listLoadPods(spec)],
      prepare: ['settle', 'sleep 60'],
      checks: [createReadOnlyCheck(namespaces)],
    },
  );
}

export const usageGoal = defineGoal<UsageSpec>({
  id: 'usage',
  draw(draw, level) {
    const scopes = {
      1: ['namespace', 'nodes'],
      2: ['label', 'label', 'containers'],
      3: ['label', 'containers'],
    } as const;
    const scope = draw.pick(scopes[level]);
    return {
      scope,
      metrics: draw.sample(['cpu', 'memory'], level === 3 ? 2 : 1),
      isLowest: scope !== 'nodes' && draw.chance(0.3),
      namespace: draw.name(namespaceNames),
      otherNamespace: draw.name(namespaceNames),
      team: draw.name(teamNames),
      names: loads.map(() => draw.name(neutralNames)),
      nodes: draw.shuffle(['node01', 'node02']),
    };
  },
  outline: ({ scope, metrics }) => ({
    title: `Compare the resource usage of ${scope === 'nodes' || scope === 'containers' ? scope : 'Pods'}`,
    skills: ['resource-usage'],
    minutes: 2 + metrics.length,
    shape: [scope, ...metrics],
  }),
  build: buildUsageTask,
});
