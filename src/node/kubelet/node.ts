// Maintains the kubelet's Node object: registration, capacity, conditions and the node Lease.

import { formatMicroTime, formatTime } from '#kubernetes/apimachinery/object.ts';
import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { isReason } from '#kubernetes/apimachinery/status.ts';
import type { NewObject, Node, NodeCondition, NodeStatus, Taint } from '#kubernetes/apis/types.ts';
import type { ComponentContext } from '#kubernetes/client/index.ts';
import { lastRenewalTime } from '#kubernetes/client/leaderElection.ts';
import { deepEqual, parseTime } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { type HostState, kubeletReleaseOf, kubeletVersionOf, nodeNameOf } from '#linux/host/index.ts';
import { getActiveCniConfigPath, isCriAvailable } from '../runtime/index.ts';
import { allocatableOf } from './allocatable.ts';
import { logMissingNode } from './apiFailure.ts';
import { registerDrivers } from './csiDrivers.ts';
import { recordNodeStatusEvents, recordSchedulableEvent } from './nodeEvents.ts';
import { tryApiRequest } from './podSyncContext.ts';
import { getKubeletSetting, kubeletFlagsOf, parsePairs } from './settings.ts';

const leaseNamespace = 'kube-node-lease';
const leaseDuration = 40;

interface Condition {
  type: string;
  status: 'True' | 'False';
  reason: string;
  message: string;
}

function labelsOf(host: HostState): Record<string, string> {
  const arch = host.facts.architecture;
  return {
    'beta.kubernetes.io/arch': arch,
    'beta.kubernetes.io/os': 'linux',
    'kubernetes.io/arch': arch,
    'kubernetes.io/hostname': nodeNameOf(host),
    'kubernetes.io/os': 'linux',
  };
}

/** The runtime's error message if the Pod network is not configured. */
export const networkNotReadyMessage = (host: HostState, now: Instant): string | undefined =>
  host.runtime === 'hollow' || getActiveCniConfigPath(host, now) !== undefined
    ? undefined
    : 'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized';

function readyOf(host: HostState, now: Instant): Condition {
  const problems: string[] = [];
  if (host.runtime !== 'hollow' && !isCriAvailable(host)) problems.push('container runtime is down');
  const network = networkNotReadyMessage(host, now);
  if (network) problems.push(network);
  if (problems.length)
    return {
      type: 'Ready',
      status: 'False',
      reason: 'KubeletNotReady',
      message: problems.length > 1 ? `[${problems.join(', ')}]` : problems.join(''),
    };
  return { type: 'Ready', status: 'True', reason: 'KubeletReady', message: 'kubelet is posting ready status' };
}

const conditionsOf = (host: HostState, now: Instant): Condition[] => [
  host.memoryPressure
    ? {
        type: 'MemoryPressure',
        status: 'True',
        reason: 'KubeletHasInsufficientMemory',
        message: 'kubelet has insufficient memory available',
      }
    : {
        type: 'MemoryPressure',
        status: 'False',
        reason: 'KubeletHasSufficientMemory',
        message: 'kubelet has sufficient memory available',
      },
  host.diskPressure
    ? { type: 'DiskPressure', status: 'True', reason: 'KubeletHasDiskPressure', message: 'kubelet has disk pressure' }
    : {
        type: 'DiskPressure',
        status: 'False',
        reason: 'KubeletHasNoDiskPressure',
        message: 'kubelet has no disk pressure',
      },
  {
    type: 'PIDPressure',
    status: 'False',
    reason: 'KubeletHasSufficientPID',
    message: 'kubelet has sufficient PID available',
  },
  readyOf(host, now),
];

function datedConditions(host: HostState, known: NodeCondition[], now: Instant): NodeCondition[] {
  const owned = conditionsOf(host, now).map((condition) => {
    const before = known.find((c) => c.type === condition.type);
    const same =
      before &&
      before.status === condition.status &&
      before.reason === condition.reason &&
      before.message === condition.message;
    const { type, status, reason, message } = condition;
    return {
      lastHeartbeatTime: same ? before.lastHeartbeatTime : formatTime(now),
      lastTransitionTime: before?.status === status ? before.lastTransitionTime : formatTime(now),
      message,
      reason,
      status,
      type,
    };
  });
  return [...known.filter((c) => !owned.some((m) => m.type === c.type)), ...owned];
}

/** The configured maxPods, or the host's default. */
const maxPodsOf = (host: HostState): string =>
  String(getKubeletSetting(host, 'max-pods', 'maxPods') || host.facts.pods);

/** The features declared to the scheduler, which Pods may require and older kubelets lack. */
const declaredFeatures = [
  'ExtendWebSocketsToKubelet',
  'InPlacePodLevelResourcesVerticalScaling',
  'InPlacePodVerticalScalingInitContainers',
  'RestartAllContainersOnContainerExits',
];

