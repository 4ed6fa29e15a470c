// Graceful termination of containers and Pods: SIGTERM first, then SIGKILL when the grace period expires.

import type { Container } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import { afterAwakeTime, type Instant } from '#lib/sim/index.ts';
import type { ContainerRun, ContainerSlot } from '#linux/host/index.ts';
import { updateTask } from '../runtime/task.ts';
import { catchUpPod } from './catchUp.ts';
import { runPreStopHook } from './hooks.ts';
import {
  allContainers,
  containerKindOf,
  hasExited,
  isRunning,
  type PodSyncContext,
  recordPodEvent,
} from './podSyncContext.ts';
import { predictProgram } from './programs.ts';

const sigkillExitCode = 137;
/** The delay, in milliseconds, until the kubelet sees that a container has exited after SIGTERM. */
const reapDelayMs = 300;

/**
 * When and with which code a program exits if it receives SIGTERM at `at`. Undefined if it does not exit on SIGTERM.
 */
function endAfterSignal(
  sync: PodSyncContext,
  container: Container,
  run: ContainerRun,
  at: Instant,
): { at: Instant; code: number } | undefined {
  if (sync.host.runtime === 'hollow') return { at, code: 0 };
  // If the Pod's spec is no longer available, use the stop behavior recorded on the host.
  if (container.image === undefined && run.stops)
    return run.stops === 'never' ? undefined : { at: at + run.stops.after, code: run.stops.code };
  const program = predictProgram(sync, container, run);
  if (!program?.handles)
    return program?.stopsIn === 'never'
      ? undefined
      : { at: at + (program?.stopsIn ?? 0), code: program?.stopCode ?? 0 };
  catchUpPod(sync);
  updateTask(run, { signal: { at, name: 'TERM' } });
  return predictProgram(sync, container, run)?.ending;
}

/** Schedules the exit of a running container: after SIGTERM, or by SIGKILL when the grace period expires. */
export function stopContainerRun(
  sync: PodSyncContext,
  container: Container,
  slot: ContainerSlot,
  graceSeconds: number,
  notBefore = sync.now,
): void {
  const { run } = slot;
  if (!run || !isRunning(slot, sync.now)) return;
  const previousExit = run.exit;
  sync.runtime.stopContainer(run, () => {
    if (graceSeconds === 0) return { at: sync.now, code: sigkillExitCode };
    const limit = sync.now + Math.max(graceSeconds * 1000, 0);
    const sigtermAt = Math.max(sync.now + runPreStopHook(sync, container, run, limit - sync.now), notBefore);
    const ending = endAfterSignal(sync, container, run, sigtermAt);
    return !ending || ending.at > limit
      ? { at: limit, code: sigkillExitCode }
      : { at: ending.at + reapDelayMs, code: ending.code };
  });
  if (run.exit && run.exit !== previousExit && run.exit.at > sync.now) sync.requeueTimes.push(run.exit.at);
}

/** Starts terminating the Pod: all regular containers at once, and the sidecars after them. */
export function startPodTermination(sync: PodSyncContext, graceSeconds: number): void {
  const { record, now, spec } = sync;
  record.stopping = { from: now, until: now + graceSeconds * 1000 };
  let last = now;
  for (const container of allContainers(spec).filter((c) => containerKindOf(spec, c) !== 'sidecar')) {
    const slot = getOwn(record.containers, container.name);
    if (!slot || !isRunning(slot, now)) continue;
    recordPodEvent(sync, { reason: 'Killing', message: `Stopping container ${container.name}`, container });
    stopContainerRun(sync, container, slot, graceSeconds);
    last = Math.max(last, slot.run?.exit?.at ?? now);
  }
  endSidecars(sync, graceSeconds, last);
}

function endSidecars(sync: PodSyncContext, graceSeconds: number, notBefore: number): void {
  const { record, spec, now } = sync;
  for (const container of allContainers(spec).filter((c) => containerKindOf(spec, c) === 'sidecar')) {
    const slot = getOwn(record.containers, container.name);
    if (!slot || !isRunning(slot, now) || slot.run?.stopping) continue;
    recordPodEvent(sync, { reason: 'Killing', message: `Stopping container ${container.name}`, container });
    stopContainerRun(sync, container, slot, graceSeconds, notBefore);
  }
}

/** Stops the sidecars of a Pod that has finished. */
export function stopSidecars(sync: PodSyncContext): void {
  endSidecars(sync, sync.spec.terminationGracePeriodSeconds ?? 30, sync.now);
  schedulePendingExits(sync);
}

/** Schedules syncs for the pending exits. If the grace period was shortened, the containers are killed sooner. */
export function schedulePendingExits(sync: PodSyncContext): void {
  const { record, now, pod, context } = sync;
  const grace = pod.metadata.deletionTimestamp ? pod.metadata.deletionGracePeriodSeconds : undefined;
  const limit =
    grace === undefined
      ? undefined
      : afterAwakeTime(context, Date.parse(pod.metadata.deletionTimestamp as string) - grace * 1000, grace * 1000);
  for (const { run } of Object.values(record.containers)) {
    if (!run?.exit || run.exit.at <= now) continue;
    if (limit !== undefined && limit + 1000 < run.exit.at)
      sync.runtime.stopContainer(run, () => ({ at: Math.max(limit, now), code: sigkillExitCode }));
    sync.requeueTimes.push(run.exit.at);
  }
}

export const allContainersExited = ({ record, now }: PodSyncContext): boolean =>
  Object.values(record.containers).every((slot) => !slot.run || hasExited(slot, now));
