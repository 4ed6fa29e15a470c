// Documentation examples for Services and DNS.
import {
  binding,
  container,
  type DocsExamples,
  deployment,
  inNamespace,
  labeled,
  mounts,
  object,
  pod,
  role,
  rule,
  service,
  withPorts,
  withResources,
} from './builders.ts';

const nginx = (version: string, more = {}) => container('nginx', `nginx:${version}`, { ...withPorts(80), ...more });
const myApp = { 'app.kubernetes.io/name': 'MyApp' };
const dualStack = (more: object) =>
  service('my-service', myApp, [{ protocol: 'TCP', port: 80 }], { ...labeled(myApp), ...more });
const preferDualStack = { ipFamilyPolicy: 'PreferDualStack' };
const tlsVolume = { name: 'secret-volume', secret: { secretName: 'nginxsecret' } };
const autoscaler = 'kube-dns-autoscaler';
const autoscalerParameters = {
  linear: {
    coresPerReplica: 256,
    nodesPerReplica: 16,
    preventSinglePointFailure: true,
    includeUnschedulableNodes: true,
  },
};

export const serviceExamples: DocsExamples = {
  'service/networking/run-my-nginx': deployment('my-nginx', 2, { run: 'my-nginx' }, [
    container('my-nginx', 'nginx', withPorts(80)),
  ]),
  'service/networking/nginx-svc': service('my-nginx', { run: 'my-nginx' }, [{ port: 80, protocol: 'TCP' }], {
    metadata: { labels: { run: 'my-nginx' } },
  }),
  'service/networking/curlpod': deployment(
    'curl-deployment',
    1,
    { app: 'curlpod' },
    [
      container('curlpod', 'radial/busyboxplus:curl', {
        command: ['sh', '-c', 'while true; do sleep 1; done'],
        ...mounts(['secret-volume', '/etc/nginx/ssl']),
      }),
    ],
    { pod: { volumes: [tlsVolume] } },
  ),
  'service/networking/hostaliases-pod': pod(
    'hostaliases-pod',
    [container('cat-hosts', 'busybox:1.28', { command: ['cat'], args: ['/etc/hosts'] })],
    {
      restartPolicy: 'Never',
      hostAliases: [
        { ip: '127.0.0.1', hostnames: ['foo.local', 'bar.local'] },
        { ip: '10.1.2.3', hostnames: ['foo.remote', 'bar.remote'] },
      ],
    },
  ),
  'service/networking/custom-dns': pod('dns-example', [container('test', 'nginx')], {
    metadata: { namespace: 'default' },
    dnsPolicy: 'None',
    dnsConfig: {
      nameservers: ['192.0.2.1'],
      searches: ['ns1.svc.cluster-domain.example', 'my.dns.search.suffix'],
      options: [{ name: 'ndots', value: '2' }, { name: 'edns0' }],
    },
  }),
  'service/load-balancer-example': deployment(
    'hello-world',
    5,
    { 'app.kubernetes.io/name': 'load-balancer-example' },
    [container('hello-world', 'gcr.io/google-samples/hello-app:2.0', withPorts(8080))],
    { metadata: { labels: { 'app.kubernetes.io/name': 'load-balancer-example' } } },
  ),
  'service/access/hello-application': deployment('hello-world', 2, { run: 'load-balancer-example' }, [
    container('hello-world', 'us-docker.pkg.dev/google-samples/containers/gke/hello-app:2.0', {
      ports: [{ containerPort: 8080, protocol: 'TCP' }],
    }),
  ]),
  'service/access/backend-deployment': deployment('backend', 3, { app: 'hello', tier: 'backend', track: 'stable' }, [
    container('hello', 'gcr.io/google-samples/hello-go-gke:1.0', { ports: [{ name: 'http', containerPort: 80 }] }),
  ]),
  'service/access/backend-service': service('hello', { app: 'hello', tier: 'backend' }, [
    { protocol: 'TCP', port: 80, targetPort: 'http' },
  ]),
  'service/access/frontend-service': service(
    'frontend',
    { app: 'hello', tier: 'frontend' },
    [{ protocol: 'TCP', port: 80, targetPort: 80 }],
    { type: 'LoadBalancer' },
  ),
  'service/access/frontend-deployment': deployment('frontend', 1, { app: 'hello', tier: 'frontend', track: 'stable' }, [
    container('nginx', 'gcr.io/google-samples/hello-frontend:1.0', {
      lifecycle: { preStop: { exec: { command: ['/usr/sbin/nginx', '-s', 'quit'] } } },
    }),
  ]),
  'service/pod-with-graceful-termination': deployment(
    'nginx-deployment',
    1,
    { app: 'nginx' },
    [nginx('latest', { lifecycle: { preStop: { exec: { command: ['/bin/sh', '-c', 'sleep 180'] } } } })],
    {
      metadata: { labels: { app: 'nginx' } },
      pod: { terminationGracePeriodSeconds: 120 },
    },
  ),
  'service/explore-graceful-termination-nginx': service('nginx-service', { app: 'nginx' }, [
    { protocol: 'TCP', port: 80, targetPort: 80 },
  ]),
  'service/simple-service': service('my-service', myApp, [{ protocol: 'TCP', port: 80, targetPort: 9376 }]),
  'service/access/Dockerfile':
    'FROM nginx:1.17.3\nRUN rm /etc/nginx/conf.d/default.conf\nCOPY frontend-nginx.conf /etc/nginx/conf.d\n',
  'service/access/frontend-nginx.conf':
    'upstream Backend {\n    server hello;\n}\n\nserver {\n    listen 80;\n    location / {\n        proxy_pass http://Backend;\n    }\n}\n',
  'service/networking/nginx-secure-app': [
    service(
      'my-nginx',
      { run: 'my-nginx' },
      [
        { port: 8080, targetPort: 80, protocol: 'TCP', name: 'http' },
        { port: 443, protocol: 'TCP', name: 'https' },
      ],
      { ...labeled({ run: 'my-nginx' }), type: 'NodePort' },
    ),
    deployment(
      'my-nginx',
      1,
      { run: 'my-nginx' },
      [
        container('nginxhttps', 'bprashanth/nginxhttps:1.0', {
          ...withPorts(443, 80),
          ...mounts(['secret-volume', '/etc/nginx/ssl'], ['configmap-volume', '/etc/nginx/conf.d']),
        }),
      ],
      { pod: { volumes: [tlsVolume, { name: 'configmap-volume', configMap: { name: 'nginxconfigmap' } }] } },
    ),
  ],
  'service/networking/dual-stack-default-svc': dualStack({}),
  'service/networking/dual-stack-ipfamilies-ipv6': dualStack({ ipFamilies: ['IPv6'] }),
  'service/networking/dual-stack-preferred-svc': dualStack(preferDualStack),
  'service/networking/dual-stack-preferred-ipfamilies-svc': dualStack({
    ...preferDualStack,
    ipFamilies: ['IPv6', 'IPv4'],
  }),
  'service/networking/dual-stack-prefer-ipv6-lb-svc': dualStack({
    ...preferDualStack,
    ipFamilies: ['IPv6'],
    type: 'LoadBalancer',
  }),

  'admin/dns/dns-horizontal-autoscaler': [
    object('v1', 'ServiceAccount', autoscaler, inNamespace('kube-system')),
    role(`system:${autoscaler}`, [
      rule('', ['nodes'], ['list', 'watch']),
      rule('', ['replicationcontrollers/scale'], ['get', 'update']),
      rule('apps', ['deployments/scale', 'replicasets/scale'], ['get', 'update']),
      rule('', ['configmaps'], ['get', 'create']),
    ]),
    binding(
      `system:${autoscaler}`,
      { kind: 'ServiceAccount', name: autoscaler, namespace: 'kube-system' },
      { kind: 'ClusterRole', name: `system:${autoscaler}` },
    ),
    deployment(
      autoscaler,
      undefined,
      { 'k8s-app': autoscaler },
      [
        container('autoscaler', 'registry.k8s.io/cpa/cluster-proportional-autoscaler:1.8.4', {
          ...withResources({ cpu: '20m', memory: '10Mi' }),
          command: [
            '/cluster-proportional-autoscaler',
            '--namespace=kube-system',
            `--configmap=${autoscaler}`,
            '--target=<SCALE_TARGET>',
            `--default-params=${JSON.stringify(autoscalerParameters)}`,
            '--logtostderr=true',
            '--v=2',
          ],
        }),
      ],
      {
        metadata: {
          namespace: 'kube-system',
          labels: { 'k8s-app': autoscaler, 'kubernetes.io/cluster-service': 'true' },
        },
        pod: {
          priorityClassName: 'system-cluster-critical',
          securityContext: { seccompProfile: { type: 'RuntimeDefault' }, supplementalGroups: [65534], fsGroup: 65534 },
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          tolerations: [{ key: 'CriticalAddonsOnly', operator: 'Exists' }],
          serviceAccountName: autoscaler,
        },
      },
    ),
  ],
};
