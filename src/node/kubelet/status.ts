// Computes a Pod's status from the state of its containers on the node.

import { formatTime } from '#kubernetes/apimachinery/object.ts';
import type {
  Container,
  ContainerState,
  ContainerStatus,
  PodCondition,
  PodReadinessGate,
  PodStatus,
  VolumeMountStatus,
} from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import { type ContainerRun, type ContainerSlot, kubeletReleaseOf } from '#linux/host/index.ts';
import { containerKindOf, hasExited, isRunning, type PodSyncContext } from './podSyncContext.ts';
import { hasStarted, isPodFinished } from './podWorker.ts';
import { allocatedResourcesOf } from './resize.ts';
import { containerUserOf } from './security.ts';
import { allContainersExited } from './termination.ts';

type PodPhase = NonNullable<PodStatus['phase']>;

const runtime = 'containerd://';

function terminated(run: ContainerRun): ContainerState {
  const exit = run.exit as NonNullable<ContainerRun['exit']>;
  return {
    terminated: {
      containerID: `${runtime}${run.id}`,
      exitCode: exit.code,
      finishedAt: formatTime(exit.at),
      ...(exit.message ? { message: exit.message } : {}),
      reason: exit.reason,
      startedAt: formatTime(run.startedAt),
    },
  };
}

/**
 * The Pod was deleted or has failed as a whole, and none of its containers is running: it gets a terminal phase even
 * if it never started.
 */
const isTerminated = (sync: PodSyncContext): boolean =>
  Boolean((sync.pod.metadata.deletionTimestamp || sync.record.failed) && sync.record.stopping) &&
  allContainersExited(sync);

/**
 * As in upstream's TerminatePod, containers that never ran count as failed, unless they were still waiting for an init
 * container.
 */
function withUnknownState(status: ContainerStatus): ContainerStatus {
  if (!status.state?.waiting) return status;
  const message = 'The container could not be located when the pod was terminated';
  return {
    ...status,
    state: {
      terminated: { exitCode: 137, finishedAt: null, message, reason: 'ContainerStatusUnknown', startedAt: null },
    },
  };
}

function stateOf(
  sync: PodSyncContext,
  slot: ContainerSlot | undefined,
  idle: string,
): { state: ContainerState; lastState: ContainerState } {
  const { now } = sync;
  const last = slot?.last ? terminated(slot.last) : {};
  if (!slot) return { state: { waiting: { reason: idle } }, lastState: {} };

  const { run } = slot;
  if (!run) {
    const reason = slot.waiting.reason === 'ContainerCreating' ? idle : slot.waiting.reason;
    return {
      state: { waiting: { ...(slot.waiting.message ? { message: slot.waiting.message } : {}), reason } },
      lastState: last,
    };
  }

  if (isRunning(slot, now)) return { state: { running: { startedAt: formatTime(run.startedAt) } }, lastState: last };
  const waits = slot.waiting.reason !== 'ContainerCreating' && slot.retryAt !== undefined && !sync.record.stopping;

  // Unless the restart policy is Always, the API server treats a terminated state as final.
  const isReplaced = slot.mustRestart && run.stopping && sync.spec.restartPolicy !== 'Always' && !sync.record.stopping;
  if (waits || isReplaced)
    return {
      state: { waiting: { message: slot.waiting.message, reason: slot.waiting.reason } },
      lastState: terminated(run),
    };

  return { state: terminated(run), lastState: last };
}

function isReady(sync: PodSyncContext, container: Container): boolean {
  const slot = getOwn(sync.record.containers, container.name);
  if (containerKindOf(sync.spec, container) === 'init') return hasExited(slot, sync.now) && slot?.run?.exit?.code === 0;
  return hasStarted(sync, container) && (!container.readinessProbe || Boolean(slot?.probes.readiness?.passed));
}

function mountsOf(container: Container): VolumeMountStatus[] {
  return (container.volumeMounts ?? []).map((mount) => ({
    mountPath: mount.mountPath,
    name: mount.name,
    ...(mount.readOnly ? { readOnly: true, recursiveReadOnly: mount.recursiveReadOnly ?? 'Disabled' } : {}),
  }));
}

