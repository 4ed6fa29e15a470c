// Tests the server with @kubernetes/client-node: list, watch, create, patch, delete and informers.
import {
  AppsV1Api,
  CoreV1Api,
  KubeConfig,
  makeInformer,
  PatchStrategy,
  setHeaderOptions,
  type V1Pod,
  VersionApi,
  Watch,
} from '@kubernetes/client-node';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { waitUntil } from '../../until.ts';
import { version } from '../../versions.ts';
import { podOf, TestApiServer } from './fixture.ts';

let lab: TestApiServer;
let config: KubeConfig;
beforeAll(async () => {
  lab = await TestApiServer.start();
  config = new KubeConfig();
  config.loadFromString(lab.kubeconfig);
});
afterAll(() => lab.stop());

const namespace = 'default';

it('creates, reads, patches, replaces, lists and deletes', async () => {
  const core = config.makeApiClient(CoreV1Api);
  const made = await core.createNamespacedConfigMap({ namespace, body: { metadata: { name: 'a' }, data: { x: '1' } } });
  expect(made.metadata?.creationTimestamp).toBeInstanceOf(Date);
  const patched = await core.patchNamespacedConfigMap(
    { name: 'a', namespace, body: { data: { y: '2' } } },
    setHeaderOptions('Content-Type', PatchStrategy.StrategicMergePatch),
  );
  expect(patched.data).toEqual({ x: '1', y: '2' });
  const replaced = await core.replaceNamespacedConfigMap({
    name: 'a',
    namespace,
    body: { ...patched, data: { z: '3' } },
  });
  expect(replaced.data).toEqual({ z: '3' });
  expect((await core.listNamespacedConfigMap({ namespace })).items.map((each) => each.metadata?.name)).toContain('a');
  // Replace with a freshly built object that lacks the server-populated fields.
  expect(
    (
      await core.replaceNamespacedConfigMap({
        name: 'a',
        namespace,
        body: { metadata: { name: 'a' }, data: { z: '4' } },
      })
    ).data,
  ).toEqual({ z: '4' });
  await core.deleteNamespacedConfigMap({ name: 'a', namespace });
  await expect(core.readNamespacedConfigMap({ name: 'a', namespace })).rejects.toMatchObject({ code: 404 });
  expect((await config.makeApiClient(VersionApi).getCode()).gitVersion).toBe(`v${version}`);
});

it('round-trips an object through create, read and replace', async () => {
  const apps = config.makeApiClient(AppsV1Api);
  const containers = [
    {
      name: 'c',
      image: 'nginx',
      resources: { requests: { cpu: '10m' } },
      livenessProbe: { httpGet: { port: 80 } },
      env: [{ name: 'A', value: 'b' }],
    },
  ];
  const spec = {
    serviceName: 's',
    replicas: 0,
    selector: { matchLabels: { app: 's' } },
    template: { metadata: { labels: { app: 's' } }, spec: { containers } },
  };
  const made = await apps.createNamespacedStatefulSet({
    namespace,
    body: { metadata: { name: 's', annotations: { at: '2024-01-02' } }, spec },
  });
  const read = await apps.readNamespacedStatefulSet({ name: 's', namespace });
  expect(read.spec).toEqual(made.spec);
  const written = await apps.replaceNamespacedStatefulSet({ name: 's', namespace, body: read });
  expect([written.spec, written.metadata?.annotations, written.metadata?.generation]).toEqual([
    read.spec,
    read.metadata?.annotations,
    1,
  ]);
});

it('paginates a list', async () => {
  const core = config.makeApiClient(CoreV1Api);
  const names: (string | undefined)[] = [];
  let _continue: string | undefined;
  do {
    const page = await core.listNode({ limit: 2, ...(_continue ? { _continue } : {}) });
    names.push(...page.items.map((each) => each.metadata?.name));
    _continue = page.metadata?._continue;
  } while (_continue);
  expect(names).toEqual(['controlplane', 'node01', 'node02']);
});

it('watches a Deployment become ready', async () => {
  const apps = config.makeApiClient(AppsV1Api);
  const seen: string[] = [];
  const control = await new Watch(config).watch(
    '/apis/apps/v1/namespaces/default/deployments',
    {},
    (type, object) => seen.push(`${type} ${object.status?.readyReplicas ?? 0}`),
    () => {},
  );
  const template = { metadata: { labels: { app: 'w' } }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
  await apps.createNamespacedDeployment({
    namespace,
    body: { metadata: { name: 'w' }, spec: { replicas: 2, selector: { matchLabels: { app: 'w' } }, template } },
  });
  await waitUntil(() => seen.includes('MODIFIED 2'));
  expect([seen[0], seen.at(-1)]).toEqual(['ADDED 0', 'MODIFIED 2']);
  control.abort();
});

it('an informer reports additions, updates and deletions', async () => {
  const core = config.makeApiClient(CoreV1Api);
  const events: string[] = [];
  const informer = makeInformer<V1Pod>(
    config,
    '/api/v1/namespaces/default/pods',
    () => core.listNamespacedPod({ namespace }),
    'app=informed',
  );
  const recordEvent = (what: string) => (pod: V1Pod) => events.push(`${what} ${pod.metadata?.name}`);
  informer.on('add', recordEvent('add'));
  informer.on('update', recordEvent('update'));
  informer.on('delete', recordEvent('delete'));
  await informer.start();
  await core.createNamespacedPod({ namespace, body: { ...podOf('informed') } });
  await waitUntil(() => events.some((each) => each === 'update informed'));
  await core.deleteNamespacedPod({ name: 'informed', namespace, gracePeriodSeconds: 0 });
  await waitUntil(() => events.includes('delete informed'));
  await informer.stop();
  expect([...new Set(events.filter((each) => each.endsWith(' informed')))]).toEqual([
    'add informed',
    'update informed',
    'delete informed',
  ]);
});
