// Keeps the old contents of changed ConfigMaps and Secrets in Pod volumes until the Pod's next sync.

import type { ConfigMap, Pod, Secret } from '#kubernetes/apis/types.ts';
import type { ComponentContext, ObjectChange } from '#kubernetes/client/index.ts';
import { deepEqual } from '#lib/json.ts';
import { afterAwakeTime, awakeBetween, type Instant } from '#lib/sim/index.ts';
import type { HostPod, HostState } from '#linux/host/index.ts';
import { holdImmutableSource } from './configCache.ts';
import { ifReachable } from './podSyncContext.ts';
import { pickDuration } from './timing.ts';
import { configSourcesOf } from './volumes.ts';

/** An idle Pod is synced every minute (syncFrequency), plus up to 50% jitter. */
const period = [60_000, 90_000] as const;

function nextSync(context: ComponentContext, { uid, seenAt }: HostPod): Instant {
  const every = pickDuration(period, context.seed, 'sync', uid);
  return afterAwakeTime(context, context.now, every - (awakeBetween(context, seenAt, context.now) % every));
}

/** The Pod fields whose change triggers an immediate sync. */
export const podSyncFingerprint = ({ metadata }: Pod): unknown[] => [
  metadata.generation ?? null,
  metadata.labels ?? null,
  metadata.annotations ?? null,
];

const isUsed = (pod: Pod | undefined, resource: string, name: string): boolean =>
  Boolean(
    pod?.spec.volumes?.flatMap(configSourcesOf).some((source) => source.resource === resource && source.name === name),
  );

/** The contents of a ConfigMap or a Secret. */
type VolumeContent = Pick<ConfigMap, 'data' | 'binaryData'>;

const sameContent = (a: VolumeContent, b: VolumeContent): boolean =>
  deepEqual([a.data, a.binaryData], [b.data, b.binaryData]);

/**
 * Preserves the current volume contents when their source changes. Returns the keys of the Pods whose volumes need a
 * refresh.
 */
export function retainStaleVolumeData(
  host: HostState,
  resource: 'configmaps' | 'secrets',
  { type, object, old }: ObjectChange<ConfigMap | Secret>,
  context: ComponentContext,
): string[] {
  const { name, namespace } = object.metadata;
  const source = `${resource}/${name}`;
  const before = type === 'DELETED' ? object : old && !sameContent(object, old) ? old : undefined;
  return Object.values(host.pods).flatMap((record) => {
    if (record.namespace !== namespace || !record.mounted || record.manifest || host.runtime === 'hollow') return [];
    if (before) {
      const pod = ifReachable(() => context.client.find('pods', record.name, namespace));
      if (!pod || !isUsed(pod, resource, name)) return [];
      // The object may have become immutable after the Pod mounted it.
      if (before.immutable && pod.status?.phase === 'Running')
        holdImmutableSource(host, record, { resource, name }, before);
      const { data, binaryData }: VolumeContent = before;
      record.outdated ??= { pod: podSyncFingerprint(pod), objects: {} };
      record.outdated.objects[source] ??= { ...(data ? { data } : {}), ...(binaryData ? { binaryData } : {}) };
    }
    if (!record.outdated?.objects[source] || type === 'DELETED') return [];
    record.outdated.until ??= nextSync(context, record);
    return [`${record.namespace}/${record.name}`];
  });
}
