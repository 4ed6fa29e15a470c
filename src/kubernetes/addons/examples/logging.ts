// Documentation examples for logging, sidecar containers and node agents.
import { envVars } from '../objects.ts';
import {
  config,
  container,
  type DocsExamples,
  deployment,
  emptyDir,
  hostPath,
  job,
  labeled,
  mounts,
  pod,
  readOnlyMount,
  withResources,
  workload,
} from './builders.ts';

const counter = (line: string) =>
  container('count', 'busybox:1.28', {
    args: ['/bin/sh', '-c', `i=0; while true; do ${line}; i=$((i+1)); sleep 1; done`],
  });
const varlog = mounts(['varlog', '/var/log']);
const twoFiles = (sidecars: object[], ...volumes: object[]) =>
  pod(
    'counter',
    [
      { ...counter('echo "$i: $(date)" >> /var/log/1.log; echo "$(date) INFO $i" >> /var/log/2.log'), ...varlog },
      ...sidecars,
    ],
    { volumes: [emptyDir('varlog'), ...volumes] },
  );
const tailSource = (n: number) =>
  `<source>\n  type tail\n  format none\n  path /var/log/${n}.log\n  pos_file /var/log/${n}.log.pos\n  tag count.format${n}\n</source>\n\n`;
const writingToOpt = (name: string, line: string) =>
  container(name, 'alpine:latest', { command: ['sh', '-c', line], ...mounts(['data', '/opt']) });
const logShipper = {
  initContainers: [{ ...writingToOpt('logshipper', 'tail -F /opt/logs.txt'), restartPolicy: 'Always' }],
  volumes: [emptyDir('data')],
};

const fluentd = (settings: object, hasDockerLogs: boolean) => {
  const name = 'fluentd-elasticsearch';
  const docker = hasDockerLogs ? [['varlibdockercontainers', '/var/lib/docker/containers'] as const] : [];
  const volumeMounts = [...varlog.volumeMounts, ...docker.map((volume) => readOnlyMount(...volume))];
  return workload(
    'DaemonSet',
    name,
    { name },
    [container(name, 'quay.io/fluentd_elasticsearch/fluentd:v5.0.1', { ...settings, volumeMounts })],
    {
      metadata: { namespace: 'kube-system', labels: { 'k8s-app': 'fluentd-logging' } },
      ...(hasDockerLogs ? { updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } } } : {}),
      pod: {
        tolerations: ['control-plane', 'master'].map((nodeRole) => ({
          key: `node-role.kubernetes.io/${nodeRole}`,
          operator: 'Exists',
          effect: 'NoSchedule',
        })),
        terminationGracePeriodSeconds: 30,
        volumes: [hostPath('varlog', '/var/log'), ...docker.map((volume) => hostPath(...volume))],
      },
    },
  );
};
const fluentdResources = withResources({ cpu: '100m', memory: '200Mi' }, { memory: '200Mi' });

/** Each volume is mounted at /NAME. */
const problemDetector = (...extraVolumes: { name: string; configMap: object }[]) => {
  const labels = { 'k8s-app': 'node-problem-detector', version: 'v0.1', 'kubernetes.io/cluster-service': 'true' };
  const volumes = [hostPath('log', '/var/log/'), ...extraVolumes];
  return workload(
    'DaemonSet',
    'node-problem-detector-v0.1',
    labels,
    [
      container('node-problem-detector', 'registry.k8s.io/node-problem-detector:v0.1', {
        securityContext: { privileged: true },
        ...withResources({ cpu: '20m', memory: '20Mi' }, { cpu: '200m', memory: '100Mi' }),
        volumeMounts: volumes.map(({ name }) => readOnlyMount(name, `/${name}`)),
      }),
    ],
    { metadata: { namespace: 'kube-system', labels }, pod: { hostNetwork: true, volumes } },
  );
};

export const loggingExamples: DocsExamples = {
  'debug/counter-pod': pod('counter', [counter('echo "$i: $(date)"')]),
  'debug/counter-pod-err': pod('counter-err', [counter('echo "$i: $(date)"; echo "$i: err" >&2')]),
  'debug/termination': pod('termination-demo', [
    container('termination-demo-container', 'debian', {
      command: ['/bin/sh'],
      args: ['-c', 'sleep 10 && echo Sleep expired > /dev/termination-log'],
    }),
  ]),
  'admin/logging/two-files-counter-pod': twoFiles([]),
  'admin/logging/two-files-counter-pod-streaming-sidecar': twoFiles(
    [1, 2].map((n) =>
      container(`count-log-${n}`, 'busybox:1.28', {
        args: ['/bin/sh', '-c', `tail -n+1 -F /var/log/${n}.log`],
        ...varlog,
      }),
    ),
  ),
  'admin/logging/two-files-counter-pod-agent-sidecar': twoFiles(
    [
      container('count-agent', 'registry.k8s.io/fluentd-gcp:1.30', {
        env: envVars({ FLUENTD_ARGS: '-c /etc/fluentd-config/fluentd.conf' }),
        ...mounts(['varlog', '/var/log'], ['config-volume', '/etc/fluentd-config']),
      }),
    ],
    { name: 'config-volume', configMap: { name: 'fluentd-config' } },
  ),
  'admin/logging/fluentd-sidecar-config': config('fluentd-config', {
    'fluentd.conf': `${tailSource(1)}${tailSource(2)}<match **>\n  type google_cloud\n</match>\n`,
  }),
  'application/deployment-sidecar': deployment(
    'myapp',
    1,
    { app: 'myapp' },
    [writingToOpt('myapp', 'while true; do echo "logging" >> /opt/logs.txt; sleep 1; done')],
    { ...labeled({ app: 'myapp' }), pod: logShipper },
  ),
  'application/job/job-sidecar': job('myjob', [writingToOpt('myjob', 'echo "logging" > /opt/logs.txt')], {
    pod: logShipper,
  }),

  'controllers/daemonset': fluentd(fluentdResources, false),
  'controllers/fluentd-daemonset': fluentd({}, true),
  'controllers/fluentd-daemonset-update': fluentd(fluentdResources, true),
  'controllers/daemonset-label-selector': workload(
    'DaemonSet',
    'ssd-driver',
    { app: 'ssd-driver-pod' },
    [container('example-container', 'example-image')],
    { ...labeled({ app: 'nginx' }), pod: { nodeSelector: { ssd: 'true' } } },
  ),
  'application/basic-daemonset': workload(
    'DaemonSet',
    'example-daemonset',
    { 'app.kubernetes.io/name': 'example' },
    [container('pause', 'registry.k8s.io/pause')],
    {
      pod: {
        initContainers: [
          container('log-machine-id', 'busybox:1.37', {
            command: ['sh', '-c', 'cat /etc/machine-id > /var/log/machine-id.log'],
            volumeMounts: [readOnlyMount('machine-id', '/etc/machine-id'), { name: 'log-dir', mountPath: '/var/log' }],
          }),
        ],
        volumes: [
          { name: 'machine-id', hostPath: { path: '/etc/machine-id', type: 'File' } },
          hostPath('log-dir', '/var/log'),
        ],
      },
    },
  ),
  'debug/node-problem-detector': problemDetector(),
  'debug/node-problem-detector-configmap': problemDetector({
    name: 'config',
    configMap: { name: 'node-problem-detector-config' },
  }),
};
