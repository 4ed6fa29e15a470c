// The lifecycle of one container: image pull, configuration, start, probes, exit, and the back-off before a restart.

import { shouldRestartContainer } from '#kubernetes/apis/core/pod/restartPolicy.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import { afterAwakeTime, awakeBetween, type Instant } from '#lib/sim/index.ts';
import { type ContainerRun, type ContainerSlot, logOomKill, parseContainerLog, readFile } from '#linux/host/index.ts';
import { type ContainerProgram, isStartFailure } from '../containers/index.ts';
import { findTaskError } from '../runtime/index.ts';
import { exitReasonOf, recordTaskExit, updateTask, withdrawTaskExit } from '../runtime/task.ts';
import { catchUpPod } from './catchUp.ts';
import { buildContainerEnv } from './environment.ts';
import { runPostStartHook } from './hooks.ts';
import { ensureImage, ensureImageVolumes } from './images.ts';
import { fileChangesFor, mountFailure } from './mounts.ts';
import {
  ContainerConfigError,
  containerKindOf,
  hasExited,
  isRunning,
  type PodSyncContext,
  recordPodEvent,
} from './podSyncContext.ts';
import { probeContainer } from './probes.ts';
import { predictProgram, prepareRun } from './programs.ts';
import { buildContainerConfig, nextAttempt } from './runtimeConfig.ts';
import { verifyRunAsNonRoot, verifySecurityProfiles } from './security.ts';
import { stopContainerRun } from './termination.ts';
import { syncVolumes } from './volumeSync.ts';

const backoff = { first: 10_000, longest: 300_000, resetAfter: 600_000 };
/**
 * After its first exit, a container is restarted as soon as the kubelet notices, which takes this many milliseconds.
 */
const exitDetectionMs = 1_000;
/** A container with a configuration error is retried at the Pod's next sync, after this many milliseconds. */
const configRetryMs = 12_000;
/** Longer than the default period of a probe, so that the prediction lasts until the Pod's next sync. */
const earlyPredictionMs = 15_000;

export function advanceContainer(sync: PodSyncContext, container: Container): void {
  const slot = getOwn(sync.record.containers, container.name);
  if (!slot) {
    tryStartContainer(sync, container, newSlot(sync, container));
    return;
  }
  applyImageChange(sync, container, slot);
  if (slot.run) {
    updateExitPrediction(sync, container, slot);
    flushProvidedFiles(sync, slot.run);
    if (isRunning(slot, sync.now)) {
      probeContainer(sync, container, slot);
      return;
    }
    if (!shouldRestart(sync, container, slot)) return;
    const isBackoffOver = slot.waiting.reason === 'CrashLoopBackOff' && isBackoffForgotten(sync, slot.run);
    if (slot.retryAt === undefined || isBackoffOver) planRestart(sync, container, slot);
  }
  if (slot.retryAt !== undefined && slot.retryAt > sync.now) {
    sync.requeueTimes.push(slot.retryAt);
    return;
  }
  tryStartContainer(sync, container, slot);
}

function newSlot(sync: PodSyncContext, container: Container): ContainerSlot {
  const slot: ContainerSlot = {
    restarts: 0,
    waiting: { reason: 'ContainerCreating' },
    probes: {},
    image: container.image!,
  };
  sync.record.containers[container.name] = slot;
  return slot;
}

/**
 * A new image replaces a running container whatever its restart policy, except a regular init container. Back-offs are
 * per image, so they end.
 */
function applyImageChange(sync: PodSyncContext, container: Container, slot: ContainerSlot): void {
  slot.image ??= container.image!;
  if (slot.image === container.image) return;

  slot.image = container.image!;
  for (const key of ['pull', 'pulled', 'retryAt', 'backoff', 'pullBackoff'] as const) delete slot[key];
  slot.waiting = { reason: 'ContainerCreating' };
  if (slot.mustRestart || !isRunning(slot, sync.now) || containerKindOf(sync.spec, container) === 'init') return;

  const message = `Container ${container.name} definition changed, will be restarted`;
  recordPodEvent(sync, { reason: 'Killing', message, container });
  stopContainerRun(sync, container, slot, sync.spec.terminationGracePeriodSeconds ?? 30);
  slot.mustRestart = true;
}

/** Persists the effects of a run: when the kubelet first sees that it has exited, the run is simulated to its end. */
export function finalizeExitedRun(sync: PodSyncContext, container: Container): void {
  const run = getOwn(sync.record.containers, container.name)?.run;
  if (!run?.exit || run.exit.at > sync.now || run.areWritesCopied) return;

  if (run.exit.isPredicted) catchUpPod(sync);
  if (!run.exit) return;

  updateTask(run, { areWritesCopied: true });
  if (run.startedAt === 0 || sync.host.runtime === 'hollow') return;

  if (run.exit.reason === 'OOMKilled') logOomKill(sync.host, run, run.exit.at);
  catchUpPod(sync);

  const message = readTerminationMessage(sync, container, run);
  if (message) recordTaskExit(run, { message, ...run.exit });
}