function statusOf(host: HostState, known: NodeStatus | undefined, now: Instant): NodeStatus {
  const facts = { ...host.facts, pods: maxPodsOf(host) };
  const own = {
    cpu: facts.cpu,
    'ephemeral-storage': kubeletReleaseOf(host).features.decimalStorageCapacity
      ? parseQuantity(String(parseQuantity(facts.ephemeralStorage).asNumber())).toString()
      : facts.ephemeralStorage,
    'hugepages-2Mi': '0',
    memory: facts.memory,
    pods: facts.pods,
  };
  // Capacity entries written by other clients are preserved. This is how a node gets extended resources without a
  // device plugin.
  const capacity = { ...known?.capacity, ...own };
  const hollow = host.runtime === 'hollow';
  const images = host.images
    .map((image) => ({ names: image.names, sizeBytes: image.bytes }))
    .sort((a, b) => b.sizeBytes - a.sizeBytes)
    .slice(0, 50);
  return {
    ...known,
    addresses: [
      { address: facts.address, type: 'InternalIP' },
      { address: nodeNameOf(host), type: 'Hostname' },
    ],
    allocatable: hollow ? { cpu: facts.cpu, memory: facts.memory, pods: facts.pods } : allocatableOf(host, capacity),
    capacity: hollow ? { cpu: facts.cpu, memory: facts.memory, pods: facts.pods } : capacity,
    conditions: datedConditions(host, known?.conditions ?? [], now),
    daemonEndpoints: { kubeletEndpoint: { Port: 10250 } },
    ...(hollow ? {} : { declaredFeatures, features: { supplementalGroupsPolicy: true } }),
    ...(images.length > 0 ? { images } : {}),
    nodeInfo: {
      architecture: facts.architecture,
      bootID: facts.bootID,
      containerRuntimeVersion: facts.containerRuntimeVersion,
      kernelVersion: facts.kernelVersion,
      kubeProxyVersion: '',
      kubeletVersion: kubeletVersionOf(host),
      machineID: facts.machineID,
      operatingSystem: 'linux',
      osImage: facts.osImage,
      ...(hollow ? { swap: { capacity: 0 } } : {}),
      systemUUID: facts.systemUUID,
    },
    ...(hollow
      ? {}
      : {
          runtimeHandlers: ['', 'runc'].map((name) => ({
            features: { recursiveReadOnlyMounts: true, userNamespaces: false },
            name,
          })),
        }),
  };
}

/**
 * The taints to register with. The flag has the form `a=b:NoSchedule,a:NoExecute`; the configuration file has Taint
 * objects.
 */
function registrationTaints(host: HostState): Taint[] {
  const taints = getKubeletSetting(host, 'register-with-taints', 'registerWithTaints') ?? [];
  if (typeof taints !== 'string') return taints;
  return taints
    .split(',')
    .filter(Boolean)
    .map((taint) => {
      const [, key = '', value = '', effect = ''] = /^([^=:]+)(?:=([^:]*))?:(\w+)$/.exec(taint) ?? [];
      return { key, ...(value ? { value } : {}), effect: effect as Taint['effect'] };
    });
}

/** Creates the Node. Configured labels and taints are applied only at registration. */
function register(host: HostState, { client }: ComponentContext): Node | undefined {
  if (String(getKubeletSetting(host, 'register-node', 'registerNode') ?? true) === 'false') return undefined;
  const taints = registrationTaints(host);
  const labels = { ...labelsOf(host), ...parsePairs(kubeletFlagsOf(host).get('node-labels'), '=') };
  const metadata: NewObject<Node>['metadata'] = {
    name: nodeNameOf(host),
    labels,
    annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
  };
  try {
    return client.create('nodes', {
      apiVersion: 'v1',
      kind: 'Node',
      metadata,
      spec: taints.length > 0 ? { taints } : {},
    });
  } catch (error) {
    if (isReason(error, 'AlreadyExists')) return client.get('nodes', nodeNameOf(host));
    throw error;
  }
}

function ensureLease(host: HostState, node: Node, { client, now }: ComponentContext): void {
  const known = client.find('leases.coordination.k8s.io', nodeNameOf(host), leaseNamespace);
  // While the kubelet runs, renewals are derived from the clock. The Lease is written only if it has lapsed.
  if (known && now - parseTime(known.spec.renewTime) < renewEvery) return;
  const renewTime = formatMicroTime(now);
  if (known) {
    client.update('leases.coordination.k8s.io', known, (draft) => Object.assign(draft.spec, { renewTime }));
    return;
  }
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: nodeNameOf(host), uid: node.metadata.uid }];
  const metadata = { name: nodeNameOf(host), namespace: leaseNamespace, ownerReferences };
  client.create('leases.coordination.k8s.io', {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata,
    spec: { holderIdentity: nodeNameOf(host), leaseDurationSeconds: leaseDuration, renewTime },
  });
}

