// The Weave Net manifest. The project is discontinued, but its last release is still available.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import {
  account,
  buildMetadata,
  clusterRole,
  envVars,
  fieldRefEnvVars,
  hostPathVolumes,
  mounts,
  roleBinding,
  rule,
  workload,
} from './objects.ts';

const namespace = 'kube-system';
const name = 'weave-net';
const labels = { name };

const container = (own: string, image: string, more: Json): Json => ({
  name: own,
  image: `weaveworks/${image}:latest`,
  ...more,
  env: [...fieldRefEnvVars({ HOSTNAME: 'spec.nodeName' }), ...(more.env ?? [])],
  resources: { requests: { cpu: '50m' } },
  securityContext: { privileged: true },
});

const podSpec: Json = {
  hostNetwork: true,
  hostPID: false,
  dnsPolicy: 'ClusterFirstWithHostNet',
  priorityClassName: 'system-node-critical',
  restartPolicy: 'Always',
  serviceAccountName: name,
  tolerations: [
    { effect: 'NoSchedule', operator: 'Exists' },
    { effect: 'NoExecute', operator: 'Exists' },
  ],
  initContainers: [
    {
      name: 'weave-init',
      image: 'weaveworks/weave-kube:latest',
      command: ['/home/weave/init.sh'],
      securityContext: { privileged: true },
      volumeMounts: mounts({
        'cni-bin': '/host/opt',
        'cni-bin2': '/host/home',
        'cni-conf': '/host/etc',
        'lib-modules': '/lib/modules',
        'xtables-lock': '/run/xtables.lock ro',
      }),
    },
  ],
  containers: [
    container('weave', 'weave-kube', {
      command: ['/home/weave/launch.sh'],
      env: envVars({ INIT_CONTAINER: 'true' }),
      readinessProbe: { httpGet: { host: '127.0.0.1', path: '/status', port: 6784 } },
      volumeMounts: mounts({
        weavedb: '/weavedb',
        dbus: '/host/var/lib/dbus ro',
        'machine-id': '/host/etc/machine-id ro',
        'xtables-lock': '/run/xtables.lock',
      }),
    }),
    container('weave-npc', 'weave-npc', { volumeMounts: mounts({ 'xtables-lock': '/run/xtables.lock' }) }),
  ],
  volumes: hostPathVolumes({
    weavedb: '/var/lib/weave',
    'cni-bin': '/opt',
    'cni-bin2': '/home',
    'cni-conf': '/etc',
    'lib-modules': '/lib/modules',
    dbus: '/var/lib/dbus',
    'machine-id': '/etc/machine-id FileOrCreate',
    'xtables-lock': '/run/xtables.lock FileOrCreate',
  }),
};

export const weave = (): KubeObject[] => [
  account(name, namespace, labels),
  clusterRole(
    name,
    [
      rule([''], ['pods', 'namespaces', 'nodes'], ['get', 'list', 'watch']),
      rule(['networking.k8s.io'], ['networkpolicies'], ['get', 'list', 'watch']),
      rule([''], ['nodes/status'], ['patch', 'update']),
    ],
    labels,
  ),
  roleBinding(name, name, [name, namespace], { labels }),
  workload('DaemonSet', buildMetadata(name, namespace, labels), labels, podSpec, {
    minReadySeconds: 5,
    updateStrategy: { type: 'RollingUpdate' },
  }),
];
