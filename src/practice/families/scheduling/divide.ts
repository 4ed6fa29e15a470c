// The goal that divides the allocatable resources of a node among the replicas of a Deployment.

import type { CheckCondition } from '../../labs/checks/condition.ts';
import type { TaskCheck } from '../checks.ts';
import { appArguments, createRolloutCheck, describeApp, expectOfPods } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskScript } from '../family.ts';
import { namespaceManifest } from '../manifests.ts';
import { script, spareScript, stepComment, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph } from '../text.ts';
import {
  createPlacedCheck,
  drawPlacement,
  ensureAvailable,
  type PlacementSpec,
  pinTo,
  protectNodes,
  recreatedApp,
  scaleApp,
  showPlacement,
} from './placement.ts';

type NodeResource = 'cpu' | 'memory';

interface DivisionSpec extends PlacementSpec {
  resources: NodeResource[];
  hasInitContainer: boolean;
  /** The least percentage that must stay unrequested. The most is 15 points higher. */
  spare: number;
}

const range = 15;
const oversized = { cpu: '1200m', memory: '2560Mi' };
const describeResources = ({ resources }: DivisionSpec): string =>
  resources.map((name) => (name === 'cpu' ? 'CPU' : name)).join(' and ');

const units = { cpu: 'm', memory: 'Mi' };

/** Reads the node's figures from `kubectl describe`, in millicores or MiB. */
function computeShare({ target, replicas }: DivisionSpec, name: NodeResource, percent: number): string {
  const [total, used] = name === 'cpu' ? ['$2 * 1000', '($2 ~ /m$/ ? $2 + 0 : $2 * 1000)'] : ['$2 / 1024', '$2 + 0'];
  const read = (program: string): string => `$(kubectl describe node ${target} | awk '${program}')`;
  return script(
    `${name}_total=${read(`$1 == "${name}:" {total = ${total}} END {print int(total)}`)}`,
    `${name}_used=${read(`$1 == "${name}" {print ${used}}`)}`,
    `${name}=$(((${name}_total * ${percent} / 100 - ${name}_used) / ${replicas}))`,
  );
}

function describeShare({ replicas }: DivisionSpec, name: NodeResource, percent: number): string {
  const amount = (variable: string): string => `\${${variable}}${units[name]}`;
  return `${name === 'cpu' ? 'CPU' : 'Memory (1Mi is 1024Ki)'}: (${percent}% of ${amount(`${name}_total`)} − ${amount(`${name}_used`)}) / ${replicas} = ${amount(name)}.`;
}

const showRequests = ({ target, resources }: DivisionSpec): string =>
  withOutput(
    `kubectl describe node ${target} | grep -A 5 'Allocated resources'`,
    'Resource +Requests',
    `^ +(?:${resources.join('|')}) `,
  );

function divide(spec: DivisionSpec, percent: number, includesInit = spec.hasInitContainer): string {
  const { app, resources, replicas, target, spare } = spec;
  const requests = resources.map((name) => `${name}=\${${name}}${units[name]}`).join(',');
  const container = spec.hasInitContainer && !includesInit ? ` -c ${app}` : '';
  return script(
    stepComment('Scale the Deployment to zero', 'The node then shows only the requests of the other Pods.'),
    scaleApp(spec, 0),
    'sleep 10',
    stepComment(
      'Calculate the share of one Pod',
      paragraph(
        `The requests must total ${100 - spare - range}% to ${100 - spare}% of Allocatable, so aim for ${percent}%. Subtract the current requests, and divide by the number of replicas.`,
        ...resources.map((name) => describeShare(spec, name, percent)),
      ),
    ),
    withOutput(
      `kubectl describe node ${target} | grep -A 6 Allocatable:`,
      'Allocatable:',
      `^ +(?:${resources.join('|')}):`,
    ),
    showRequests(spec),
    ...resources.map((name) => computeShare(spec, name, percent)),
    stepComment(
      'Set the requests, and scale up again',
      includesInit && 'Without `-c`, the command changes all containers, including the init container.',
    ),
    `kubectl set resources ${appArguments(spec)}${container} --requests=${requests}`,
    scaleApp(spec, replicas),
  );
}

function expectSpare({ target, spare }: DivisionSpec, name: NodeResource): CheckCondition {
  const requestOf = `request(c, "${name}").asApproximateFloat()`;
  const onNode = `all.filter(p, nodeName(p) == "${target}" && p.status.phase in ["Pending", "Running"])`;
  const requested = `${onNode}.map(p, p.spec.containers.map(c, ${requestOf}).sum()).sum()`;
  const percent = `(100.0 - 100.0 * ${requested} / quantity(node.status.allocatable.${name}).asApproximateFloat())`;
  return {
    that: `[${percent}].all(free, free > ${spare - 0.01} && free < ${spare + range + 0.01})`,
    expect: `${spare}% to ${spare + range}% of the allocatable ${name} unrequested`,
    found: `string(double(int(10.0 * ${percent})) / 10.0) + "%"`,
  };
}