/** Size limits for a termination message and for the log tail that can replace it. */
const terminationLimits = { message: 4096, log: 2048, lines: 80 };

/**
 * The contents of the termination message file. With FallbackToLogsOnError, a failed container that wrote none gets the
 * tail of its log.
 */
function readTerminationMessage(sync: PodSyncContext, container: Container, run: ContainerRun): string {
  const { terminationMessagePath: path = '/dev/termination-log', terminationMessagePolicy: policy } = container;
  const written = fileChangesFor(sync, container, run).findLast((change) => change.path === path)?.text;
  if (written || policy !== 'FallbackToLogsOnError' || run.exit?.code === 0)
    return (written ?? '').slice(0, terminationLimits.message);
  return parseContainerLog(readFile(sync.host, run.log ?? '') ?? '')
    .slice(-terminationLimits.lines)
    .map((line) => `${line.text}\n`)
    .join('')
    .slice(-terminationLimits.log);
}

/** Catches up the program once it is due to have written files that other programs on the node read. */
function flushProvidedFiles(sync: PodSyncContext, run: ContainerRun): void {
  if (run.provides === undefined) return;
  if (run.provides > sync.now) sync.requeueTimes.push(run.provides);
  else {
    updateTask(run, { provides: undefined });
    catchUpPod(sync);
  }
}

/** The exit of a long-running program may only become known as the simulation advances. */
function updateExitPrediction(sync: PodSyncContext, container: Container, slot: ContainerSlot): void {
  const run = slot.run as ContainerRun;
  // The network may have changed since the exit was predicted.
  if (run.exit?.isPredicted && run.asksNetwork && isRunning(slot, sync.now)) withdrawTaskExit(run, sync.now);
  if (run.exit || (run.knownUntil === undefined && !run.asksNetwork)) return;
  if (run.knownUntil !== undefined && run.knownUntil > sync.now && !run.asksNetwork) {
    sync.requeueTimes.push(run.knownUntil);
    return;
  }
  // A prediction resumes from the last catch-up, so past requests are not sent again each time.
  if (run.knownUntil !== undefined && run.asksNetwork) catchUpPod(sync);
  const program = predictProgram(sync, container, run, predictionHorizonOf(sync, run));
  if (program) recordProgramOutcome(sync, run, program);
}

/**
 * A prediction that has run out is extended to twice the run time, which keeps the total cost linear. One that is
 * repeated early, because the network may have changed, is likely to be repeated again, so it is short.
 */
function predictionHorizonOf({ context, now }: PodSyncContext, run: ContainerRun): Instant | undefined {
  if (run.knownUntil === undefined) return undefined;
  const age = awakeBetween(context, run.startedAt, now);
  return afterAwakeTime(context, now, run.knownUntil > now ? Math.min(age, earlyPredictionMs) : age);
}

/** Stores the program's predicted exit, if there is one, in `run`, and schedules the next sync. */
export function recordProgramOutcome(sync: PodSyncContext, run: ContainerRun, program: ContainerProgram): void {
  updateTask(run, { knownUntil: undefined, isClientLoop: program.isClientLoop || undefined });
  if (program.asksNetwork) updateTask(run, { asksNetwork: true });
  if (program.asksNetwork && program.sends && !program.serves) updateTask(run, { isClientScript: true });
  if (program.provides !== undefined && program.provides > sync.now) {
    updateTask(run, { provides: program.provides });
    sync.requeueTimes.push(program.provides);
  }
  if (program.ending) {
    const { at, code } = program.ending;
    const exit = { at: Math.max(at, sync.now), code, reason: exitReasonOf(code, program.outOfMemory) };
    recordTaskExit(run, at > sync.now ? { ...exit, isPredicted: true } : exit);
  } else if (program.knownUntil !== undefined) {
    const knownUntil = Math.max(program.knownUntil, sync.now + 1000);
    updateTask(run, { knownUntil });
    sync.requeueTimes.push(knownUntil);
  }
}

/** Whether an exited container is restarted. */
function shouldRestart({ spec, now }: PodSyncContext, container: Container, slot: ContainerSlot): boolean {
  if (!hasExited(slot, now)) return false;
  const code = slot.run?.exit?.code ?? 0;
  const kind = containerKindOf(spec, container);
  if (kind === 'ephemeral') return false;
  if (slot.mustRestart) return true;
  return (kind !== 'init' || code !== 0) && shouldRestartContainer(spec, container, code);
}

/** The kubelet keeps back-offs in memory, and applies one only if it finds the exited container. */
const isBackoffForgotten = ({ host }: PodSyncContext, run: ContainerRun): boolean =>
  run.removed !== undefined || (host.units.kubelet?.since ?? 0) > (run.startedAt || (run.exit?.at ?? 0));

