// Pod examples from the documentation: commands, lifecycle hooks and probes.
import { container, type DocsExamples, mounts, pod, withPorts } from './builders.ts';

const goproxy = 'registry.k8s.io/goproxy:0.1';
const agnhost = 'registry.k8s.io/e2e-test-images/agnhost:2.40';

export const podExamples: DocsExamples = {
  'pods/simple-pod': pod('nginx', [container('nginx', 'nginx:1.14.2', withPorts(80))]),
  'pods/commands': pod(
    'command-demo',
    [container('command-demo-container', 'debian', { command: ['printenv'], args: ['HOSTNAME', 'KUBERNETES_PORT'] })],
    {
      metadata: { labels: { purpose: 'demonstrate-command' } },
      restartPolicy: 'OnFailure',
    },
  ),
  'pods/lifecycle-events': pod('lifecycle-demo', [
    container('lifecycle-demo-container', 'nginx', {
      lifecycle: {
        postStart: {
          exec: { command: ['/bin/sh', '-c', 'echo Hello from the postStart handler > /usr/share/message'] },
        },
        preStop: { exec: { command: ['/bin/sh', '-c', 'nginx -s quit; while killall -0 nginx; do sleep 1; done'] } },
      },
    }),
  ]),
  'pods/init-containers': pod(
    'init-demo',
    [container('nginx', 'nginx', { ...withPorts(80), ...mounts(['workdir', '/usr/share/nginx/html']) })],
    {
      initContainers: [
        container('install', 'busybox:1.28', {
          command: ['wget', '-O', '/work-dir/index.html', 'http://info.cern.ch'],
          ...mounts(['workdir', '/work-dir']),
        }),
      ],
      dnsPolicy: 'Default',
      volumes: [{ name: 'workdir', emptyDir: {} }],
    },
  ),
  'pods/two-container-pod': pod(
    'two-containers',
    [
      container('nginx-container', 'nginx', mounts(['shared-data', '/usr/share/nginx/html'])),
      container('debian-container', 'debian', {
        ...mounts(['shared-data', '/pod-data']),
        command: ['/bin/sh'],
        args: ['-c', 'echo Hello from the debian container > /pod-data/index.html'],
      }),
    ],
    { restartPolicy: 'Never', volumes: [{ name: 'shared-data', emptyDir: {} }] },
  ),
  'pods/share-process-namespace': pod(
    'nginx',
    [
      container('nginx', 'nginx'),
      container('shell', 'busybox:1.28', {
        command: ['sleep', '3600'],
        securityContext: { capabilities: { add: ['SYS_PTRACE'] } },
        stdin: true,
        tty: true,
      }),
    ],
    { shareProcessNamespace: true },
  ),
  'pods/probe/exec-liveness': pod(
    'liveness-exec',
    [
      container('liveness', 'registry.k8s.io/busybox:1.27.2', {
        args: ['/bin/sh', '-c', 'touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600'],
        livenessProbe: { exec: { command: ['cat', '/tmp/healthy'] }, initialDelaySeconds: 5, periodSeconds: 5 },
      }),
    ],
    { metadata: { labels: { test: 'liveness' } } },
  ),
  'pods/probe/http-liveness': pod(
    'liveness-http',
    [
      container('liveness', agnhost, {
        args: ['liveness'],
        livenessProbe: {
          httpGet: { path: '/healthz', port: 8080, httpHeaders: [{ name: 'Custom-Header', value: 'Awesome' }] },
          initialDelaySeconds: 3,
          periodSeconds: 3,
        },
      }),
    ],
    { metadata: { labels: { test: 'liveness' } } },
  ),
  'pods/probe/tcp-liveness-readiness': pod(
    'goproxy',
    [
      container('goproxy', goproxy, {
        ...withPorts(8080),
        readinessProbe: { tcpSocket: { port: 8080 }, initialDelaySeconds: 15, periodSeconds: 10 },
        livenessProbe: { tcpSocket: { port: 8080 }, initialDelaySeconds: 15, periodSeconds: 10 },
      }),
    ],
    { metadata: { labels: { app: 'goproxy' } } },
  ),
  'pods/probe/grpc-liveness': pod('etcd-with-grpc', [
    container('etcd', 'registry.k8s.io/etcd:3.5.1-0', {
      command: [
        '/usr/local/bin/etcd',
        '--data-dir',
        '/var/lib/etcd',
        '--listen-client-urls',
        'http://0.0.0.0:2379',
        '--advertise-client-urls',
        'http://127.0.0.1:2379',
        '--log-level',
        'debug',
      ],
      ...withPorts(2379),
      livenessProbe: { grpc: { port: 2379 }, initialDelaySeconds: 10 },
    }),
  ]),

  'application/shell-demo': pod(
    'shell-demo',
    [container('nginx', 'nginx', mounts(['shared-data', '/usr/share/nginx/html']))],
    {
      volumes: [{ name: 'shared-data', emptyDir: {} }],
      hostNetwork: true,
      dnsPolicy: 'Default',
    },
  ),
  'admin/dns/dnsutils': pod(
    'dnsutils',
    [container('dnsutils', 'registry.k8s.io/e2e-test-images/agnhost:2.39', { imagePullPolicy: 'IfNotPresent' })],
    {
      metadata: { namespace: 'default' },
      restartPolicy: 'Always',
    },
  ),
  'admin/dns/busybox': pod(
    'busybox',
    [container('busybox', 'busybox:1.28', { command: ['sleep', '3600'], imagePullPolicy: 'IfNotPresent' })],
    {
      metadata: { namespace: 'default' },
      restartPolicy: 'Always',
    },
  ),
};