function containerStatus(sync: PodSyncContext, container: Container, idle: string): ContainerStatus {
  const slot = getOwn(sync.record.containers, container.name);
  const shown = slot?.run;
  const running = isRunning(slot, sync.now);
  const size = allocatedResourcesOf(sync, container);
  const requests = size?.requests;
  const mounts = mountsOf(container);
  const { uid, gid, groups } = containerUserOf(sync.spec, container);
  return {
    ...(requests ? { allocatedResources: requests } : {}),
    ...(shown ? { containerID: `${runtime}${shown.id}` } : {}),
    // Hollow nodes have no runtime to resolve the image to its fully qualified name.
    image: shown && sync.host.runtime !== 'hollow' ? shown.image : container.image!,
    imageID: shown ? shown.imageID : '',
    ...stateOf(sync, slot, idle),
    name: container.name,
    ready: isReady(sync, container),
    resources: running && size ? size : {},
    restartCount: slot?.restarts ?? 0,
    started: containerKindOf(sync.spec, container) === 'init' ? false : hasStarted(sync, container),
    ...(running && mounts.length ? { volumeMounts: mounts } : {}),
    ...(running ? { user: { linux: { gid, supplementalGroups: [...groups], uid } } } : {}),
  };
}

/** Ephemeral containers are neither probed nor restarted, so their status has fewer fields. */
function ephemeralStatus(sync: PodSyncContext, container: Container): ContainerStatus {
  const { allocatedResources: _, started: __, ...status } = containerStatus(sync, container, 'ContainerCreating');
  return { ...status, ready: false };
}

function phaseOf(sync: PodSyncContext): PodPhase {
  const { record, spec } = sync;
  if (record.failed) return allContainersExited(sync) ? 'Failed' : (sync.pod.status?.phase ?? 'Running');
  if (isPodFinished(sync) && allContainersExited(sync)) {
    const all = [...(spec.initContainers ?? []).filter((c) => containerKindOf(spec, c) === 'init'), ...spec.containers];
    return all.every((c) => getOwn(record.containers, c.name)?.run?.exit?.code === 0) ? 'Succeeded' : 'Failed';
  }
  const mains: Container[] = spec.containers ?? [];
  const slots = mains.map((c) => getOwn(record.containers, c.name));
  if (record.stopping && allContainersExited(sync) && (isTerminated(sync) || slots.some((slot) => slot?.run)))
    return slots.every((slot) => slot?.run?.exit?.code === 0) ? 'Succeeded' : 'Failed';
  return slots.length > 0 && slots.every((slot) => slot?.run) ? 'Running' : 'Pending';
}

interface Condition {
  type: string;
  status: 'True' | 'False';
  reason?: string;
  message?: string;
}

const list = (names: string[]): string => `[${names.join(' ')}]`;

function conditionsOf(sync: PodSyncContext, phase: PodPhase): Condition[] {
  const { spec, record, now } = sync;
  const over = phase === 'Succeeded';
  const inits: Container[] = spec.initContainers ?? [];
  const incomplete = inits
    .filter((c) => (containerKindOf(spec, c) === 'init' ? !isReady(sync, c) : !hasStarted(sync, c)))
    .map((c) => c.name);

  // A sidecar that fails later does not undo the initialization.
  const hasStartedApplication =
    inits.every((c) => containerKindOf(spec, c) === 'sidecar' || isReady(sync, c)) &&
    (spec.containers ?? []).some((c) => getOwn(record.containers, c.name)?.run !== undefined);
  const initialized: Condition =
    over || hasStartedApplication || !incomplete.length || (!record.sandbox && !inits.length)
      ? { type: 'Initialized', status: 'True' }
      : {
          type: 'Initialized',
          status: 'False',
          reason: 'ContainersNotInitialized',
          message: `containers with incomplete status: ${list(incomplete)}`,
        };
  if (over) initialized.reason = 'PodCompleted';

  const counted = [...inits.filter((c) => containerKindOf(spec, c) === 'sidecar'), ...(spec.containers ?? [])];
  const unready: string[] = counted.filter((c) => !isReady(sync, c)).map((c) => c.name);
  const message = `containers with unready status: ${list(unready)}`;
  const reason = over
    ? { reason: 'PodCompleted' }
    : phase === 'Failed'
      ? { reason: 'PodFailed' }
      : { reason: 'ContainersNotReady', message };
  const containers: Condition =
    unready.length || over || phase === 'Failed'
      ? { type: 'ContainersReady', status: 'False', ...reason }
      : { type: 'ContainersReady', status: 'True' };
  const gates: PodReadinessGate[] = (spec.readinessGates ?? []).filter(
    (g) => !(sync.pod.status?.conditions ?? []).some((c) => c.type === g.conditionType && c.status === 'True'),
  );
  const gated: Condition = {
    type: 'Ready',
    status: 'False',
    reason: 'ReadinessGatesNotReady',
    message: gates
      .map((g) => `corresponding condition of pod readiness gate "${g.conditionType}" does not exist.`)
      .join(', '),
  };
  const ready: Condition = containers.status === 'True' && gates.length ? gated : { ...containers, type: 'Ready' };
  const up =
    Boolean(record.sandbox && record.sandbox.readyAt <= now) &&
    !over &&
    phase !== 'Failed' &&
    !(record.stopping && allContainersExited(sync));
  const pending: Condition[] = record.resize ? [{ type: 'PodResizePending', status: 'True', ...record.resize }] : [];
  return [
    ...pending,
    { type: 'PodReadyToStartContainers', status: up ? 'True' : 'False', ...(up ? {} : explainSandbox(sync)) },
    initialized,
    ready,
    containers,
    { type: 'PodScheduled', status: 'True' },
  ];
}

