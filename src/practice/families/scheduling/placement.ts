// What the goals of the family have in common: the starting state, and the checks of where Pods run and why.

import type { Container, PodSpec } from '#kubernetes/apis/types.ts';
import type { CheckCondition } from '../../labs/checks/condition.ts';
import type { ProtectedSelection } from '../../labs/checks/protection/spec.ts';
import { asSlight, constraintCheck, protectObjects, type TaskCheck } from '../checks.ts';
import {
  appArguments,
  appManifest,
  createRolloutCheck,
  deploymentTarget,
  drawTaskApp,
  expectOfPods,
  showApp,
  showRollout,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import type { TaskDraw } from '../draw.ts';
import type { TaskContent, TaskScript } from '../family.ts';
import { type Manifest, namespaceManifest, toYaml } from '../manifests.ts';
import { script, spareScript, stepComment, tableColumns, withOutput } from '../scripts.ts';
import { type OptionalItems, paragraph, presentItems } from '../text.ts';

export interface PlacementSpec extends TaskApp {
  /** The node on which the Pods must end up. */
  target: string;
  /** The worker node on which they start. */
  other: string;
}

export function drawPlacement(draw: TaskDraw, replicas = draw.int(2, 3)): PlacementSpec {
  const [target, other] = draw.pick([
    ['node01', 'node02'],
    ['node02', 'node01'],
  ]);
  return { ...drawTaskApp(draw, replicas), target, other };
}

const nodeLabels = [
  { key: 'disktype', values: ['ssd', 'nvme', 'hdd'] },
  { key: 'hardware', values: ['gpu', 'fpga', 'general'] },
  { key: 'network', values: ['fiber', 'copper', 'wireless'] },
  { key: 'rack', values: ['north', 'east', 'south'] },
  { key: 'pool', values: ['batch', 'realtime', 'shared'] },
];

export interface NodeLabel {
  key: string;
  value: string;
  /** Two more values of the same key. */
  second: string;
  third: string;
}

export function drawNodeLabel(draw: TaskDraw): NodeLabel {
  const key = draw.name(nodeLabels.map((label) => label.key));
  const [value = '', second = '', third = ''] = nodeLabels.find((label) => label.key === key)?.values ?? [];
  return { key, value, second, third };
}

export const pairOf = ({ key, value }: { key: string; value: string }): string => `${key}=${value}`;

export const labelNode = (node: string, ...changes: string[]): string =>
  `kubectl label node ${node} ${changes.join(' ')} --overwrite`;

export const pinTo = (node: string): Partial<PodSpec> => ({ nodeSelector: { 'kubernetes.io/hostname': node } });

/** With the `Recreate` strategy, old Pods never keep new ones from being scheduled. */
export function recreatedApp(app: TaskApp, pod?: Partial<PodSpec>, container?: Partial<Container>): Manifest {
  const manifest = appManifest(app, pod, container);
  return { ...manifest, spec: Object.assign({ strategy: { type: 'Recreate' } }, manifest.spec) };
}

/** Starts every Pod of the Deployment on the other node, so that the task is not solved by chance. */
export function startOnOtherNode(
  spec: PlacementSpec,
  setup: OptionalItems<Manifest>,
  ...prepare: OptionalItems<string>
): Pick<TaskContent, 'namespace' | 'setup' | 'files' | 'prepare'> {
  return {
    namespace: spec.namespace,
    setup: [namespaceManifest(spec.namespace), ...setup],
    files: { 'app.yaml': toYaml(recreatedApp(spec)) },
    prepare: [
      'settle',
      `kubectl cordon ${spec.target}`,
      'kubectl apply -f app.yaml',
      'settle',
      `kubectl uncordon ${spec.target}`,
      ...prepare,
    ],
  };
}

/** Removes all Pods of a Deployment at once. */
export const stopApp = ({ app, namespace }: Omit<TaskApp, 'replicas'>): string[] => [
  `kubectl scale deployment ${app} -n ${namespace} --replicas=0`,
  'sleep 1',
  `kubectl delete pods -n ${namespace} -l app=${app} --force --grace-period=0`,
];

export const scaleApp = ({ app, namespace }: TaskApp, replicas: number): string =>
  `kubectl scale deployment ${app} -n ${namespace} --replicas=${replicas}`;

export const showNodesOfPods = ({ app, namespace }: TaskApp): string =>
  withOutput(`kubectl get pods -n ${namespace} -l app=${app} -o wide`, tableColumns('READY', 'STATUS', 'NODE'));

export const showPlacement = (spec: TaskApp): string => script(showRollout(spec), showNodesOfPods(spec));

/** The last step of a task on scheduling rules. */
export const verifyPlacement = (spec: TaskApp, title: string, hasAffinity = false): string =>
  script(
    stepComment(
      title,
      paragraph(
        'Pods can be on the right node by chance, so compare the rules with the task.',
        hasAffinity && '`describe` omits the affinity.',
      ),
    ),
    showApp(spec, 'Node-Selectors:|Tolerations:|Topology Spread|^ {19}\\S+(?::No|:Prefer| op=|=)'),
    hasAffinity &&
      withOutput(
        `kubectl get ${appArguments(spec)} -o yaml | yq .spec.template.spec.affinity`,
        'Affinity:|Execution:|: \\S|- \\S|^null',
      ),
    showPlacement(spec),
  );

export const controlPlaneRole = 'node-role.kubernetes.io/control-plane';

export const podTemplate = 'object.spec.template.spec';

/** CEL for each part of the Pod template that affects scheduling. It is empty if the template lacks that part. */
export const schedulingRules = {
  'a nodeName': 'nodeName(object)',
  'a nodeSelector': `${podTemplate}.?nodeSelector.orValue({})`,
  'a required node affinity': 'nodeSelectorTerms(object)',
  'a preferred node affinity': 'preferredTerms(object, "nodeAffinity")',
  'a required Pod affinity': 'requiredTerms(object, "podAffinity")',
  'a preferred Pod affinity': 'preferredTerms(object, "podAffinity")',
  'a required Pod anti-affinity': 'requiredTerms(object, "podAntiAffinity")',
  'a preferred Pod anti-affinity': 'preferredTerms(object, "podAntiAffinity")',
  'a topology spread constraint': 'spreadConstraints(object)',
  'a toleration': 'tolerations(object)',
};

export const otherRulesConstraint = 'Do not add tolerations or other scheduling rules.';

/** Grades `otherRulesConstraint`. A rule of the wrong kind in place of the `required` ones is a mistake in its item only. */
export function forbidOtherScheduling(
  { app, namespace }: TaskApp,
  ...required: (keyof typeof schedulingRules)[]
): TaskCheck {
  const names = Object.entries(schedulingRules).map(([name, rules]) => `size(${rules}) > 0 ? "${name}" : ""`);
  const present = `[${names.join(', ')}].filter(name, name != "")`;

  return asSlight(
    constraintCheck(
      deploymentTarget(app, namespace),
      'other-rules',
      'The Pod template has no other scheduling rules',
      'Each additional rule changes where the Pods can run.',
      {
        that: `[${present}].all(names, names.all(name, name in ${JSON.stringify(required)}) || size(names) == 1 && names != ["a toleration"])`,
        expect: 'no other scheduling rules',
        found: present,
      },
    ),
  );
}

/** Grades `ensureAvailable` for a Deployment that is available at the start. */
export const createAvailableCheck = (spec: TaskApp, ...conditions: CheckCondition[]): TaskCheck => ({
  ...createRolloutCheck(
    spec,
    {
      title: `All replicas of ${spec.app} are available`,
      why: 'A rule that no node satisfies leaves the new Pods Pending.',
      weight: 12,
    },
    ...conditions,
  ),
  kept: true,
  needs: ['*'],
});

export const fewerReplicasScript = (spec: TaskApp, solution: string): TaskScript =>
  spareScript('rollout', solution, scaleApp(spec, spec.replicas - 1));

export const createPlacedCheck = (spec: PlacementSpec): ReturnType<typeof createRolloutCheck> =>
  createRolloutCheck(
    spec,
    {
      title: `All replicas of ${spec.app} run on a suitable node`,
      why: 'A Pod stays Pending unless one node meets all of its requirements.',
      weight: 30,
    },
    expectOfPods(
      `nodeName(p) == "${spec.target}"`,
      `all Pods on ${spec.target}`,
      'p.spec.?nodeName.orValue("not scheduled")',
    ),
  );

/** Grades "Do not modify the nodes", except for the fields of the target node that the task changes. */
export const protectNodes = (
  { target }: PlacementSpec,
  changed: OptionalItems<string> = [],
  ...others: OptionalItems<ProtectedSelection>
): TaskCheck =>
  protectObjects(
    `Nothing else is changed on the nodes${others.length > 0 ? ' or in the protected workloads' : ''}`,
    others.length > 0
      ? 'A change to a node affects every workload on it, and an unrelated change to a workload can break it.'
      : 'The labels, taints and schedulability of a node affect every workload in the cluster.',
    15,
    { resource: 'nodes', except: [target] },
    { resource: 'nodes', name: target, ignore: presentItems(changed) },
    ...others,
  );

export const placementDocs = (section: string) =>
  kubernetesDocs(
    'Assigning Pods to Nodes',
    'concepts/scheduling-eviction/assign-pod-node',
    'assign pods to nodes',
    section,
  );

/** The concept page has no example of a `nodeSelector`. */
export const nodeSelectorDocs = kubernetesDocs(
  'Assign Pods to Nodes',
  'tasks/configure-pod-container/assign-pods-nodes',
  'assign pods to nodes',
  'Create a pod that gets scheduled to your chosen node',
);

export const ensureAvailable = ({ replicas }: TaskApp): string =>
  `Ensure that ${replicas === 1 ? 'its Pod is' : `${replicas === 2 ? 'both' : `all ${replicas}`} replicas are`} updated and available.`;
