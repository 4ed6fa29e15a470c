// Drives a Pod's lifecycle on the node up to the current time: volumes, sandbox, containers, probes and termination.

import { findRestartAction, shouldRestartContainer } from '#kubernetes/apis/core/pod/restartPolicy.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import { afterAwakeTime, seededHex } from '#lib/sim/index.ts';
import type { Sandbox } from '#linux/host/index.ts';
import { getSandboxDelay } from './apiServerDelay.ts';
import { releaseImmutableSources } from './configCache.ts';
import { advanceContainer, finalizeExitedRun } from './containerWorker.ts';
import { enforceStorageLimits } from './eviction.ts';
import { recordMissingClusterDns, resolvConf } from './kubeletFiles.ts';
import { networkNotReadyMessage } from './node.ts';
import { setUpPodNetwork } from './podNetwork.ts';
import {
  allContainers,
  containerKindOf,
  hasExited,
  isRunning,
  type PodSyncContext,
  recordPodEvent,
  slotOf,
} from './podSyncContext.ts';
import { resizePod } from './resize.ts';
import { buildSandboxConfig } from './runtimeConfig.ts';
import { findSandboxError } from './sandboxErrors.ts';
import { schedulePendingExits, startPodTermination, stopContainerRun, stopSidecars } from './termination.ts';
import { pickDuration } from './timing.ts';
import { syncVolumesIfDue } from './volumeSync.ts';
import { mountVolumes } from './volumes.ts';

/** Brings the Pod to its desired state at the current time. Requeue times are added to `sync.requeueTimes`. */
export function advancePod(sync: PodSyncContext): void {
  const { pod, record, now } = sync;
  if (pod.metadata.deletionTimestamp && !record.stopping)
    startPodTermination(sync, pod.metadata.deletionGracePeriodSeconds ?? 30);
  if (!record.failed && pastDeadline(sync)) {
    record.failed = {
      reason: 'DeadlineExceeded',
      message: 'Pod was active on the node longer than the specified deadline',
    };
    recordPodEvent(sync, {
      reason: 'DeadlineExceeded',
      message: 'Pod was active on the node longer than the specified deadline',
    });
    startPodTermination(sync, sync.spec.terminationGracePeriodSeconds ?? 30);
  }

  syncVolumesIfDue(sync);
  for (const container of allContainers(sync.spec)) finalizeExitedRun(sync, container);
  if (record.stopping) schedulePendingExits(sync);
  else if (isPodFinished(sync)) {
    stopSidecars(sync);
    releaseImmutableSources(sync);
  } else if (networkReady(sync) && mountVolumes(sync) && ensureSandbox(sync)) {
    resizePod(sync);
    applyRestartAllRule(sync);
    advanceContainers(sync);
    advanceEphemeral(sync);
    enforceStorageLimits(sync);
  }

  for (const slot of Object.values(record.containers))
    if (slot.run?.exit && slot.run.exit.at > now) sync.requeueTimes.push(slot.run.exit.at);
}

function pastDeadline({ spec, record, now, requeueTimes, context }: PodSyncContext): boolean {
  if (spec.activeDeadlineSeconds === undefined) return false;
  const at = afterAwakeTime(context, record.seenAt, spec.activeDeadlineSeconds * 1000);
  if (at > now) requeueTimes.push(at);
  return at <= now;
}

/** While the Pod network is not ready, only hostNetwork Pods can start. */
function networkReady(sync: PodSyncContext): boolean {
  const { record, spec, host, now } = sync;
  const errorMessage = record.sandbox || spec.hostNetwork ? undefined : networkNotReadyMessage(host, now);
  if (!errorMessage) return true;
  recordPodEvent(sync, {
    type: 'Warning',
    reason: 'NetworkNotReady',
    message: `network is not ready: ${errorMessage}`,
  });
  sync.requeueTimes.push(now + 2_000);
  return false;
}

/**
 * Creates the sandbox with its IP address and returns whether it is ready, which happens shortly after the volumes are
 * mounted.
 */
function ensureSandbox(sync: PodSyncContext): boolean {
  const { record, host, now, context, spec } = sync;
  if (!record.sandbox) {
    const network = spec.hostNetwork ? { ip: host.facts.address } : setUpPodNetwork(host, context);
    const id = seededHex(context.seed, 'sandbox', record.uid, now);
    const errorMessage =
      findSandboxError(sync, id) ??
      ('ip' in network
        ? undefined
        : `rpc error: code = Unknown desc = failed to setup network for sandbox "${id}": ${network.error}`);
    if (errorMessage !== undefined || !('ip' in network)) {
      recordPodEvent(sync, {
        type: 'Warning',
        reason: 'FailedCreatePodSandBox',
        message: `Failed to create pod sandbox: ${errorMessage}`,
      });
      sync.requeueTimes.push(now + 12_000);
      return false;
    }
    if (!spec.hostNetwork) host.lastPodAddress = network.ip;
    if (Object.keys(record.containers).length > 0) resetForNewSandbox(sync);
    recordMissingClusterDns(sync);
    sync.runtime.runPodSandbox(record, {
      id: seededHex(context.seed, 'sandbox', record.uid, ...(record.sandboxes ? [record.sandboxes] : [])),
      readyAt:
        now +
        getSandboxDelay(host, record) +
        pickDuration(host.runtime === 'hollow' ? [900, 1400] : [500, 900], context.seed, 'sandbox', record.uid),
      ip: network.ip,
      ...(host.runtime === 'hollow' ? {} : { config: buildSandboxConfig(sync), resolvConf: resolvConf(sync) }),
    });
  }
  const { readyAt } = record.sandbox as Sandbox;
  if (readyAt > now) sync.requeueTimes.push(readyAt);
  return readyAt <= now;
}

