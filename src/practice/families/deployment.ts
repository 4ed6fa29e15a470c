// What tasks about one Deployment have in common: its manifest, commands and checks.

import type { Container, PodSpec } from '#kubernetes/apis/types.ts';
import type { CheckCondition } from '../labs/checks/condition.ts';
import { type NamedTarget, protectOtherSettings, type TaskCheck } from './checks.ts';
import type { TaskDraw } from './draw.ts';
import type { TaskScript } from './family.ts';
import { deploymentManifest, type Fields, fieldsAt, type Manifest } from './manifests.ts';
import { namespaceNames, serverNames } from './names.ts';
import { patchCommand, script, taskScript, withOutput } from './scripts.ts';
import { code, gradedBy, type OptionalItems, presentItems } from './text.ts';

/** A Deployment whose only container has the same name. */
export interface TaskApp {
  app: string;
  namespace: string;
  replicas: number;
}

export const drawTaskApp = (draw: TaskDraw, replicas = 1): TaskApp => ({
  app: draw.name(serverNames),
  namespace: draw.name(namespaceNames),
  replicas,
});

export const appImage = 'nginx:1.29';

export const describeApp = ({ app, namespace }: TaskApp): string =>
  `Deployment ${code(app)} in namespace ${code(namespace)}`;

/** The arguments that select the Deployment in a kubectl command. */
export const appArguments = ({ app, namespace }: TaskApp): string => `deployment ${app} -n ${namespace}`;

export const deploymentTarget = (name: string, namespace: string): NamedTarget => ({
  resource: 'deployments.apps',
  namespace,
  name,
});

export const appManifest = (
  { app, namespace, replicas }: TaskApp,
  pod: Partial<PodSpec> = {},
  container: Partial<Container> = {},
): Manifest =>
  deploymentManifest(app, namespace, { containers: [{ name: app, image: appImage, ...container }], ...pod }, replicas);

export const podFields = (spec: Fields): Fields => fieldsAt('spec.template.spec', spec);

export const containerFields = (name: string, fields: Fields): Fields =>
  podFields({ containers: [{ name, ...fields }] });

/** CEL for a container in the Pod template of `object`. */
export const containerNamed = (name: string): string => `container(object, "${name}")`;

/** `pod` is a strategic merge patch, in which null removes a field. */
export const patchApp = (spec: TaskApp, pod: object): string =>
  patchCommand(appArguments(spec), { spec: { template: { spec: pod } } });

export const awaitApp = (spec: TaskApp): string => `kubectl rollout status ${appArguments(spec)} --timeout=2m`;

/** Waits for the rollout in a solution, which shows only the last line. */
export const showRollout = (spec: TaskApp): string => withOutput(awaitApp(spec), 'successfully rolled out');

/** Until the old Pods are gone, `kubectl exec` and `kubectl logs` can select one of them. */
export const awaitNewPods = (spec: TaskApp): string => script(showRollout(spec), 'sleep 8');

/** Shows the lines of `kubectl describe` that match. */
export const showApp = (spec: TaskApp, ...patterns: OptionalItems<string>): string =>
  withOutput(`kubectl describe ${appArguments(spec)}`, ...patterns);

export const execInApp = ({ app, namespace }: TaskApp, command: string, container?: string): string =>
  `kubectl exec deploy/${app} -n ${namespace}${container ? ` -c ${container}` : ''} -- ${command}`;

export const pausedScript = (spec: TaskApp, solution: string): TaskScript => ({
  ...taskScript(
    'paused',
    'You changed the Deployment while it is paused, so its Pods are not replaced.',
    `kubectl rollout pause ${appArguments(spec)}`,
    solution,
  ),
  breaks: ['rolled-out', 'other-settings'],
});

export const scaledScript = (spec: TaskApp, solution: string): TaskScript => ({
  ...taskScript(
    'scaled',
    'You also changed the number of replicas.',
    solution,
    `kubectl scale ${appArguments(spec)} --replicas=0`,
  ),
  breaks: ['rolled-out', 'constraints'],
});

/** CEL for the Pods of the Deployment, in a check of `createRolloutCheck`. */
export const livePods = 'ownedPods(object, pods)';

/** A condition on each of these Pods, `p`. */
export const expectOfPods = (that: string, expect: string, found: string): CheckCondition => ({
  that: `${livePods}.all(p, ${that})`,
  expect,
  found: `${livePods}.map(p, ${found}).distinct()`,
});

/** Passes if the rollout completes and the conditions hold. The Deployment is `object`. Any scale passes without `replicas`. */
export function createRolloutCheck(
  { app, namespace, replicas }: Omit<TaskApp, 'replicas'> & Partial<TaskApp>,
  { id = 'rollout', title, why, weight }: Pick<TaskCheck, 'title' | 'why' | 'weight'> & { id?: string },
  ...conditions: OptionalItems<CheckCondition>
): TaskCheck & { kind: 'converge' } {
  const isComplete: CheckCondition = {
    that: replicas === undefined ? 'rolloutComplete(object)' : `rolloutComplete(object, ${replicas})`,
    expect: `${replicas ?? 'only'} updated and available ${replicas === 1 ? 'replica' : 'replicas'}`,
    ...(presentItems(conditions).length > 0 && {
      why: 'A change takes effect only when the new Pods are running and ready.',
    }),
  };
  return {
    id,
    kind: 'converge',
    title,
    why,
    weight,
    ...deploymentTarget(app, namespace),
    with: { pods: { resource: 'pods', namespace } },
    within: 60,
    hold: 2,
    conditions: [isComplete, ...presentItems(conditions)],
  };
}

/** For a Deployment that is healthy at the start. */
export const createKeptRolloutCheck = ({ app, namespace }: TaskApp): TaskCheck => ({
  ...createRolloutCheck(
    { app, namespace },
    {
      id: 'rolled-out',
      title: 'All replicas are up to date and available',
      why: 'A change to the Pod template takes effect only when new Pods have replaced the old ones.',
      weight: 15,
    },
  ),
  kept: true,
  within: 120,
  needs: ['*'],
});

/** The item of `createKeptRolloutCheck`, and of the checks of what the new Pods do. */
export const rolloutStep = gradedBy('Ensure that the updated Pods are available.', 'rolled-out', 'effect*');

export const otherSettingsConstraint = 'Do not change any other settings of the Deployment.';

/** Grades `rolloutStep` and `otherSettingsConstraint`. The paths in `changed` may change. */
export const listUpdateChecks = (spec: TaskApp, changed: readonly string[]): TaskCheck[] => [
  createKeptRolloutCheck(spec),
  protectOtherSettings(deploymentTarget(spec.app, spec.namespace), 'Deployment', changed),
];
