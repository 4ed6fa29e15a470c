// Documentation examples for resource requests and limits, QoS classes and resizing.
import { container, type DocsExamples, inNamespace, pod, withResources } from './builders.ts';

const stress = (name: string, memory: string, requests: string, limits: string) =>
  container(`${name}-ctr`, 'polinux/stress', {
    ...withResources({ memory: requests }, { memory: limits }),
    command: ['stress'],
    args: ['--vm', '1', '--vm-bytes', memory, '--vm-hang', '1'],
  });
const cpuStress = (name: string, requests: string, limits: string) =>
  container(`${name}-ctr`, 'vish/stress', {
    ...withResources({ cpu: requests }, { cpu: limits }),
    args: ['-cpus', '2'],
  });
const resizePolicy = (cpu: string) => ({
  resizePolicy: [
    { resourceName: 'cpu', restartPolicy: cpu },
    { resourceName: 'memory', restartPolicy: 'RestartContainer' },
  ],
});
const withPodResources = (requests: object, limits: object) => ({
  ...inNamespace('pod-resources-example'),
  ...withResources(requests, limits),
});
const memoryScript = (directory: string, usageFile: string, inactiveKey: string) => `#!/bin/bash
# Computes the memory.available eviction signal: the capacity minus the working set.
capacity=$(( $(awk '/^MemTotal/ {print $2}' /proc/meminfo) * 1024 ))
usage=$(cat ${directory}/${usageFile})
inactive=$(awk '$1 == "${inactiveKey}" {print $2}' ${directory}/memory.stat)
working_set=$(( usage > inactive ? usage - inactive : 0 ))
available=$(( capacity - working_set ))

echo "memory.capacity_in_bytes $capacity"
echo "memory.usage_in_bytes $usage"
echo "memory.total_inactive_file $inactive"
echo "memory.working_set $working_set"
echo "memory.available_in_bytes $available"
echo "memory.available_in_kb $(( available / 1024 ))"
echo "memory.available_in_mb $(( available / 1024 / 1024 ))"
`;

export const resourceExamples: DocsExamples = {
  'pods/resource/memory-request-limit': pod(
    'memory-demo',
    [stress('memory-demo', '150M', '100Mi', '200Mi')],
    inNamespace('mem-example'),
  ),
  'pods/resource/memory-request-limit-2': pod(
    'memory-demo-2',
    [stress('memory-demo-2', '250M', '50Mi', '100Mi')],
    inNamespace('mem-example'),
  ),
  'pods/resource/memory-request-limit-3': pod(
    'memory-demo-3',
    [stress('memory-demo-3', '150M', '1000Gi', '1000Gi')],
    inNamespace('mem-example'),
  ),
  'pods/resource/cpu-request-limit': pod('cpu-demo', [cpuStress('cpu-demo', '0.5', '1')], inNamespace('cpu-example')),
  'pods/resource/cpu-request-limit-2': pod(
    'cpu-demo-2',
    [{ ...cpuStress('cpu-demo-2', '100', '100'), name: 'cpu-demo-ctr-2' }],
    inNamespace('cpu-example'),
  ),
  'pods/resource/extended-resource-pod': pod('extended-resource-demo', [
    container(
      'extended-resource-demo-ctr',
      'nginx',
      withResources({ 'example.com/dongle': 3 }, { 'example.com/dongle': 3 }),
    ),
  ]),
  'pods/resource/extended-resource-pod-2': pod('extended-resource-demo-2', [
    container(
      'extended-resource-demo-2-ctr',
      'nginx',
      withResources({ 'example.com/dongle': 2 }, { 'example.com/dongle': 2 }),
    ),
  ]),

  'pods/qos/qos-pod': pod(
    'qos-demo',
    [
      container(
        'qos-demo-ctr',
        'nginx',
        withResources({ memory: '200Mi', cpu: '700m' }, { memory: '200Mi', cpu: '700m' }),
      ),
    ],
    inNamespace('qos-example'),
  ),
  'pods/qos/qos-pod-2': pod(
    'qos-demo-2',
    [container('qos-demo-2-ctr', 'nginx', withResources({ memory: '100Mi' }, { memory: '200Mi' }))],
    inNamespace('qos-example'),
  ),
  'pods/qos/qos-pod-3': pod('qos-demo-3', [container('qos-demo-3-ctr', 'nginx')], inNamespace('qos-example')),
  'pods/qos/qos-pod-4': pod(
    'qos-demo-4',
    [
      container('qos-demo-4-ctr-1', 'nginx', withResources({ memory: '200Mi' })),
      container('qos-demo-4-ctr-2', 'redis'),
    ],
    inNamespace('qos-example'),
  ),

  'pods/resource/pod-resize': pod('resize-demo', [
    container('pause', 'registry.k8s.io/pause:3.8', {
      ...resizePolicy('NotRequired'),
      ...withResources({ memory: '200Mi', cpu: '700m' }, { memory: '200Mi', cpu: '700m' }),
    }),
  ]),
  'pods/resource/pod-level-resize': pod(
    'pod-level-resize-demo',
    [
      container('pause', 'registry.k8s.io/pause:3.9', {
        ...resizePolicy('NotRequired'),
        ...withResources({ cpu: '100m', memory: '100Mi' }),
      }),
      container('nginx-server', 'registry.k8s.io/nginx:latest', resizePolicy('RestartContainer')),
    ],
    withResources({ cpu: '200m', memory: '200Mi' }, { cpu: '200m', memory: '200Mi' }),
  ),
  'pods/resource/pod-level-cpu-request-limit': pod(
    'cpu-demo',
    [container('cpu-demo-ctr', 'vish/stress', { args: ['-cpus', '2'] })],
    withPodResources({ cpu: '0.5' }, { cpu: '1' }),
  ),
  // The documentation runs stress in the nginx image, which does not have it. This image gives the result on the page.
  'pods/resource/pod-level-memory-request-limit': pod(
    'memory-demo',
    [
      container('memory-demo-ctr', 'polinux/stress', {
        command: ['stress'],
        args: ['--vm', '1', '--vm-bytes', '150M', '--vm-hang', '1'],
      }),
    ],
    withPodResources({ memory: '100Mi' }, { memory: '200Mi' }),
  ),
  'pods/resource/pod-level-resources': pod(
    'pod-resources-demo',
    [
      container(
        'pod-resources-demo-ctr-1',
        'nginx',
        withResources({ cpu: '0.5', memory: '50Mi' }, { cpu: '0.5', memory: '100Mi' }),
      ),
      container('pod-resources-demo-ctr-2', 'fedora', { command: ['sleep', 'inf'] }),
    ],
    withPodResources({ cpu: '1', memory: '100Mi' }, { cpu: '1', memory: '200Mi' }),
  ),
  'admin/resource/memory-available.sh': memoryScript(
    '/sys/fs/cgroup/memory',
    'memory.usage_in_bytes',
    'total_inactive_file',
  ),
  'admin/resource/memory-available-cgroupv2.sh': memoryScript(
    '/sys/fs/cgroup/kubepods.slice',
    'memory.current',
    'inactive_file',
  ),
};
