// The goal `resize`: change the resources of a running Pod in place. The README of the families uses it as its example.
import { protectObjects } from '../checks.ts';
import { appImage, drawTaskApp, type TaskApp } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { mergeFields, namespaceManifest, podManifest } from '../manifests.ts';
import { defeatedPoints } from '../points.ts';
import { patchCommand, script, stepComment, taskScript } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code } from '../text.ts';

type Change = { field: 'requests' | 'limits'; resource: 'cpu' | 'memory'; amount: string };
type ResizeSpec = TaskApp & { changes: Change[] };

const resources = { requests: { cpu: '100m', memory: '64Mi' }, limits: { cpu: '500m', memory: '512Mi' } };
const page = 'tasks/configure-pod-container/resize-container-resources';

function patchResources({ app, namespace }: TaskApp, changes: readonly Change[], flags = ''): string {
  const changed = mergeFields(...changes.map(({ field, resource, amount }) => ({ [field]: { [resource]: amount } })));
  return patchCommand(`pod ${app} -n ${namespace}${flags}`, {
    spec: { containers: [{ name: app, resources: changed }] },
  });
}

const resize = (spec: TaskApp, changes: readonly Change[]): string =>
  script(
    stepComment(
      'Edit the resize subresource of the Pod',
      'Without `--subresource=resize`, the API server rejects changes to the resources of a Pod.',
    ),
    patchResources(spec, changes, ' --subresource=resize'),
  );

function resizeContainer(spec: ResizeSpec, change: Change): Subtask {
  const { app, namespace, changes } = spec;
  const { field, resource, amount } = change;
  const id = `${resource}-${field}`;
  const name = `${resource === 'cpu' ? 'CPU' : resource} ${field.slice(0, -1)}`;
  const update = patchResources(spec, [change]);
  const that = `sameQuantity(containerStatuses(object)[0].resources.${field}.${resource}, "${amount}")`;
  const why = 'The container runs with the values in its status, which the kubelet sets after a resize.';
  const check = { id, title: `The container has the new ${name}`, why, weight: 30, resource: 'pods', namespace };
  return {
    id,
    steps: [`Set the container's ${name} to ${code(amount)}.`],
    passage: 'resources#resize-a-running-pod',
    checks: [{ ...check, kind: 'converge', name: app, conditions: [{ that, expect: `a ${name} of ${amount}` }] }],
    run: resize(spec, [change]),
    // A candidate makes all changes in one edit.
    worked: change === changes[0] ? resize(spec, changes) : '',
    wrong: [taskScript('update', 'You sent a regular update, which cannot change the resources of a Pod.', update)],
    hint: '`kubectl edit` and `kubectl patch` accept `--subresource=resize`.',
    explanation: 'The kubelet applies a resize to the running container, so the Pod keeps its state.',
  };
}

function buildResizeTask(spec: ResizeSpec): TaskContent {
  const { app, namespace, changes } = spec;
  const ignore = changes.map(({ field, resource }) => `spec.containers.*.resources.${field}.${resource}`);
  const pod = { resource: 'pods', namespace, name: app, ignore };
  const recreate = `kubectl get pod ${app} -n ${namespace} -o yaml | kubectl replace --force -f -`;
  const subtasks = changes.map((change) => resizeContainer(spec, change));
  const why = 'The Pod must keep its state and its other settings.';
  const containers = [{ name: app, image: appImage, resources }];
  return composeTask(subtasks, {
    profile: 'solo',
    namespace,
    setup: [namespaceManifest(namespace), podManifest(app, namespace, { containers })],
    context: [`The only container of the Pod ${code(app)} in namespace ${code(namespace)} keeps its state in memory.`],
    constraints: ['Do not recreate the Pod or change its other settings.'],
    docs: [
      kubernetesDocs(
        'Resize CPU and Memory Resources assigned to Containers',
        page,
        'resize container',
        'Example 1: Resizing CPU without restart',
      ),
    ],
    pages: ['resources'],
    hints: ['The resources of a running Pod can be changed only through a subresource.'],
    checks: [{ ...protectObjects('The Pod is otherwise unchanged', why, 10, pod), maxPoints: defeatedPoints }],
    verify: script(
      stepComment(
        'Verify the resources in the status',
        'The spec has the desired values, and the status has those in effect.',
      ),
      'sleep 5',
      `kubectl get pod ${app} -n ${namespace} -o jsonpath='{.status.containerStatuses[0].resources}'`,
    ),
    violations: [taskScript('recreated', 'You recreated the Pod, which discards its state.', recreate)],
  });
}

export const resizeGoal = defineGoal<ResizeSpec>({
  id: 'resize',
  draw(draw, level) {
    const changes: Change[] = [
      { field: 'requests', resource: 'cpu', amount: `${50 * draw.int(3, 8)}m` },
      { field: 'limits', resource: 'cpu', amount: `${50 * draw.int(12, 19)}m` },
      { field: 'requests', resource: 'memory', amount: `${32 * draw.int(3, 8)}Mi` },
      { field: 'limits', resource: 'memory', amount: `${64 * draw.int(9, 15)}Mi` },
    ];
    return { ...drawTaskApp(draw), changes: draw.sample(changes, level) };
  },
  outline: ({ changes }) => ({
    title: 'Resize a running Pod',
    skills: ['resources'],
    topic: 'autoscaling',
    minutes: 2 + changes.length,
    shape: changes.map(({ field, resource }) => `${resource}-${field}`),
  }),
  build: buildResizeTask,
});
