// Lazy simulation of container programs; each period of time is simulated only once. Before their effects are read or
// their inputs change, programs are advanced to the current time and their output is written to their logs.

import type { Container, Pod } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { appendLog, type ContainerRun, type HostPod, type HostState, logPathOf, openLog } from '#linux/host/index.ts';
import {
  advancePrograms,
  type FileChange,
  type ProgramAdvanceRequest,
  type ProgramAdvanceResult,
  type ProgramLogLine,
  type ProgramReplayState,
} from '../containers/index.ts';
import { exitReasonOf, recordTaskExit, updateTask, withdrawTaskExit } from '../runtime/task.ts';
import { persistFileChanges, podsSharingHostDirectories, propagateWrite } from './mounts.ts';
import {
  allContainers,
  createPodSyncContext,
  ifReachable,
  type KubeletContext,
  type PodSyncContext,
} from './podSyncContext.ts';
import { buildProgramStart } from './programs.ts';
import { staticPodsOf } from './staticPods.ts';

/** The exit code of a process killed with SIGKILL. */
const sigkillExitCode = 137;

/** A container run that has not been simulated up to the current time or its exit. */
interface LaggingRun {
  sync: PodSyncContext;
  container: Container;
  run: ContainerRun;
  until: Instant;
  isLast: boolean;
}

function findLaggingRuns(sync: PodSyncContext): LaggingRun[] {
  const { record, now } = sync;
  return allContainers(sync.spec).flatMap((container) => {
    const run = getOwn(record.containers, container.name)?.run;
    if (!run || run.startedAt === 0 || (run.isClientLoop && sync.host.pausesClientLoops)) return [];
    const isLast = run.exit !== undefined && run.exit.at <= now;
    const until = isLast ? (run.exit?.at ?? now) : now;
    const { readAt, read }: Partial<ProgramReplayState> = run.past ?? {};
    const isUpToDate =
      run.past?.until === until &&
      run.log !== undefined &&
      !run.pendingLogLines &&
      (readAt === undefined || read !== undefined);
    return isUpToDate ? [] : [{ sync, container, run, until, isLast }];
  });
}

/** Reentrancy guard: a program that receives a request during a catch-up responds from its current state. */
let isCatchingUp = false;

/**
 * Advances a Pod's containers to the current time, along with the containers on the node that share host directories
 * with them.
 */
export function catchUpPod(sync: PodSyncContext): void {
  if (isCatchingUp || sync.host.runtime === 'hollow') return;
  const own = findLaggingRuns(sync);
  if (own.length === 0) return;
  isCatchingUp = true;
  try {
    const others = podsSharingHostDirectories(sync);
    const runs = [...own, ...others.flatMap(findLaggingRuns)];
    simulateRuns(runs);
    // A script that outlived its predicted exit has only been simulated up to that time.
    const resumed = runs.some(({ isLast, run }) => isLast && !run.exit) && [sync, ...others].flatMap(findLaggingRuns);
    if (resumed && resumed.length > 0) simulateRuns(resumed);
  } finally {
    isCatchingUp = false;
  }
}

function simulateRuns(all: readonly LaggingRun[]): void {
  const starts = all.map(({ sync, container, run }) => buildProgramStart(sync, container, run));
  const lives = all.map(
    (each, i): ProgramAdvanceRequest => ({
      start: starts[i] as ProgramAdvanceRequest['start'],
      until: each.until,
      isLast: each.isLast,
      isExitPredicted: each.run.exit?.isPredicted === true,
      stopRequestedAt: each.run.stopping && each.run.exit?.code !== sigkillExitCode ? each.until : undefined,
      wrote(change) {
        persistFileChanges(each.sync, each.container, each.run, [change]);
        all.forEach((other, j) => {
          if (j !== i) propagateWrite(each, change, other, starts[j]?.changes?.() as FileChange[]);
        });
      },
    }),
  );
  advancePrograms(lives).forEach(({ past, lines, script }, i) => {
    commitRunProgress(all[i] as LaggingRun, past, lines);
    verifyPredictedExit(all[i] as LaggingRun, script);
  });
}

/**
 * Compares a predicted exit that is due with what the script did. They differ if a file or a response changed after the
 * prediction, or if a request had an effect that its dry run did not have.
 */
function verifyPredictedExit({ sync, run, isLast }: LaggingRun, script: ProgramAdvanceResult['script']): void {
  if (!isLast || !run.exit?.isPredicted) return;
  const { at, code, reason } = run.exit;
  if (!script) recordTaskExit(run, { at, code, reason });
  else if (!script.ending) withdrawTaskExit(run, sync.now);
  else
    recordTaskExit(run, { at, code: script.ending.code, reason: exitReasonOf(script.ending.code, script.outOfMemory) });
}

function commitRunProgress(
  { sync: { host, record }, container, run }: LaggingRun,
  past: ProgramReplayState,
  lines: readonly ProgramLogLine[],
): void {
  const path =
    run.log ??
    logPathOf(record, container.name, run.config?.attempt ?? getOwn(record.containers, container.name)?.restarts ?? 0);
  openLog(host, record, container.name, { id: run.id, path });
  const logLines = [...lines, ...(run.pendingLogLines ?? [])];
  updateTask(run, { past, log: path, pendingLogLines: undefined });
  appendLog(
    host,
    path,
    logLines.sort((a, b) => a.at - b.at),
  );
}

/**
 * Builds a Pod from the host's record, the only source of information about a sandbox created directly in the runtime.
 */
const podFromManualSandbox = ({ uid, name, namespace, containers }: HostPod): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace, uid },
  spec: { containers: Object.entries(containers).map(([each, { run }]) => ({ name: each, image: run?.image })) },
});

/** The Pod for a record, as the kubelet knows it. */
export const podForRecord = (host: HostState, record: HostPod, context: KubeletContext): Pod | undefined =>
  record.made
    ? podFromManualSandbox(record)
    : record.manifest
      ? staticPodsOf(host).find(({ pod }) => pod.metadata.uid === record.uid)?.pod
      : ifReachable(() => context.client.find('pods', record.name, record.namespace));

/** Catches up the Pods of a host: all of them, or those that `filter` selects. */
export function catchUpHostPods(
  host: HostState,
  context: KubeletContext,
  filter: (record: HostPod) => boolean = () => true,
): void {
  if (isCatchingUp || host.runtime === 'hollow') return;
  for (const record of Object.values(host.pods)) {
    const pod = filter(record) ? podForRecord(host, record, context) : undefined;
    if (pod) catchUpPod(createPodSyncContext(host, pod, record, context));
  }
}