/** The sandbox was lost, for example in a reboot, so the init containers must run again. */
function resetForNewSandbox(sync: PodSyncContext): void {
  const { spec, record } = sync;
  record.sandboxes = (record.sandboxes ?? 0) + 1;
  if (record.stopped)
    recordPodEvent(sync, {
      reason: 'SandboxChanged',
      message: 'Pod sandbox changed, it will be killed and re-created.',
    });
  for (const container of spec.initContainers ?? []) {
    const slot = getOwn(record.containers, container.name);
    if (slot?.run && containerKindOf(spec, container) === 'init') slot.mustRestart = true;
  }
  // Memory-backed emptyDir volumes lose their contents.
  for (const volume of spec.volumes ?? [])
    if (volume.emptyDir?.medium === 'Memory') delete record.volumes?.[volume.name];
}

/**
 * If an exited container matches a RestartAllContainers rule, restarts all of the Pod's containers immediately, init
 * containers first.
 */
function applyRestartAllRule(sync: PodSyncContext): void {
  const { spec, record, now } = sync;
  const containers: Container[] = [...(spec.initContainers ?? []), ...(spec.containers ?? [])];
  const triggersRestartAll = (container: Container): boolean => {
    const slot = getOwn(record.containers, container.name);
    return (
      hasExited(slot, now) &&
      !slot?.mustRestart &&
      findRestartAction(container, slot?.run?.exit?.code ?? 0) === 'RestartAllContainers'
    );
  };
  if (!containers.some(triggersRestartAll)) return;
  for (const container of containers) {
    const slot = getOwn(record.containers, container.name);
    if (!slot?.run) continue;
    if (isRunning(slot, now))
      recordPodEvent(sync, { reason: 'Killing', message: `Stopping container ${container.name}`, container });
    stopContainerRun(sync, container, slot, 0);
    slot.mustRestart = true;
    delete slot.backoff;
  }
}

/** Runs the init containers in order, leaving sidecars running, and then the app containers. */
function advanceContainers(sync: PodSyncContext): void {
  const { spec, now } = sync;
  for (const container of spec.initContainers ?? []) {
    const sidecar = containerKindOf(spec, container) === 'sidecar';
    const slot = slotOf(sync, container);
    const isDone = (): boolean => !slot.mustRestart && hasExited(slot, now) && slot.run?.exit?.code === 0;
    if (!sidecar && isDone()) continue;
    advanceContainer(sync, container);
    if (sidecar ? !hasStarted(sync, container) : !isDone()) return;
  }
  for (const container of spec.containers ?? []) {
    advanceContainer(sync, container);
    const slot = slotOf(sync, container);
    if (slot.pull && slot.pull.until > now) return; // image pulls are serialized
  }
}

/** Ephemeral (debug) containers do not depend on the other containers. */
function advanceEphemeral(sync: PodSyncContext): void {
  for (const container of sync.spec.ephemeralContainers ?? []) advanceContainer(sync, container);
}

/** Whether the container is running and has passed its startup probe. */
export function hasStarted(sync: PodSyncContext, container: Container): boolean {
  const slot = slotOf(sync, container);
  return isRunning(slot, sync.now) && (!container.startupProbe || Boolean(slot.probes.startup?.passed));
}

/** Whether the Pod has finished, so that no container will start again. */
export function isPodFinished(sync: PodSyncContext): boolean {
  const { spec, now, record } = sync;
  if (record.failed) return true;
  const endedForGood = (container: Container): boolean => {
    const slot = getOwn(record.containers, container.name);
    return (
      hasExited(slot, now) && !slot?.mustRestart && !shouldRestartContainer(spec, container, slot?.run?.exit?.code ?? 0)
    );
  };
  const initFailed = (spec.initContainers ?? []).some(
    (c) =>
      containerKindOf(spec, c) === 'init' &&
      endedForGood(c) &&
      getOwn(record.containers, c.name)?.run?.exit?.code !== 0,
  );
  return initFailed || (spec.containers ?? []).every(endedForGood);
}
