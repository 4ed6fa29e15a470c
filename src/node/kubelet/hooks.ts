// Container lifecycle hooks: postStart and preStop.
import type { Container, HTTPGetAction, LifecycleHandler } from '#kubernetes/apis/types.ts';
import type { ContainerRun } from '#linux/host/index.ts';
import { execWithTimeout } from '../containers/index.ts';
import { catchUpPod } from './catchUp.ts';
import { buildHttpGetRequest, resolveContainerPort } from './httpGet.ts';
import { findPodListener } from './listeners.ts';
import { persistFileChanges } from './mounts.ts';
import { type PodSyncContext, recordPodEvent } from './podSyncContext.ts';
import { buildProgramStart, predictProgram } from './programs.ts';

interface HookResult {
  failed: boolean;
  /** The hook's duration, in milliseconds. */
  took: number;
}

/** Runs an httpGet hook against a listener in the Pod. */
function runHttpHook(sync: PodSyncContext, container: Container, get: HTTPGetAction): HookResult {
  const { host, context, pod, now } = sync;
  const response = findPodListener(host, pod, resolveContainerPort(container, get.port), now, context)?.respond?.(
    buildHttpGetRequest(sync, container, get, 'lifecycle'),
  );
  return { failed: response === undefined || response.status >= 400, took: 1 };
}

function runHook(
  sync: PodSyncContext,
  container: Container,
  run: ContainerRun,
  hook: LifecycleHandler,
  limit: number,
): HookResult {
  if (hook.sleep) return { failed: false, took: Math.min(hook.sleep.seconds * 1000, limit) };
  if (hook.httpGet) return runHttpHook(sync, container, hook.httpGet);
  if (!hook.exec?.command) return { failed: false, took: 0 };
  catchUpPod(sync);
  const { code, changes, end } = execWithTimeout(
    buildProgramStart(sync, container, run),
    predictProgram(sync, container, run),
    hook.exec.command,
    sync.now,
    limit,
  );
  persistFileChanges(sync, container, run, changes);
  return { failed: code !== 0, took: end - sync.now };
}

/** Runs the postStart hook and returns whether the container may keep running. Records Events on failure. */
export function runPostStartHook(sync: PodSyncContext, container: Container, run: ContainerRun): boolean {
  const hook = container.lifecycle?.postStart;
  if (!hook || sync.host.runtime === 'hollow') return true;
  if (!runHook(sync, container, run, hook, 60_000).failed) return true;
  recordPodEvent(sync, { type: 'Warning', reason: 'FailedPostStartHook', message: 'PostStartHook failed', container });
  recordPodEvent(sync, { reason: 'Killing', message: 'FailedPostStartHook', container });
  return false;
}

/** Runs the preStop hook and returns how many milliseconds it delays termination. */
export function runPreStopHook(sync: PodSyncContext, container: Container, run: ContainerRun, limit: number): number {
  const hook = container.lifecycle?.preStop;
  if (!hook || sync.host.runtime === 'hollow') return 0;
  const { failed, took } = runHook(sync, container, run, hook, limit);
  if (failed)
    recordPodEvent(sync, { type: 'Warning', reason: 'FailedPreStopHook', message: 'PreStopHook failed', container });
  return took;
}
