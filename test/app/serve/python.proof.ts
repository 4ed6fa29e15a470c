// Tests the server with the Python Kubernetes client: object round trips and watches. Skipped if the client is not
// installed.
// @module-tag nightly
import { spawn, spawnSync } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { TestApiServer } from './fixture.ts';

const python = ['python3', '/opt/python-kubernetes/bin/python3'].find(
  (path) => spawnSync(path, ['-c', 'import kubernetes']).status === 0,
);

const script = `
import sys, threading, time
from kubernetes import client, config, dynamic, watch
from kubernetes.stream import stream

config.load_kube_config(sys.argv[1])
core, api = client.CoreV1Api(), client.ApiClient()
ns = 'default'
meta = client.V1ObjectMeta(name='py')
containers = [client.V1Container(name='c', image='nginx', liveness_probe=client.V1Probe(http_get=client.V1HTTPGetAction(port=80)))]
pod = client.V1PodSpec(restart_policy='Never', containers=containers)
job = client.V1JobSpec(template=client.V1PodTemplateSpec(spec=pod))

def plain(thing):
    value = api.sanitize_for_serialization(thing)
    return value['metadata']['name'], value.get('spec'), value.get('data')

for group, kind, body in [
    (core, 'config_map', client.V1ConfigMap(metadata=meta, data={'a': '1'}, binary_data={'b': '/w=='})),
    (core, 'secret', client.V1Secret(metadata=meta, string_data={'a': '1'})),
    (core, 'service', client.V1Service(metadata=meta, spec=client.V1ServiceSpec(selector={'a': 'b'}, ports=[client.V1ServicePort(port=80, target_port='http')]))),
    (client.BatchV1Api(), 'cron_job', client.V1CronJob(metadata=meta, spec=client.V1CronJobSpec(schedule='0 0 1 1 *', job_template=client.V1JobTemplateSpec(spec=job)))),
]:
    call = lambda verb, *args: getattr(group, f'{verb}_namespaced_{kind}')(*args)
    made, read = call('create', ns, body), call('read', 'py', ns)
    written = call('replace', 'py', ns, read)
    print(kind, plain(made) == plain(read), plain(read) == plain(written))

def change():
    time.sleep(0.5)
    core.patch_namespaced_config_map('py', ns, {'data': {'a': '2'}})
    core.delete_namespaced_config_map('py', ns)

threading.Thread(target=change).start()
watcher = watch.Watch()
for event in watcher.stream(core.list_namespaced_config_map, ns, field_selector='metadata.name=py', timeout_seconds=20):
    print(event['type'], event['object'].data['a'])
    if event['type'] == 'DELETED':
        watcher.stop()

maps = dynamic.DynamicClient(api).resources.get(api_version='v1', kind='ConfigMap')
maps.create(body={'metadata': {'name': 'built'}, 'data': {'x': 'y'}}, namespace=ns)
print(maps.replace(body={'metadata': {'name': 'built'}, 'data': {'x': 'z'}}, namespace=ns).data)

core.create_namespaced_pod(ns, client.V1Pod(metadata=meta, spec=pod))
while core.read_namespaced_pod('py', ns).status.phase != 'Running':
    time.sleep(0.2)
print(stream(core.connect_get_namespaced_pod_exec, 'py', ns, command=['echo', 'hi'], stdout=True, stdin=False, stderr=True, tty=False))
`;

describe.skipIf(!python)("Python's client", () => {
  let lab: TestApiServer;
  beforeAll(async () => {
    lab = await TestApiServer.start('standard');
  });
  afterAll(() => lab.stop());

  it('round-trips objects and watches changes', async () => {
    const output = await new Promise<string>((resolve) => {
      const child = spawn(python as string, ['-c', script, lab.kubeconfigFile()], {
        stdio: ['ignore', 'pipe', 'pipe'],
      });
      let text = '';
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (part) => {
          text += part;
        });
      child.on('close', () => resolve(text));
    });
    expect(output).toBe(`config_map True True
secret True True
service True True
cron_job True True
ADDED 1
MODIFIED 2
DELETED 2
{'x': 'z'}
hi

`);
  }, 120_000);
});
