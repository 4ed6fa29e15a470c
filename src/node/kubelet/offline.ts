// Keeps the Pods of a kubelet running while it cannot reach the API server. It restarts and probes their containers
// from the specs that it has cached, and reports their status later.
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import type { Container, Pod } from '#kubernetes/apis/types.ts';
import { unreachableClient } from '#kubernetes/client/connectionRefused.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { getOwn } from '#lib/json.ts';
import { earliest, type RequeueAt } from '#lib/sim/index.ts';
import type { HostPod, HostState } from '#linux/host/index.ts';
import { isAdmitted } from './admission.ts';
import { createPodSyncContext, ifReachable, type KubeletContext } from './podSyncContext.ts';
import { advancePod } from './podWorker.ts';

/** Writes fail, except for the token requests that stand for reading a token that is already in a volume. */
const createOfflineClient = (cache: Client): Client => ({
  ...unreachableClient,
  find: (resource, name, namespace) => cache.find(resource, name, namespace),
  list: (resource, options) => cache.list(resource, options),
  create: (resource, object, subresource) =>
    (subresource === 'token' ? cache : unreachableClient).create(resource, object, subresource),
});

/** Undoes the changes that other clients may have made since the kubelet last synced the Pod. */
function asLastSynced(pod: Pod, record: HostPod): Pod {
  const { deletionTimestamp: _, deletionGracePeriodSeconds: __, ...metadata } = pod.metadata;
  const known = (containers: readonly Container[] = []): Container[] =>
    containers.map((container) => ({
      ...container,
      image: getOwn(record.containers, container.name)?.image ?? container.image,
      resources: getOwn(record.sizes, container.name) ?? container.resources,
    }));
  const { containers, initContainers, ephemeralContainers = [] } = pod.spec;
  return {
    ...pod,
    metadata: record.stopping ? pod.metadata : metadata,
    spec: {
      ...pod.spec,
      containers: known(containers),
      initContainers: known(initContainers),
      ephemeralContainers: ephemeralContainers.filter(({ name }) => getOwn(record.containers, name)),
    },
  };
}

/** A kubelet that was restarted has nothing cached, so it leaves the containers alone until it reconnects. */
export function syncPodOffline(host: HostState, record: HostPod, context: KubeletContext): RequeueAt {
  const { cache } = context;
  if (!cache || record.manifest || !record.mounted || !isAdmitted(host, record)) return undefined;

  const pod = ifReachable(() => cache.find('pods', record.name, record.namespace));
  if (pod?.metadata.uid !== record.uid || isPodTerminal(pod)) return undefined;

  const client = createOfflineClient(cache);
  const sync = createPodSyncContext(host, asLastSynced(pod, record), record, { ...context, client });
  advancePod(sync);
  return earliest(sync.requeueTimes);
}
