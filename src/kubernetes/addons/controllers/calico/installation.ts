// Builds the objects that the Tigera operator creates for an Installation and its related resources.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../../apimachinery/object.ts';
import type { PodSpec, Toleration } from '../../../apis/types.ts';
import { buildIpPool } from '../../calico/ipam.ts';
import {
  calicoImageOf,
  controllerRules,
  kubeControllers,
  networkConfig,
  nodeDaemonSet,
  nodeRules,
} from '../../calico/node.ts';
import {
  type AddonLabels,
  account,
  buildMetadata,
  clusterRole,
  envVars,
  namespaceObject,
  roleBinding,
  workload,
} from '../../objects.ts';

const namespace = 'calico-system';
const linux = { nodeSelector: { 'kubernetes.io/os': 'linux' } };
const tolerateAll: Toleration[] = [
  { effect: 'NoSchedule', operator: 'Exists' },
  { effect: 'NoExecute', operator: 'Exists' },
  { key: 'CriticalAddonsOnly', operator: 'Exists' },
];

interface CalicoWorkload {
  name: string;
  /** Maps container names to image names. */
  containers: Readonly<Record<string, string>>;
  kind?: 'DaemonSet' | 'Deployment';
  replicas?: number;
  hostNetwork?: boolean;
  in?: string;
}

function buildWorkloadObjects(
  { name, containers, kind = 'Deployment', replicas = 1, hostNetwork, in: where = namespace }: CalicoWorkload,
  version: string,
): KubeObject[] {
  const labels: AddonLabels = { 'k8s-app': name };
  const pod: PodSpec = {
    ...linux,
    ...(hostNetwork ? { hostNetwork } : {}),
    tolerations: tolerateAll,
    serviceAccountName: name,
    containers: Object.entries(containers).map(([own, image]) => ({
      name: own,
      image: calicoImageOf(image, version),
      imagePullPolicy: 'IfNotPresent',
    })),
  };
  return [
    account(name, where),
    workload(kind, buildMetadata(name, where, labels), labels, pod, kind === 'Deployment' ? { replicas } : {}),
  ];
}

/** Maps an Installation pool's `encapsulation` to the IPPool fields that calico-node reads. */
const encapsulationModes: Readonly<Record<string, Json>> = {
  IPIP: { ipipMode: 'Always', vxlanMode: 'Never' },
  IPIPCrossSubnet: { ipipMode: 'CrossSubnet', vxlanMode: 'Never' },
  VXLAN: { ipipMode: 'Never', vxlanMode: 'Always' },
  VXLANCrossSubnet: { ipipMode: 'Never', vxlanMode: 'CrossSubnet' },
  None: { ipipMode: 'Never', vxlanMode: 'Never' },
};

const poolOf = (
  { name, cidr, blockSize = 26, encapsulation = 'IPIP', natOutgoing = 'Enabled', nodeSelector = 'all()' }: Json,
  i: number,
): KubeObject =>
  buildIpPool(name ?? (i === 0 ? 'default-ipv4-ippool' : `${i}-ipv4-ippool`), cidr, {
    blockSize,
    natOutgoing: natOutgoing === 'Enabled',
    nodeSelector,
    ...encapsulationModes[encapsulation],
  });

/** Returns the number of Typha replicas for a small cluster of the given size. */
const typhaReplicasFor = (nodes: number): number => (nodes <= 2 ? 1 : nodes <= 4 ? 2 : 3);

export const buildNetworkObjects = (pools: readonly Json[], version: string, nodes: number): KubeObject[] => [
  namespaceObject(namespace, { name: namespace, 'pod-security.kubernetes.io/enforce': 'privileged' }),
  ...pools.map(poolOf),
  account('calico-node', namespace),
  account('calico-kube-controllers', namespace),
  clusterRole('calico-node', nodeRules),
  clusterRole('calico-kube-controllers', controllerRules),
  roleBinding('calico-node', 'calico-node', ['calico-node', namespace]),
  roleBinding('calico-kube-controllers', 'calico-kube-controllers', ['calico-kube-controllers', namespace]),
  ...buildWorkloadObjects(
    {
      name: 'calico-typha',
      containers: { 'calico-typha': 'typha' },
      hostNetwork: true,
      replicas: typhaReplicasFor(nodes),
    },
    version,
  ),
  nodeDaemonSet(
    {
      version,
      namespace,
      config: { value: networkConfig },
      env: envVars({
        CALICO_NETWORKING_BACKEND: 'bird',
        CLUSTER_TYPE: 'k8s,operator,bgp',
        IP: 'autodetect',
        NO_DEFAULT_POOLS: 'true',
      }),
    },
    { 'k8s-app': 'calico-node' },
  ),
  kubeControllers(version, namespace),
  ...buildWorkloadObjects(
    {
      name: 'csi-node-driver',
      kind: 'DaemonSet',
      containers: { 'calico-csi': 'csi', 'csi-node-driver-registrar': 'node-driver-registrar' },
    },
    version,
  ),
];

/** Builds Calico's API server. From v3.31 it runs in calico-system instead of a separate namespace. */
export function buildApiServerObjects(version: string): KubeObject[] {
  const own = Number(version.split('.')[1]) >= 31 ? namespace : 'calico-apiserver';
  const part = buildWorkloadObjects(
    { name: 'calico-apiserver', containers: { 'calico-apiserver': 'apiserver' }, replicas: 2, in: own },
    version,
  );
  return [...(own === namespace ? [] : [namespaceObject(own, { name: own })]), ...part];
}

export const buildGoldmaneObjects = (version: string): KubeObject[] =>
  buildWorkloadObjects({ name: 'goldmane', containers: { goldmane: 'goldmane' } }, version);
export const buildWhiskerObjects = (version: string): KubeObject[] =>
  buildWorkloadObjects(
    { name: 'whisker', containers: { whisker: 'whisker', 'whisker-backend': 'whisker-backend' } },
    version,
  );