function createDivisionChecks(spec: DivisionSpec): TaskCheck[] {
  const { app, namespace, target, resources, hasInitContainer } = spec;
  const request = (list: string, name: string): string => `request(p.spec.${list}[0], "${name}")`;
  const equalInit = resources.map((name) =>
    expectOfPods(
      `${request('initContainers', name)} == ${request('containers', name)}`,
      `the same ${name} request for both containers`,
      'allContainers(p).map(c, c.name + " with " + describeResources(c)).join("; ")',
    ),
  );
  const shares = createRolloutCheck(
    spec,
    {
      title: 'The requests leave the required reserve',
      why: 'Low requests let the scheduler overcommit the node, and high requests leave no room for other Pods.',
      weight: 50,
    },
    ...resources.map((name) => expectSpare(spec, name)),
  );
  const placed = createPlacedCheck(spec);

  return [
    { ...placed, conditions: [...placed.conditions, ...(hasInitContainer ? equalInit : [])] },
    {
      ...shares,
      needs: ['rollout'],
      id: 'reserve',
      within: 45,
      with: { ...shares.with, all: { resource: 'pods' }, node: { resource: 'nodes', name: target } },
    },
    protectNodes(spec, [], {
      resource: 'deployments.apps',
      namespace,
      name: app,
      ignore: ['containers', 'initContainers'].flatMap((list) =>
        resources.map((name) => `spec.template.spec.${list}.*.resources.requests.${name}`),
      ),
      allowRecreate: true,
    }),
  ];
}

const listDivisionMistakes = (spec: DivisionSpec, percent: number): TaskScript[] => [
  taskScript('too-low', 'You used low requests, which fit but leave half of the node unrequested.', divide(spec, 50)),
  taskScript(
    'limits',
    'You also added limits, which the task does not ask for.',
    divide(spec, percent),
    `kubectl set resources deployment ${spec.app} -n ${spec.namespace} --limits=${spec.resources.map((name) => `${name}=${oversized[name]}`).join()}`,
  ),
  spec.hasInitContainer
    ? taskScript('init-container', 'You left the high requests of the init container.', divide(spec, percent, false))
    : taskScript('no-reserve', 'You divided the whole node among the Pods, and left no reserve.', divide(spec, 99)),
];

const listDivisionSteps = (spec: DivisionSpec) => [
  gradedBy(
    `Lower the ${describeResources(spec)} requests so that all Pods fit.${spec.hasInitContainer ? ' Use the same requests for the container and the init container.' : ''} ${ensureAvailable(spec)}`,
    'rollout',
  ),
  gradedBy(
    `Leave between ${spec.spare}% and ${spec.spare + range}% of the node's allocatable ${describeResources(spec)} unrequested, counting all Pods on the node.`,
    'reserve',
  ),
];

export const divideGoal = defineGoal<DivisionSpec>({
  id: 'divide-node',
  levels: [2, 3],
  draw: (draw, level) => ({
    ...drawPlacement(draw, draw.int(3, 4)),
    resources: draw.sample(['cpu', 'memory'], level === 3 ? 2 : draw.int(1, 2)),
    hasInitContainer: level === 3 || draw.chance(),
    spare: draw.pick([10, 15, 20]),
  }),
  outline: ({ resources, hasInitContainer }) => ({
    title: 'Divide the resources of a node among replicas',
    skills: ['resources'],
    minutes: 4 + resources.length * 2 + Number(hasInitContainer),
    shape: [...resources, hasInitContainer && 'init-container'],
  }),
  build(spec) {
    const { namespace, target, resources, hasInitContainer, spare, replicas } = spec;
    const requests = Object.fromEntries(resources.map((name) => [name, oversized[name]]));
    const initContainers = [{ name: 'setup', image: 'busybox:1.36', command: ['true'], resources: { requests } }];
    const percent = 100 - spare - 7;
    const initNote =
      'Without sidecars, the effective request of a Pod is the higher of its largest init container request and the sum of its container requests.';
    return {
      namespace,
      docs: [
        kubernetesDocs(
          'Resource Management for Pods and Containers',
          'concepts/configuration/manage-resources-containers',
          'resource management',
          'Container resources example',
        ),
      ],
      setup: [
        namespaceManifest(namespace),
        recreatedApp(
          spec,
          { ...pinTo(target), ...(hasInitContainer && { initContainers }) },
          { resources: { requests } },
        ),
      ],
      task: {
        context: [
          `The ${describeApp(spec)} must run on node ${code(target)}, but only one of its ${replicas} Pods fits.`,
        ],
        steps: listDivisionSteps(spec),
        passage: 'resources#overview',
        constraints: ['Do not modify the nodes, or any other settings of the Deployment.'],
      },
      hints: [
        `\`kubectl describe node ${target}\` shows \`Allocatable\` and the current requests, which include the running Pod of the Deployment.`,
        `Aim for a total of ${percent}%. Subtract the requests of the other Pods, and divide by ${replicas}.`,
        hasInitContainer && initNote,
      ],
      checks: createDivisionChecks(spec),
      solution: script(
        divide(spec, percent),
        stepComment('Verify that all Pods run and leave the reserve'),
        showPlacement(spec),
        showRequests(spec),
      ),
      wrong: [...listDivisionMistakes(spec, percent), spareScript('rollout', divide(spec, 110))],
      breaks: { '*': ['reserve'], limits: ['constraints'], 'init-container': ['rollout'] },
      explanation: [
        'The scheduler compares requests with the allocatable resources of the node, regardless of actual usage.',
        hasInitContainer && initNote,
      ],
    };
  },
});
