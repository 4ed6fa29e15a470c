// Documentation examples for namespaces, LimitRanges and ResourceQuotas.
import { claim, container, type DocsExamples, deployment, labeled, object, pod, withResources } from './builders.ts';

const limits = (name: string, limit: object) => object('v1', 'LimitRange', name, { spec: { limits: [limit] } });
const quota = (name: string, hard: object) => object('v1', 'ResourceQuota', name, { spec: { hard } });
const limited = (name: string, requests?: object, most?: object) =>
  pod(name, [container(`${name}-ctr`, 'nginx', requests || most ? withResources(requests, most) : {})]);
const namespace = (name: string) => object('v1', 'Namespace', name, labeled({ name }));
const forPriority = (name: string) => ({
  scopeSelector: { matchExpressions: [{ operator: 'In', scopeName: 'PriorityClass', values: [name] }] },
});
const priorityQuota = (name: string, cpu: string, memory: string) =>
  object('v1', 'ResourceQuota', `pods-${name}`, { spec: { hard: { cpu, memory, pods: '10' }, ...forPriority(name) } });
const requestingCpu = (name: string, limit?: object) =>
  pod(name, [container('demo', 'registry.k8s.io/pause:3.8', withResources({ cpu: '700m' }, limit))]);

export const quotaExamples: DocsExamples = {
  'admin/namespace-dev': namespace('development'),
  'admin/namespace-dev.json': namespace('development'),
  'admin/namespace-prod': namespace('production'),
  'admin/namespace-prod.json': namespace('production'),

  'admin/resource/memory-defaults': limits('mem-limit-range', {
    default: { memory: '512Mi' },
    defaultRequest: { memory: '256Mi' },
    type: 'Container',
  }),
  'admin/resource/memory-defaults-pod': limited('default-mem-demo'),
  'admin/resource/memory-defaults-pod-2': limited('default-mem-demo-2', undefined, { memory: '1Gi' }),
  'admin/resource/memory-defaults-pod-3': limited('default-mem-demo-3', { memory: '128Mi' }),
  'admin/resource/cpu-defaults': limits('cpu-limit-range', {
    default: { cpu: 1 },
    defaultRequest: { cpu: 0.5 },
    type: 'Container',
  }),
  'admin/resource/cpu-defaults-pod': limited('default-cpu-demo'),
  'admin/resource/cpu-defaults-pod-2': limited('default-cpu-demo-2', undefined, { cpu: '1' }),
  'admin/resource/cpu-defaults-pod-3': limited('default-cpu-demo-3', { cpu: '0.75' }),
  'admin/resource/memory-constraints': limits('mem-min-max-demo-lr', {
    max: { memory: '1Gi' },
    min: { memory: '500Mi' },
    type: 'Container',
  }),
  'admin/resource/memory-constraints-pod': limited('constraints-mem-demo', { memory: '600Mi' }, { memory: '800Mi' }),
  'admin/resource/memory-constraints-pod-2': limited(
    'constraints-mem-demo-2',
    { memory: '800Mi' },
    { memory: '1.5Gi' },
  ),
  'admin/resource/memory-constraints-pod-3': limited(
    'constraints-mem-demo-3',
    { memory: '100Mi' },
    { memory: '800Mi' },
  ),
  'admin/resource/memory-constraints-pod-4': limited('constraints-mem-demo-4'),
  'admin/resource/cpu-constraints': limits('cpu-min-max-demo-lr', {
    max: { cpu: '800m' },
    min: { cpu: '200m' },
    type: 'Container',
  }),
  'admin/resource/cpu-constraints-pod': limited('constraints-cpu-demo', { cpu: '500m' }, { cpu: '800m' }),
  'admin/resource/cpu-constraints-pod-2': limited('constraints-cpu-demo-2', { cpu: '500m' }, { cpu: '1.5' }),
  'admin/resource/cpu-constraints-pod-3': limited('constraints-cpu-demo-3', { cpu: '100m' }, { cpu: '800m' }),
  'admin/resource/quota-mem-cpu': quota('mem-cpu-demo', {
    'requests.cpu': '1',
    'requests.memory': '1Gi',
    'limits.cpu': '2',
    'limits.memory': '2Gi',
  }),
  'admin/resource/quota-mem-cpu-pod': limited(
    'quota-mem-cpu-demo',
    { memory: '600Mi', cpu: '400m' },
    { memory: '800Mi', cpu: '800m' },
  ),
  'admin/resource/quota-mem-cpu-pod-2': pod('quota-mem-cpu-demo-2', [
    container(
      'quota-mem-cpu-demo-2-ctr',
      'redis',
      withResources({ memory: '700Mi', cpu: '400m' }, { memory: '1Gi', cpu: '800m' }),
    ),
  ]),
  'admin/resource/quota-pod': quota('pod-demo', { pods: '2' }),
  'admin/resource/cpu-constraints-pod-4': pod('constraints-cpu-demo-4', [
    container('constraints-cpu-demo-4-ctr', 'vish/stress'),
  ]),
  'admin/resource/quota-pod-deployment': deployment('pod-quota-demo', 3, { purpose: 'quota-demo' }, [
    container('pod-quota-demo', 'nginx'),
  ]),
  'admin/resource/quota-objects': quota('object-quota-demo', {
    persistentvolumeclaims: '1',
    'services.loadbalancers': '2',
    'services.nodeports': '0',
  }),
  'admin/resource/quota-objects-pvc': claim('pvc-quota-demo', 'manual', '3Gi'),
  'admin/resource/quota-objects-pvc-2': claim('pvc-quota-demo-2', 'manual', '4Gi'),

  'concepts/policy/limit-range/problematic-limit-range': limits('cpu-resource-constraint', {
    default: { cpu: '500m' },
    defaultRequest: { cpu: '500m' },
    max: { cpu: '1' },
    min: { cpu: '100m' },
    type: 'Container',
  }),
  'concepts/policy/limit-range/example-conflict-with-limitrange-cpu': requestingCpu(
    'example-conflict-with-limitrange-cpu',
  ),
  'concepts/policy/limit-range/example-no-conflict-with-limitrange-cpu': requestingCpu(
    'example-no-conflict-with-limitrange-cpu',
    { cpu: '700m' },
  ),
  'policy/quota': [
    priorityQuota('high', '1000', '200Gi'),
    priorityQuota('medium', '10', '20Gi'),
    priorityQuota('low', '5', '10Gi'),
  ],
  'policy/priority-class-resourcequota': object('v1', 'ResourceQuota', 'pods-cluster-services', {
    spec: forPriority('cluster-services'),
  }),
  'policy/high-priority-pod': pod(
    'high-priority',
    [
      container('high-priority', 'ubuntu', {
        command: ['/bin/sh'],
        args: ['-c', 'while true; do echo hello; sleep 10;done'],
        ...withResources({ memory: '10Gi', cpu: '500m' }, { memory: '10Gi', cpu: '500m' }),
      }),
    ],
    { priorityClassName: 'high' },
  ),
};
