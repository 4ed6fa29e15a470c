// Documentation examples for environment variables and the downward API.
import { envVars } from '../objects.ts';
import {
  container,
  type DocsExamples,
  emptyDir,
  envFromField,
  envValueFrom,
  mounts,
  pod,
  withResources,
  withShellCommand,
} from './builders.ts';

const busybox = 'registry.k8s.io/busybox:1.27.2';
const looping = (body: string, seconds: number) => ({
  command: ['sh', '-c'],
  args: [`while true; do ${body} sleep ${seconds}; done;`],
});
const printFiles = (paths: string[], separator: string) =>
  paths
    .map((path) => `if [[ -e /etc/podinfo/${path} ]]; then echo -en '${separator}'; cat /etc/podinfo/${path}; fi;`)
    .join(' ');
const podInfo = (name: string, client: object, items: object[], more: object = {}) =>
  pod(name, [container('client-container', busybox, { ...client, ...mounts(['podinfo', '/etc/podinfo']) })], {
    ...more,
    volumes: [{ name: 'podinfo', downwardAPI: { items } }],
  });
const smallResources = withResources({ memory: '32Mi', cpu: '125m' }, { memory: '64Mi', cpu: '250m' });
const resourceFiles = {
  cpu_limit: 'limits.cpu',
  cpu_request: 'requests.cpu',
  mem_limit: 'limits.memory',
  mem_request: 'requests.memory',
};
const resourceVariables = {
  MY_CPU_REQUEST: 'requests.cpu',
  MY_CPU_LIMIT: 'limits.cpu',
  MY_MEM_REQUEST: 'requests.memory',
  MY_MEM_LIMIT: 'limits.memory',
};
const address = '$(PROTOCOL)://$(SERVICE_IP):$(SERVICE_PORT)';

export const environmentExamples: DocsExamples = {
  'pods/inject/envars': pod(
    'envar-demo',
    [
      container('envar-demo-container', 'gcr.io/google-samples/hello-app:2.0', {
        env: [
          { name: 'DEMO_GREETING', value: 'Hello from the environment' },
          { name: 'DEMO_FAREWELL', value: 'Such a sweet sorrow' },
        ],
      }),
    ],
    { metadata: { labels: { purpose: 'demonstrate-envars' } } },
  ),
  'pods/inject/dapi-envars-pod': pod(
    'dapi-envars-fieldref',
    [
      container('test-container', busybox, {
        command: ['sh', '-c'],
        args: [
          "while true; do echo -en '\\n'; printenv MY_NODE_NAME MY_POD_NAME MY_POD_NAMESPACE; printenv MY_POD_IP MY_POD_SERVICE_ACCOUNT; sleep 10; done;",
        ],
        env: [
          envFromField('MY_NODE_NAME', 'spec.nodeName'),
          envFromField('MY_POD_NAME', 'metadata.name'),
          envFromField('MY_POD_NAMESPACE', 'metadata.namespace'),
          envFromField('MY_POD_IP', 'status.podIP'),
          envFromField('MY_POD_SERVICE_ACCOUNT', 'spec.serviceAccountName'),
        ],
      }),
    ],
    { restartPolicy: 'Never' },
  ),

  'pods/inject/dapi-envars-container': pod(
    'dapi-envars-resourcefieldref',
    [
      container('test-container', busybox, {
        ...looping("echo -en '\\n'; printenv MY_CPU_REQUEST MY_CPU_LIMIT; printenv MY_MEM_REQUEST MY_MEM_LIMIT;", 10),
        ...smallResources,
        env: Object.entries(resourceVariables).map(([name, resource]) =>
          envValueFrom(name, { resourceFieldRef: { containerName: 'test-container', resource } }),
        ),
      }),
    ],
    { restartPolicy: 'Never' },
  ),
  'pods/inject/dapi-volume': podInfo(
    'kubernetes-downwardapi-volume-example',
    looping(printFiles(['labels', 'annotations'], '\\n\\n'), 5),
    ['labels', 'annotations'].map((path) => ({ path, fieldRef: { fieldPath: `metadata.${path}` } })),
    {
      metadata: {
        labels: { zone: 'us-est-coast', cluster: 'test-cluster1', rack: 'rack-22' },
        annotations: { build: 'two', builder: 'john-doe' },
      },
    },
  ),
  'pods/inject/dapi-volume-resources': podInfo(
    'kubernetes-downwardapi-volume-example-2',
    { ...looping(`echo -en '\\n'; ${printFiles(Object.keys(resourceFiles), '\\n')}`, 5), ...smallResources },
    Object.entries(resourceFiles).map(([path, resource]) => ({
      path,
      resourceFieldRef: {
        containerName: 'client-container',
        resource,
        divisor: resource.endsWith('cpu') ? '1m' : '1Mi',
      },
    })),
  ),
  'pods/inject/dependent-envars': pod('dependent-envars-demo', [
    container('dependent-envars-demo', 'busybox:1.28', {
      ...looping(
        `echo -en '\\n'; ${['UNCHANGED_REFERENCE', 'SERVICE_ADDRESS', 'ESCAPED_REFERENCE'].map((name) => `printf ${name}=$${name}'\\n';`).join(' ')}`,
        30,
      ),
      env: envVars({
        SERVICE_PORT: '80',
        SERVICE_IP: '172.17.0.1',
        UNCHANGED_REFERENCE: address,
        PROTOCOL: 'https',
        SERVICE_ADDRESS: address,
        ESCAPED_REFERENCE: `$${address}`,
      }),
    }),
  ]),
  'pods/inject/envars-file-container': pod(
    'envfile-test-pod',
    [
      container('use-envfile', 'nginx', {
        ...withShellCommand('env'),
        env: [
          envValueFrom('DB_ADDRESS', {
            fileKeyRef: { path: 'config.env', volumeName: 'config', key: 'DB_ADDRESS', optional: false },
          }),
        ],
      }),
    ],
    {
      initContainers: [
        container('setup-envfile', 'nginx', {
          command: ['sh', '-c', `printf "%s\\n" "DB_ADDRESS='address'" "REST_ENDPOINT='endpoint'" > /data/config.env`],
          ...mounts(['config', '/data']),
        }),
      ],
      restartPolicy: 'Never',
      volumes: [emptyDir('config')],
    },
  ),
};
