// Documentation examples for affinity, tolerations, topology spread, priorities and additional schedulers.
import {
  binding,
  config,
  container,
  type DocsExamples,
  deployment,
  inNamespace,
  keyIn,
  labeled,
  mounts,
  object,
  pod,
  role,
  rule,
  withResources,
} from './builders.ts';

const nginx = (more = {}) => container('nginx', 'nginx', { imagePullPolicy: 'IfNotPresent', ...more });
const withNodeAffinity = (preference: object) => ({ affinity: { nodeAffinity: preference } });
const disktype = { key: 'disktype', operator: 'In', values: ['ssd'] };
const pause = (name: string, version: string) => container(name, `registry.k8s.io/pause:${version}`);
const requiring = (expression: object) => ({
  requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [expression] }] },
});
const preferring = (...terms: (readonly [weight: number, expression: object])[]) => ({
  preferredDuringSchedulingIgnoredDuringExecution: terms.map(([weight, expression]) => ({
    weight,
    preference: { matchExpressions: [expression] },
  })),
});
const securityZone = (value: string) => ({
  labelSelector: { matchExpressions: [keyIn('security', value)] },
  topologyKey: 'topology.kubernetes.io/zone',
});
const avoiding = (podAffinityTerm: object) => ({
  podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] },
});
const spreadOver = (keys: string[], more: object = {}) =>
  pod('mypod', [pause('pause', '3.1')], {
    ...labeled({ foo: 'bar' }),
    topologySpreadConstraints: keys.map((topologyKey) => ({
      maxSkew: 1,
      topologyKey,
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: { foo: 'bar' } },
    })),
    ...more,
  });
const placeholder = { 'app.kubernetes.io/name': 'capacity-placeholder' };

const schedulerAccount = { kind: 'ServiceAccount', name: 'my-scheduler', namespace: 'kube-system' };
const schedulerLabels = { component: 'scheduler', tier: 'control-plane' };
const schedulerNames = ['kube-scheduler', 'my-scheduler'];
const schedulerHealth = { httpGet: { path: '/healthz', port: 10259, scheme: 'HTTPS' } };
const secondScheduler = container('kube-second-scheduler', 'gcr.io/my-gcp-project/my-kube-scheduler:1.0', {
  command: ['/usr/local/bin/kube-scheduler', '--config=/etc/kubernetes/my-scheduler/my-scheduler-config.yaml'],
  livenessProbe: { ...schedulerHealth, initialDelaySeconds: 15 },
  readinessProbe: schedulerHealth,
  ...withResources({ cpu: '0.1' }),
  securityContext: { privileged: false },
  ...mounts(['config-volume', '/etc/kubernetes/my-scheduler']),
});
const schedulerConfiguration = `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
  - schedulerName: my-scheduler
leaderElection:
  leaderElect: false
`;

