// The kubelet of one host as a simulation component: the resources it watches and the keys each event enqueues. The
// sync code is loaded lazily (see build.mjs).

import { keyOf } from '#kubernetes/apimachinery/object.ts';
import type { ConfigMap, ContainerStatus, Node, Pod, Secret } from '#kubernetes/apis/types.ts';
import { type Client, type Component, type ObjectChange, watchResource } from '#kubernetes/client/index.ts';
import { deepEqual } from '#lib/json.ts';
import { type HostState, nodeNameOf } from '#linux/host/index.ts';
import { faultsKey, hostKey } from './key.ts';
import { recordLastHeartbeats } from './node.ts';
import { isMemoryIntensive, type PodNetworkFactory, tryApiRequest } from './podSyncContext.ts';
import { retainStaleVolumeData } from './staleVolumes.ts';
import { syncKubeletKey } from './sync.ts';

export { createKubeletApi, type KubeletApiDeps } from './api.ts';
export { catchUpHostPods } from './catchUp.ts';
export { loadKubeletClient } from './clientConfig.ts';
export type { KubeletCaller } from './connection.ts';
export { type ContainerInputs, findContainerInputs } from './containerInputs.ts';
export { createContainerEngine } from './engine.ts';
export { findHostListener, findPodListener, listOutgoingTraffic } from './listeners.ts';
export { addRuntimeConfigs } from './migrations.ts';
export type { KubeletContext, PodNetworkFactory } from './podSyncContext.ts';
export { probeTrafficBetween } from './probeTraffic.ts';
export { resolveImageFromHost } from './registryConnection.ts';
export { readKubeletConfigFile } from './settings.ts';
export { findKubeletStartError, runKubeletStartup } from './startup.ts';
export { resumeStaticPodProbes } from './sync.ts';
export type { NodeUsage } from './usage.ts';
export { recordLastHeartbeats };

/** The groups of a kubelet that has no client certificate yet. */
const nodeGroups = ['system:nodes', 'system:authenticated'];

export function kubelet(host: HostState, network?: PodNetworkFactory, cache?: Client): Component {
  const isOnThisNode = (object: Pod): boolean => object.spec?.nodeName === nodeNameOf(host);
  const nodeUser = `system:node:${nodeNameOf(host)}`;
  return {
    name: `kubelet/${host.name}`,
    credential: {
      kind: 'component',
      get user() {
        return host.kubeletClient?.user?.name ?? nodeUser;
      },
      get groups() {
        return host.kubeletClient?.user?.groups ?? nodeGroups;
      },
    },
    watches: [
      watchResource('pods', ({ object }) => {
        if (!isOnThisNode(object)) return [];
        const keys = [keyOf(object)];
        if (isMemoryIntensive(host.pods[object.metadata.uid])) keys.push(hostKey);
        if (hasContainerError(object)) keys.push(faultsKey);
        return keys;
      }),
      watchResource('nodes', (change) =>
        change.object.metadata.name === nodeNameOf(host) && isRelevantNodeChange(change) ? [hostKey] : [],
      ),
      watchResource('certificatesigningrequests.certificates.k8s.io', ({ object }) =>
        [host.clientRequest?.name, host.servingRequest?.name].includes(object.metadata.name) ? [hostKey] : [],
      ),
      watchResource('services', () => networkClientPods(host)),
      watchResource('endpointslices.discovery.k8s.io', () => networkClientPods(host)),
      watchResource('networkpolicies.networking.k8s.io', () => networkClientPods(host)),
      ...(['configmaps', 'secrets'] as const).map((resource) =>
        watchResource(resource, (change, context) => [
          ...podsWaitingFor(host, change.object),
          ...retainStaleVolumeData(host, resource, change, context),
        ]),
      ),
    ],
    start: () => [hostKey, ...Object.values(host.pods).map((pod) => `${pod.namespace}/${pod.name}`)],
    stop: (context) => {
      tryApiRequest(() => recordLastHeartbeats(host, context));
    },
    reconcile: (key, context) => syncKubeletKey(host, key, { ...context, network, cache }),
  };
}

const hasWaitingMessage = ({ state }: ContainerStatus): boolean => state?.waiting?.message !== undefined;

const hasContainerError = ({ status }: Pod): boolean =>
  Boolean(status?.containerStatuses?.some(hasWaitingMessage) || status?.initContainerStatuses?.some(hasWaitingMessage));

const nodeFacts = (node: Node | undefined): unknown[] => [node?.spec, node?.metadata.labels, node?.status?.capacity];

/** Whether a Node change needs a sync. The kubelet's routine status updates do not. */
const isRelevantNodeChange = ({ type, object, old }: ObjectChange<Node>): boolean =>
  type !== 'MODIFIED' || !deepEqual(nodeFacts(object), nodeFacts(old));

/** The keys of Pods that have not started yet and may be waiting for this object. */
const podsWaitingFor = (host: HostState, { metadata }: ConfigMap | Secret): string[] =>
  Object.values(host.pods)
    .filter(
      (pod) =>
        pod.namespace === metadata.namespace &&
        (!pod.mounted ||
          Object.values(pod.containers).some((slot) => slot.waiting.reason === 'CreateContainerConfigError')),
    )
    .map((pod) => `${pod.namespace}/${pod.name}`);

/** The keys of Pods whose programs make network calls, and so may behave differently after a network change. */
const networkClientPods = (host: HostState): string[] =>
  Object.values(host.pods)
    .filter((pod) =>
      Object.values(pod.containers).some(({ run }) => run?.asksNetwork && (!run.exit || run.exit.isPredicted)),
    )
    .map((pod) => `${pod.namespace}/${pod.name}`);