function planRestart(sync: PodSyncContext, container: Container, slot: ContainerSlot): void {
  const run = slot.run as ContainerRun;
  const end = run.exit?.at ?? sync.now;
  const lasted = run.startedAt === 0 ? 0 : awakeBetween(sync.context, run.startedAt, end); // a run that failed to start has no start time

  const before = lasted > backoff.resetAfter || isBackoffForgotten(sync, run) ? undefined : slot.backoff;
  const delay = before === undefined ? 0 : before === 0 ? backoff.first : Math.min(before * 2, backoff.longest);
  slot.backoff = delay;
  slot.retryAt = end + Math.max(delay, exitDetectionMs);
  if (delay === 0) return;

  const { name, namespace } = sync.pod.metadata;
  const subject = `failed container ${container.name} in pod ${name}_${namespace}(${sync.record.uid})`;
  slot.waiting = {
    reason: 'CrashLoopBackOff',
    message: `back-off ${formatBackoff(delay)} restarting failed container=${container.name} pod=${name}_${namespace}(${sync.record.uid})`,
  };

  recordPodEvent(sync, { type: 'Warning', reason: 'BackOff', message: `Back-off restarting ${subject}`, container });
}

/** Formats a duration as Go does: 10s, 1m20s, 5m0s. */
function formatBackoff(ms: number): string {
  const s = ms / 1000;
  return s < 60 ? `${s}s` : `${Math.floor(s / 60)}m${s % 60}s`;
}

function tryStartContainer(sync: PodSyncContext, container: Container, slot: ContainerSlot): void {
  if (!ensureImage(sync, container, slot) || !ensureImageVolumes(sync, container, slot)) return;
  try {
    verifyRunAsNonRoot(sync, container);
    const env = buildContainerEnv(sync, container);
    verifySecurityProfiles(sync, container);
    createAndStartContainer(sync, container, slot, env);
  } catch (error) {
    if (!(error instanceof ContainerConfigError)) throw error;
    slot.waiting = { reason: error.reason, message: error.message };
    slot.retryAt = sync.now + configRetryMs;
    sync.requeueTimes.push(slot.retryAt);
    recordPodEvent(sync, { type: 'Warning', reason: 'Failed', message: `Error: ${error.message}`, container });
  }
}

function createAndStartContainer(
  sync: PodSyncContext,
  container: Container,
  slot: ContainerSlot,
  env: Record<string, string>,
): void {
  syncVolumes(sync);
  // A restarted program must see what the other containers have written since its last run.
  if (slot.run) catchUpPod(sync);

  const { runtime, record } = sync;
  const { run: prepared, started } = prepareRun(sync, container, slot, env);
  const config =
    sync.host.runtime === 'hollow'
      ? undefined
      : buildContainerConfig(sync, container, nextAttempt(sync, container, slot));
  if (slot.run) {
    // A container that was removed while running has no known exit state, so the previous run remains the last state.
    if (slot.run.removed !== 'running') runtime.removeContainer(record, container.name);
    slot.restarts++;
  }

  const run = runtime.createContainer(slot, config ? { ...prepared, config } : prepared);
  if (sync.host.runtime !== 'hollow' && !record.manifest)
    record.sizes = { ...record.sizes, [container.name]: container.resources ?? {} };
  delete slot.retryAt;
  slot.waiting = { reason: 'ContainerCreating' };
  slot.probes = {};
  delete slot.mustRestart;
  delete slot.pulled;
  recordPodEvent(sync, { reason: 'Created', message: 'Container created', container });

  const failure =
    sync.host.runtime === 'hollow'
      ? undefined
      : (findTaskError(sync.host, run.id) ??
        mountFailure(sync, container, run) ??
        (started && isStartFailure(started) ? started.startError : undefined));
  runtime.startContainer(record, container.name, failure === undefined ? {} : { error: failure });
  if (failure !== undefined) {
    recordPodEvent(sync, { type: 'Warning', reason: 'Failed', message: `Error: ${failure}`, container });
    advanceContainer(sync, container);
    return;
  }

  recordPodEvent(sync, { reason: 'Started', message: 'Container started', container });
  if (started && !isStartFailure(started)) recordProgramOutcome(sync, run, started);
  if (!run.exit && !runPostStartHook(sync, container, run)) {
    stopContainerRun(sync, { ...container, lifecycle: undefined }, slot, sync.spec.terminationGracePeriodSeconds ?? 30);
    slot.waiting = { reason: 'PostStartHookError', message: 'PostStartHook failed' };
  }

  if (run.exit && run.exit.at > sync.now) sync.requeueTimes.push(run.exit.at);
  probeContainer(sync, container, slot);
}
