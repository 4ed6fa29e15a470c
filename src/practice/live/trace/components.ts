// The components that can be stopped, and the commands that an administrator runs on a host to stop and start them.
import type { Cluster } from '#cluster/index.ts';
import { exists, findCommandLine, type HostState, isActive, nodeNameOf } from '#linux/host/index.ts';

/** A component that appears in the cluster diagram and can be stopped. */
export type ClusterComponent =
  | 'kube-apiserver'
  | 'etcd'
  | 'kube-controller-manager'
  | 'kube-scheduler'
  | 'kube-proxy'
  | 'coredns'
  | `kubelet/${string}`;

/** A command line to run on a host. */
export interface HostCommandLine {
  host: string;
  line: string;
}

const staticPods = ['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-scheduler'] as const;
const isStatic = (component: ClusterComponent): boolean => staticPods.some((name) => name === component);

const manifests = '/etc/kubernetes/manifests';
/**
 * Where manifests of stopped static Pods are kept: outside the directory that the kubelet watches, and preserved across
 * reboots.
 */
const parkedManifests = '/etc/kubernetes';

const kubectl = 'kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system';
/**
 * Returns the command that patches kube-proxy's nodeSelector. No node has the label, so requiring it leaves the
 * DaemonSet without Pods.
 */
const patchKubeProxySelector = (value: string): string =>
  `${kubectl} patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"nodeSelector":{"stopped":${value}}}}}}'`;

export const listClusterComponents = ({ state: { hosts } }: Cluster): ClusterComponent[] => [
  ...staticPods.filter((name) =>
    hosts.some((host) => exists(host, `${manifests}/${name}.yaml`) || exists(host, `${parkedManifests}/${name}.yaml`)),
  ),
  ...hosts.map((host): ClusterComponent => `kubelet/${nodeNameOf(host)}`),
  'kube-proxy',
  'coredns',
];

export const findKubeletHost = (hosts: readonly HostState[], component: ClusterComponent): HostState | undefined =>
  hosts.find((host) => component === `kubelet/${nodeNameOf(host)}`);

export function isComponentRunning({ state: { hosts } }: Cluster, component: ClusterComponent): boolean {
  const host = findKubeletHost(hosts, component);
  return host ? isActive(host, 'kubelet') : hosts.some((each) => findCommandLine(each, component) !== undefined);
}

/** Returns the commands that stop or start a component. The list is empty if it was stopped by other means. */
export function getComponentCommands(
  action: 'stop' | 'start',
  cluster: Cluster,
  component: ClusterComponent,
): HostCommandLine[] {
  const { hosts } = cluster.state;
  if (isStatic(component)) {
    const [from, to] = action === 'stop' ? [manifests, parkedManifests] : [parkedManifests, manifests];
    return hosts
      .filter((host) => exists(host, `${from}/${component}.yaml`))
      .map(({ name }) => ({ host: name, line: `mv ${from}/${component}.yaml ${to}/` }));
  }

  const machine = findKubeletHost(hosts, component);
  if (machine) return [{ host: machine.name, line: `systemctl ${action} kubelet` }];

  const adminHost = hosts.find((host) => exists(host, '/etc/kubernetes/admin.conf'));
  if (!adminHost) return [];

  const line =
    component === 'kube-proxy'
      ? patchKubeProxySelector(action === 'stop' ? '"yes"' : 'null')
      : `${kubectl} scale deployment coredns --replicas=${action === 'stop' ? 0 : 2}`;
  return [{ host: adminHost.name, line }];
}