/** How often the kubelet renews its Lease, in milliseconds. */
const renewEvery = 10_000;

/** How often the kubelet posts an unchanged status, in milliseconds (nodeStatusReportFrequency). */
const reportEvery = 300_000;

/** Writes the last heartbeats that the kubelet sent before it stopped to the Lease and the Node. */
export function recordLastHeartbeats(host: HostState, context: Pick<ComponentContext, 'client' | 'now'>): void {
  recordLastLeaseRenewal(host, context);
  const { client, now } = context;
  const node = client.find('nodes', nodeNameOf(host));
  const written = Math.max(
    ...(node?.status?.conditions ?? []).filter(isKubeletCondition).map((c) => parseTime(c.lastHeartbeatTime)),
  );
  if (!node || !Number.isFinite(written)) return;
  const last = written + Math.floor((now - written) / reportEvery) * reportEvery;
  client.updateStatus('nodes', node, (draft) => Object.assign(draft, { status: withHeartbeat(draft.status, last) }));
}

/** Whether the kubelet manages this condition. Other conditions have no heartbeat. */
const isKubeletCondition = ({ type }: NodeCondition): boolean => type === 'Ready' || type.endsWith('Pressure');

/** The status as posted at time `at`: all of the kubelet's conditions get the same heartbeat time. */
const withHeartbeat = (status: NodeStatus | undefined, at: Instant): NodeStatus => ({
  ...status,
  conditions: status?.conditions?.map((c) => (isKubeletCondition(c) ? { ...c, lastHeartbeatTime: formatTime(at) } : c)),
});

function recordLastLeaseRenewal(host: HostState, { client, now }: Pick<ComponentContext, 'client' | 'now'>): void {
  const known = client.find('leases.coordination.k8s.io', nodeNameOf(host), leaseNamespace);
  const last = lastRenewalTime(known?.spec ?? {}, renewEvery, now);
  if (known && last !== undefined)
    client.update('leases.coordination.k8s.io', known, (draft) =>
      Object.assign(draft.spec, { renewTime: formatMicroTime(last) }),
    );
}

/**
 * Finds or registers the Node. A kubelet registers only once, so a deleted Node reappears only after a kubelet restart.
 */
function findOrRegisterNode(host: HostState, context: ComponentContext): Node | undefined {
  const started = host.units.kubelet?.since;
  const known = context.client.find('nodes', nodeNameOf(host));
  if (!known && started !== undefined && host.registeredStart === started) return undefined;
  const node = known ?? register(host, context);
  if (started !== undefined) host.registeredStart = started;
  return node;
}

/** The kubelet's view of its Node: the object in the API, or else the one that it would register, with no UID. */
export function getNodeAnyWay(host: HostState, { client, now }: ComponentContext): Node {
  const found = tryApiRequest(() => client.find('nodes', nodeNameOf(host)));
  return found && found !== 'away'
    ? found
    : {
        apiVersion: 'v1',
        kind: 'Node',
        metadata: { name: nodeNameOf(host), uid: '', labels: labelsOf(host) },
        spec: {},
        status: statusOf(host, {}, now),
      };
}

/**
 * Registers the Node and updates its status from the host. Returns when to sync again, if that is necessary.
 */
export function syncNode(host: HostState, context: ComponentContext): Instant | undefined {
  const { client, now } = context;
  const own = findOrRegisterNode(host, context);
  if (!own) return logMissingNode(host, now);

  let node = own;
  const wanted = labelsOf(host);

  // Every status update resets the architecture and the operating system. The hostname is only added.
  const { 'kubernetes.io/hostname': _, ...platform } = wanted;
  const labels = { ...wanted, ...node.metadata.labels, ...platform };
  const annotation = 'volumes.kubernetes.io/controller-managed-attach-detach';
  if (!deepEqual(labels, node.metadata.labels) || !node.metadata.annotations?.[annotation])
    node = client.update('nodes', node, (draft) => {
      draft.metadata.labels = labels;
      draft.metadata.annotations = { ...draft.metadata.annotations, [annotation]: 'true' };
    });

  const status = statusOf(host, node.status, now);
  recordNodeStatusEvents(host, node.status, status, context);
  if (!deepEqual(status, node.status))
    client.updateStatus('nodes', node, (draft) => Object.assign(draft, { status: withHeartbeat(status, now) }));
  ensureLease(host, node, context);
  registerDrivers(host, node, context);
  return recordSchedulableEvent(host, node, context);
}
