// unchanged: protecting a namespace, a resource or a selection, while controllers and test Pods stay harmless.
import { expect, it } from 'vitest';
import type { LabCluster } from '#practice/labs/labCluster.ts';
import { asRealCluster, clusterAfter, errorsOf, findingsOf, findingsSince } from '../fixture.ts';

const start = clusterAfter([
  'kubectl create namespace mill',
  'kubectl create deployment web -n mill --image=nginx:1.29',
  'kubectl expose deployment web -n mill --port=80',
  'kubectl create configmap flour -n mill --from-literal=kind=rye',
  'kubectl create configmap grain -n mill',
  'kubectl label configmap flour -n mill shelf=top',
  'kubectl create configmap other',
  `kubectl run waiting -n mill --image=nginx:1.29 --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`,
  'sleep 20',
]);
const after = (...commands: string[]): LabCluster =>
  clusterAfter([...commands.map((command) => `kubectl -n mill ${command}`), 'sleep 5'], start);
const check = (selection: object, world: LabCluster): string[] =>
  findingsSince(start, world, 'unchanged', { objects: [{ namespace: 'mill', ...selection }] });

const flour = 'ConfigMap flour in namespace mill is unchanged';
const web = 'Deployment web in namespace mill is unchanged';
const recreate = ['delete configmap grain', 'create configmap grain'];
const setImage = 'set image deployment web nginx=nginx:1.28';

it('ignores what controllers do, restarts and test Pods', () => {
  const world = after(
    'rollout restart deployment web',
    'run test --image=busybox:1.37 -- sleep 1d',
    'label node node01 disk=ssd',
    'debug waiting --image=busybox:1.37',
    'delete configmap other -n default',
  );
  world.advance(world.now + 2 * 3600_000);
  expect(world.client.get('pods', 'waiting', 'mill').spec.nodeName).toBe('node01');
  expect(check({ forbidNew: true }, world)).toEqual([]);
});

it.each([
  [{}, ['delete configmap flour'], [`${flour} | it was deleted`]],
  [{ allowDelete: true }, ['delete configmap flour'], []],
  [
    {},
    [`patch configmap flour -p '{"data":{"kind":"oat","size":"1"}}'`],
    [`${flour} | data.kind was rye, now oat; data.size was added: 1`],
  ],
  [{}, recreate, ['ConfigMap grain in namespace mill is unchanged | it was deleted and recreated']],
  [{ allowRecreate: true }, recreate, []],
  [{}, ['create configmap new'], []],
  [{ forbidNew: true }, ['create configmap new'], ['no new ConfigMap new in namespace mill | it was created']],
  [
    { resource: 'pods', forbidNew: true },
    ['run new --image=nginx:1.29'],
    ['no new Pod new in namespace mill | it was created'],
  ],
  [{ resource: 'services' }, ['delete configmap flour'], []],
  [
    { selector: 'shelf' },
    ['delete configmap grain', 'label configmap flour shelf-'],
    [`${flour} | metadata.labels.shelf was removed: top`],
  ],
  [{ except: ['deployments/web', 'grain'] }, [setImage, 'delete configmap grain'], []],
  [
    { except: ['services/web', 'configmaps/*'] },
    [setImage, 'delete configmap grain'],
    [`${web} | spec.template.spec.containers[0].image was nginx:1.29, now nginx:1.28`],
  ],
  [{ fields: [] }, [setImage, 'delete configmap flour'], [`${flour} | it was deleted`]],
  [
    { fields: ['spec.replicas'] },
    [setImage, 'scale deployment web --replicas=2'],
    [`${web} | spec.replicas was 1, now 2`],
  ],
  [{ ignore: ['spec.template.spec.containers.*.image'] }, [setImage], []],
  [
    { fields: ['metadata.generation'] },
    ['rollout restart deployment web'],
    [`${web} | metadata.generation was 1, now 2`],
  ],
  [{}, ['autoscale deployment web --min=2 --max=3', 'scale deployment web --replicas=2'], []],
])('%j after %j', (selection, commands, findings) => expect(check(selection, after(...commands))).toEqual(findings));

it("protects a controller's Pods only on request", () => {
  const [pod] = start.client.list('pods', { namespace: 'mill', labelSelector: 'app=web' });
  const world = after('delete pods -l app=web --wait=false');
  expect(check({ resource: 'pods' }, world)).toEqual([]);
  expect(check({ resource: 'pods', includeOwned: true }, world)).toEqual([
    `Pod ${pod?.metadata.name} in namespace mill is unchanged | it was deleted`,
  ]);
});

it("covers only the lab's objects on a real cluster, and nothing without a baseline", () => {
  const world = after('delete configmap other -n default', 'delete configmap flour', 'label node node01 a=b');
  const objects = [{ resource: 'configmaps' }, { resource: 'nodes' }];
  expect(findingsSince(start, world, 'unchanged', { objects })).toEqual([
    'ConfigMap other in namespace default is unchanged | it was deleted',
    `${flour} | it was deleted`,
    'Node node01 is unchanged | metadata.labels.a was added: b',
  ]);
  expect(findingsSince(asRealCluster(start, 'mill'), asRealCluster(world, 'mill'), 'unchanged', { objects })).toEqual([
    `${flour} | it was deleted`,
  ]);
  expect(findingsOf(world, 'unchanged', { objects })).toEqual([]);
});

it('rejects a selection without a scope or with an invalid selector', () => {
  expect(errorsOf('unchanged', {})).toEqual(['resource, path or objects is missing']);
  expect(errorsOf('unchanged', { objects: [{ selector: 'a in' }] })).toEqual([
    'a selection needs a resource or a namespace',
    '"a in" is not a label selector',
  ]);
});