function datedConditions(sync: PodSyncContext, phase: PodPhase): PodCondition[] {
  const known: PodCondition[] = sync.pod.status?.conditions ?? [];
  const generation = sync.pod.metadata.generation;
  const owned = conditionsOf(sync, phase).map((condition) => {
    const before = known.find((c) => c.type === condition.type);
    const since = sync.record.since[condition.type];
    const at = since?.status === condition.status ? since.at : sync.now;
    sync.record.since[condition.type] = { status: condition.status, at };
    const kept =
      condition.type === 'PodScheduled' && before?.status === 'True' ? before.lastTransitionTime : formatTime(at);
    const { type, status, ...reason } = condition;
    return {
      lastProbeTime: null,
      lastTransitionTime: kept,
      ...reason,
      ...(generation ? { observedGeneration: generation } : {}),
      status,
      type,
    };
  });
  return [...owned, ...known.filter((c) => c.type !== 'PodResizePending' && !owned.some((m) => m.type === c.type))];
}

/** Returns the reason and message of a PodReadyToStartContainers condition that is False. */
function explainSandbox({ host, record, now }: PodSyncContext): Pick<Condition, 'reason' | 'message'> {
  if (!kubeletReleaseOf(host).features.explainsSandboxCondition) return {};
  const wasReady = record.sandbox !== undefined && record.sandbox.readyAt <= now;
  return { reason: 'PodSandboxNotReady', message: wasReady ? 'pod sandbox is not ready' : 'no pod sandbox exists' };
}

/** The status that the Pod should have now. */
export function generatePodStatus(sync: PodSyncContext): PodStatus {
  const { pod, spec, record, host, now } = sync;
  const phase = phaseOf(sync);
  const old = pod.status ?? {};
  const blocked = (spec.initContainers ?? []).some((c) =>
    containerKindOf(spec, c) === 'init' ? !isReady(sync, c) : !hasStarted(sync, c),
  );
  const idle = blocked ? 'PodInitializing' : 'ContainerCreating';
  const ip = record.sandbox && record.sandbox.readyAt <= now ? record.sandbox.ip : undefined;
  const isLost = isTerminated(sync) && !blocked;
  const byName = (containers: Container[]) => [...containers].sort((a, b) => (a.name < b.name ? -1 : 1));
  return {
    ...old,
    conditions: datedConditions(sync, phase),
    containerStatuses: byName(spec.containers ?? []).map((c) =>
      isLost ? withUnknownState(containerStatus(sync, c, idle)) : containerStatus(sync, c, idle),
    ),
    hostIP: host.facts.address,
    hostIPs: [{ ip: host.facts.address }],
    ...(spec.initContainers?.length
      ? { initContainerStatuses: spec.initContainers.map((c) => containerStatus(sync, c, 'PodInitializing')) }
      : {}),
    ...(spec.ephemeralContainers?.length
      ? { ephemeralContainerStatuses: spec.ephemeralContainers.map((c) => ephemeralStatus(sync, c)) }
      : {}),
    ...(record.failed ? { message: record.failed.message, reason: record.failed.reason } : {}),
    ...(pod.metadata.generation ? { observedGeneration: pod.metadata.generation } : {}),
    phase,
    ...(ip ? { podIP: ip, podIPs: [{ ip }] } : {}),
    qosClass: old.qosClass ?? 'BestEffort',
    startTime: formatTime(record.seenAt),
  };
}
