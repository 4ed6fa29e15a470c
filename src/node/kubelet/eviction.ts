// Evicts Pods that exceed their ephemeral storage limits. Usage is measured periodically, and only for Pods that have a
// limit.

import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import type { Container, PodSpec, Volume } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import { afterAwakeTime } from '#lib/sim/index.ts';
import { type ContainerRun, type FileWrite, readFile } from '#linux/host/index.ts';
import { catchUpPod } from './catchUp.ts';
import { isRunning, type PodSyncContext, recordPodEvent } from './podSyncContext.ts';
import { predictProgram } from './programs.ts';
import { startPodTermination } from './termination.ts';

/** How often the kubelet checks usage, in milliseconds (evictionMonitoringPeriod). */
const period = 10_000;
/** The grace period of such an eviction, in seconds. */
const grace = 1;

/** The size in bytes of an empty writable layer. */
const emptyLayerBytes = 36_864;

const bytesIn = (quantity: string): number => parseQuantity(quantity).value();

const sizeOf = (writes: readonly FileWrite[] = [], now: number): number => {
  const files = new Map<string, number>();
  for (const { at, path, text, size } of writes)
    if (at <= now) files.set(path, text === undefined ? 0 : (size ?? Buffer.byteLength(text)));
  return [...files.values()].reduce((sum, bytes) => sum + bytes, 0);
};

/** The disk usage of each of a Pod's containers, by name, including a small runtime overhead for each. */
export const diskUsageByContainer = (sync: PodSyncContext): Map<string, number> =>
  new Map(
    (sync.spec.containers ?? []).map(({ name }) => [
      name,
      emptyLayerBytes + Math.ceil(layerOf(sync, getOwn(sync.record.containers, name)?.run) / 4096) * 4096,
    ]),
  );

interface LimitedUsage {
  name: string;
  limit: string;
  used: number;
}

/** Memory-backed volumes are excluded, because they cannot grow beyond their limit. */
const isLimited = ({ emptyDir }: Volume): boolean => emptyDir?.sizeLimit !== undefined && emptyDir.medium !== 'Memory';
const limitOf = ({ resources }: Container): string | undefined => resources?.limits?.['ephemeral-storage'];

const hasLimits = (spec: PodSpec): boolean =>
  (spec.volumes ?? []).some(isLimited) || (spec.containers ?? []).some((container) => limitOf(container) !== undefined);

const limitedVolumes = ({ spec, record, now }: PodSyncContext): LimitedUsage[] =>
  (spec.volumes ?? []).filter(isLimited).map(({ name, emptyDir }) => ({
    name,
    limit: emptyDir!.sizeLimit!,
    used: sizeOf(getOwn(record.volumes, name), now),
  }));

/** The size of a container's writable layer plus its log. */
const layerOf = ({ host, now }: PodSyncContext, run: ContainerRun | undefined): number =>
  run ? sizeOf(run.writes, now) + Buffer.byteLength(readFile(host, run.log ?? '') ?? '') : 0;

const limitedContainers = (sync: PodSyncContext): LimitedUsage[] =>
  (sync.spec.containers ?? []).flatMap((container) => {
    const limit = limitOf(container);
    return limit === undefined
      ? []
      : [{ name: container.name, limit, used: layerOf(sync, getOwn(sync.record.containers, container.name)?.run) }];
  });

/** The Pod's total usage and limit, or undefined unless every container has a limit. */
function wholePod(sync: PodSyncContext, containers: readonly LimitedUsage[]): LimitedUsage | undefined {
  const { spec, record, now } = sync;
  if (containers.length === 0 || containers.length < spec.containers.length) return undefined;
  const limit = containers.map((each) => parseQuantity(each.limit)).reduce((sum, each) => sum.add(each));
  const scratch = (spec.volumes ?? [])
    .filter(({ emptyDir }) => emptyDir && emptyDir.medium !== 'Memory')
    .map(({ name }) => sizeOf(getOwn(record.volumes, name), now));
  const used = [...scratch, ...containers.map((each) => each.used)].reduce((sum, bytes) => sum + bytes, 0);
  return { name: '', limit: limit.toString(), used };
}

const isOver = ({ limit, used }: LimitedUsage): boolean => used > bytesIn(limit);

function exceededLimitMessage(sync: PodSyncContext, containers: readonly LimitedUsage[]): string | undefined {
  const volume = limitedVolumes(sync).find(isOver);
  if (volume)
    return `Usage of EmptyDir volume ${JSON.stringify(volume.name)} exceeds the limit ${JSON.stringify(volume.limit)}. `;
  const pod = wholePod(sync, containers);
  if (pod && isOver(pod))
    return `Pod ephemeral local storage usage exceeds the total limit of containers ${pod.limit}. `;
  const container = containers.find(isOver);
  return (
    container &&
    `Container ${container.name} exceeded its local ephemeral storage limit ${JSON.stringify(container.limit)}. `
  );
}

/** Evicts a Pod that uses too much of a resource. */
export function evictPod(sync: PodSyncContext, message: string): void {
  sync.record.failed = { reason: 'Evicted', message };
  recordPodEvent(sync, { type: 'Warning', reason: 'Evicted', message });
  startPodTermination(sync, grace);
}

/** Evicts the Pod if it exceeds a storage limit, or schedules a check for when it might. */
export function enforceStorageLimits(sync: PodSyncContext): void {
  const { record, host, now, requeueTimes, context, spec } = sync;
  if (host.runtime === 'hollow' || !hasLimits(spec)) return;
  catchUpPod(sync);
  const message = exceededLimitMessage(sync, limitedContainers(sync));
  if (message !== undefined) {
    evictPod(sync, message);
    return;
  }
  for (const container of spec.containers) {
    const slot = getOwn(record.containers, container.name);
    const next = slot?.run && isRunning(slot, now) ? predictProgram(sync, container, slot.run)?.next?.(now) : undefined;
    if (next !== undefined) requeueTimes.push(Math.max(next, afterAwakeTime(context, now, period)));
  }
}