export const schedulingExamples: DocsExamples = {
  'pods/pod-without-scheduling-gates': pod('test-pod', [pause('pause', '3.6')]),
  'pods/pod-with-node-affinity': pod(
    'with-node-affinity',
    [pause('with-node-affinity', '3.8')],
    withNodeAffinity({
      ...requiring(keyIn('topology.kubernetes.io/zone', 'antarctica-east1', 'antarctica-west1')),
      ...preferring([1, keyIn('another-node-label-key', 'another-node-label-value')]),
    }),
  ),
  'pods/pod-with-affinity-preferred-weight': pod(
    'with-affinity-preferred-weight',
    [pause('with-node-affinity', '3.8')],
    withNodeAffinity({
      ...requiring(keyIn('kubernetes.io/os', 'linux')),
      ...preferring([1, keyIn('label-1', 'key-1')], [50, keyIn('label-2', 'key-2')]),
    }),
  ),
  'pods/pod-with-pod-affinity': pod('with-pod-affinity', [pause('with-pod-affinity', '3.8')], {
    affinity: {
      podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [securityZone('S1')] },
      ...avoiding(securityZone('S2')),
    },
  }),
  'pods/pod-with-numeric-toleration': pod('nginx-numeric-toleration', [nginx()], {
    ...labeled({ env: 'test' }),
    tolerations: [
      {
        key: 'servicelevel.organization.example/agreed-service-level',
        operator: 'Gt',
        value: '900',
        effect: 'NoSchedule',
      },
    ],
  }),
  'pods/topology-spread-constraints/one-constraint': spreadOver(['zone']),
  'pods/topology-spread-constraints/two-constraints': spreadOver(['zone', 'node']),
  'pods/topology-spread-constraints/one-constraint-with-nodeaffinity': spreadOver(
    ['zone'],
    withNodeAffinity(requiring({ key: 'zone', operator: 'NotIn', values: ['zoneC'] })),
  ),
  'pods/pod-nginx': pod('nginx', [nginx()], {
    metadata: { labels: { env: 'test' } },
    nodeSelector: { disktype: 'ssd' },
  }),
  'pods/pod-nginx-specific-node': pod('nginx', [nginx()], { nodeName: 'foo-node' }),
  'pods/pod-nginx-required-affinity': pod(
    'nginx',
    [nginx()],
    withNodeAffinity({
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [disktype] }] },
    }),
  ),
  'pods/pod-nginx-preferred-affinity': pod(
    'nginx',
    [nginx()],
    withNodeAffinity({
      preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: { matchExpressions: [disktype] } }],
    }),
  ),
  'pods/pod-with-toleration': pod('nginx', [nginx()], {
    metadata: { labels: { env: 'test' } },
    tolerations: [{ key: 'example-key', operator: 'Exists', effect: 'NoSchedule' }],
  }),
  'pods/pod-with-scheduling-gates': pod('test-pod', [container('pause', 'registry.k8s.io/pause:3.6')], {
    schedulingGates: [{ name: 'example.com/foo' }, { name: 'example.com/bar' }],
  }),

  'admin/sched/pod1': pod(
    'no-annotation',
    [container('pod-with-no-annotation-container', 'registry.k8s.io/pause:3.8')],
    { metadata: { labels: { name: 'multischeduler-example' } } },
  ),
  'admin/sched/pod2': pod(
    'annotation-default-scheduler',
    [container('pod-with-default-annotation-container', 'registry.k8s.io/pause:3.8')],
    {
      metadata: { labels: { name: 'multischeduler-example' } },
      schedulerName: 'default-scheduler',
    },
  ),
  'admin/sched/pod3': pod(
    'annotation-second-scheduler',
    [container('pod-with-second-annotation-container', 'registry.k8s.io/pause:3.8')],
    {
      metadata: { labels: { name: 'multischeduler-example' } },
      schedulerName: 'my-scheduler',
    },
  ),
  'admin/sched/my-scheduler': [
    object('v1', 'ServiceAccount', 'my-scheduler', inNamespace('kube-system')),
    ...['kube-scheduler', 'volume-scheduler'].map((name) =>
      binding(`my-scheduler-as-${name}`, schedulerAccount, { kind: 'ClusterRole', name: `system:${name}` }),
    ),
    binding(
      'my-scheduler-extension-apiserver-authentication-reader',
      schedulerAccount,
      { kind: 'Role', name: 'extension-apiserver-authentication-reader' },
      'kube-system',
    ),
    config('my-scheduler-config', { 'my-scheduler-config.yaml': schedulerConfiguration }, inNamespace('kube-system')),
    deployment('my-scheduler', 1, schedulerLabels, [secondScheduler], {
      metadata: { namespace: 'kube-system', labels: schedulerLabels },
      podMetadata: { labels: { ...schedulerLabels, version: 'second' } },
      pod: {
        serviceAccountName: 'my-scheduler',
        hostNetwork: false,
        hostPID: false,
        volumes: [{ name: 'config-volume', configMap: { name: 'my-scheduler-config' } }],
      },
    }),
  ],
  'admin/sched/clusterrole': role(
    'system:kube-scheduler',
    [
      rule('coordination.k8s.io', ['leases'], ['create']),
      rule('coordination.k8s.io', ['leases'], ['get', 'update'], schedulerNames),
      rule('', ['endpoints'], ['delete', 'get', 'patch', 'update'], schedulerNames),
    ],
    {
      annotations: { 'rbac.authorization.kubernetes.io/autoupdate': 'true' },
      labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults' },
    },
  ),

  'priorityclass/low-priority-class': object('scheduling.k8s.io/v1', 'PriorityClass', 'placeholder', {
    value: -1000,
    globalDefault: false,
    description: 'For Pods that only reserve capacity. Any other Pod preempts them.',
  }),
  'deployments/deployment-with-capacity-reservation': deployment(
    'capacity-reservation',
    1,
    placeholder,
    [{ ...pause('pause', '3.6'), ...withResources({ cpu: '50m', memory: '512Mi' }, { memory: '512Mi' }) }],
    {
      podMetadata: { annotations: { 'kubernetes.io/description': 'Capacity reservation' } },
      pod: {
        priorityClassName: 'placeholder',
        affinity: avoiding({
          labelSelector: { matchLabels: placeholder },
          topologyKey: 'topology.kubernetes.io/hostname',
        }),
      },
    },
  ),
};
