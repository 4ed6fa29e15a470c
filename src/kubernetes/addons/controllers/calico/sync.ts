// The Tigera operator's reconciliation: creates the objects for an Installation and its related resources, and reports
// progress in TigeraStatus.
import { parseIpPrefix, prefixContains } from '#lib/formats/ip.ts';
import type { Json } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { controllerReference, formatTime, type KubeObject, type ObjectMeta } from '../../../apimachinery/object.ts';
import { ignoreApiError } from '../../../apimachinery/status.ts';
import type { Client } from '../../../client/index.ts';
import { readKubeadmPodSubnet } from './agent.ts';
import {
  buildApiServerObjects,
  buildGoldmaneObjects,
  buildNetworkObjects,
  buildWhiskerObjects,
} from './installation.ts';

const group = 'operator.tigera.io';

const resources: Readonly<Record<string, string>> = {
  Namespace: 'namespaces',
  ServiceAccount: 'serviceaccounts',
  ClusterRole: 'clusterroles.rbac.authorization.k8s.io',
  ClusterRoleBinding: 'clusterrolebindings.rbac.authorization.k8s.io',
  Deployment: 'deployments.apps',
  DaemonSet: 'daemonsets.apps',
  IPPool: 'ippools.crd.projectcalico.org',
};

interface OperatorComponent {
  /** The name of the TigeraStatus that reports on this component. */
  name: string;
  /** The custom resource that requests this component. */
  resource: string;
  objects(requested: KubeObject): readonly KubeObject[];
}

/** A configuration error that blocks the installation. It is reported in the Degraded condition. */
class DegradedError extends Error {}

/**
 * Returns the Installation's IP pools, which must be within kubeadm's Pod CIDR. Defaults to one pool that covers that
 * CIDR.
 */
function resolveIpPools(client: Client, { spec }: KubeObject): Json[] {
  const podCidr = readKubeadmPodSubnet(client);
  const requested: Json[] = spec.calicoNetwork?.ipPools ?? [{ cidr: podCidr ?? '192.168.0.0/16' }];
  for (const { cidr } of requested) {
    const network = parseIpPrefix(podCidr ?? '');
    const own = parseIpPrefix(cidr);
    if (network && own && !(own.length >= network.length && prefixContains(network, own)))
      throw new DegradedError(
        `Could not resolve CalicoNetwork IPPool and kubeadm configuration: IPPool ${cidr} is not within the platform's configured pod network CIDR(s) [${podCidr}]`,
      );
  }
  return requested;
}

const listOperatorComponents = (client: Client, version: string): readonly OperatorComponent[] => [
  {
    name: 'calico',
    resource: `installations.${group}`,
    objects: (requested) =>
      buildNetworkObjects(resolveIpPools(client, requested), version, client.list('nodes').length),
  },
  { name: 'apiserver', resource: `apiservers.${group}`, objects: () => buildApiServerObjects(version) },
  { name: 'goldmane', resource: `goldmanes.${group}`, objects: () => buildGoldmaneObjects(version) },
  { name: 'whisker', resource: `whiskers.${group}`, objects: () => buildWhiskerObjects(version) },
];

function createIfMissing(client: Client, owner: KubeObject, object: KubeObject): void {
  const resource = resources[object.kind] as string;
  if (client.find(resource, object.metadata.name, object.metadata.namespace)) return;
  ignoreApiError('AlreadyExists', () =>
    client.create(resource, {
      ...object,
      metadata: { ...object.metadata, ownerReferences: [controllerReference(owner)] },
    }),
  );
}

function readReplicaCounts(
  client: Client,
  kind: 'DaemonSet' | 'Deployment',
  { name, namespace }: ObjectMeta,
): [desired: number | undefined, available: number | undefined] {
  if (kind === 'DaemonSet') {
    const status = client.find('daemonsets.apps', name, namespace)?.status;
    return [status?.desiredNumberScheduled, status?.numberAvailable];
  }
  const deployment = client.find('deployments.apps', name, namespace);
  return [deployment?.spec.replicas, deployment?.status?.availableReplicas];
}

/** Returns the operator's message for the first workload that is not available, or undefined if all are. */
function describeUnavailableWorkload(client: Client, objects: readonly KubeObject[]): string | undefined {
  for (const { kind, metadata } of objects) {
    if (kind !== 'Deployment' && kind !== 'DaemonSet') continue;
    const [desired = 1, available = 0] = readReplicaCounts(client, kind, metadata);
    if (available >= desired && desired > 0) continue;
    return kind === 'DaemonSet'
      ? `DaemonSet "${metadata.namespace}/${metadata.name}" is not available (awaiting ${desired - available} nodes)`
      : `Deployment "${metadata.namespace}/${metadata.name}" is not available (awaiting ${desired - available} replicas)`;
  }
  return undefined;
}

function updateTigeraStatus(
  client: Client,
  now: Instant,
  name: string,
  { waits, fails }: { waits?: string | undefined; fails?: string | undefined },
): void {
  const resource = `tigerastatuses.${group}`;
  const known =
    client.find(resource, name) ??
    client.create(resource, { apiVersion: `${group}/v1`, kind: 'TigeraStatus', metadata: { name }, spec: {} });
  const before: Json[] = known.status?.conditions ?? [];
  const condition = (type: string, isTrue: boolean, reason: string, message: string): Json => {
    const status = isTrue ? 'True' : 'False';
    const old = before.find((each) => each.type === type);
    return {
      type,
      status,
      reason,
      message,
      lastTransitionTime: old?.status === status ? old.lastTransitionTime : formatTime(now),
    };
  };
  const conditions = [
    condition(
      'Available',
      !waits && !fails,
      waits || fails ? 'NotApplicable' : 'AllObjectsAvailable',
      waits || fails ? '' : 'All objects available',
    ),
    condition('Progressing', Boolean(waits), waits ? 'ResourceNotReady' : 'NotApplicable', waits ?? ''),
    condition('Degraded', Boolean(fails), fails ? 'InvalidConfigurationError' : 'NotApplicable', fails ?? ''),
  ];
  client.updateStatus(resource, known, (draft) => {
    draft.status = { conditions };
  });
}

export function reconcileCalico(client: Client, now: Instant, version: string): void {
  for (const { name, resource, objects } of listOperatorComponents(client, version)) {
    const requested = client.find(resource, 'default');
    if (!requested) continue;
    try {
      const desired = objects(requested);
      for (const object of desired) createIfMissing(client, requested, object);
      updateTigeraStatus(client, now, name, { waits: describeUnavailableWorkload(client, desired) });
    } catch (error) {
      if (!(error instanceof DegradedError)) throw error;
      updateTigeraStatus(client, now, name, { fails: error.message });
    }
  }
}
