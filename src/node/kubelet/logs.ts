// The kubelet's containerLogs endpoint: catches the container up to the current time and returns its log file.

import { badRequest } from '#kubernetes/apimachinery/status.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import {
  type ContainerLogLine,
  type ContainerRun,
  type HostPod,
  type HostState,
  parseContainerLog,
  readFile,
} from '#linux/host/index.ts';
import type { ProgramReplayState } from '../containers/index.ts';
import { isCriAvailable } from '../runtime/index.ts';
import { catchUpPod } from './catchUp.ts';
import { createPodSyncContext, type KubeletContext } from './podSyncContext.ts';

/** The reason a container has no log yet, taken from its status. */
function waitingReason({ status = {} }: Pod, container: string): string {
  const { containerStatuses = [], initContainerStatuses = [], ephemeralContainerStatuses = [] } = status;
  const found = [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses].find(
    ({ name }) => name === container,
  );
  const reason = found?.state?.waiting?.reason ?? 'ContainerCreating';
  return ['ErrImagePull', 'ImagePullBackOff'].includes(reason) ? 'trying and failing to pull image' : reason;
}

function runOf(pod: Pod, record: HostPod | undefined, container: string, previous: boolean): ContainerRun | undefined {
  const slot = getOwn(record?.containers, container);
  if (!previous) {
    if (slot?.run) return slot.run;
    throw badRequest(
      `container "${container}" in pod "${pod.metadata.name}" is waiting to start: ${waitingReason(pod, container)}`,
    );
  }
  const waiting = slot?.retryAt !== undefined && slot.run?.exit;
  const run = waiting ? slot.run : slot?.last;
  if (!run) throw badRequest(`previous terminated container "${container}" in pod "${pod.metadata.name}" not found`);
  return run;
}

function select(
  lines: ContainerLogLine[],
  query: (name: string) => string | undefined,
  now: Instant,
): ContainerLogLine[] {
  const sinceTime = query('sinceTime');
  const since = query('sinceSeconds')
    ? now - Number(query('sinceSeconds')) * 1000
    : sinceTime
      ? Date.parse(sinceTime)
      : undefined;
  const recent = since === undefined ? lines : lines.filter((line) => line.at >= since);
  const tail = query('tailLines');
  return tail === undefined ? recent : Number(tail) === 0 ? [] : recent.slice(-Number(tail));
}

/** The response body of `GET /containerLogs`. An attached client polls it with the lab's own parameter `attached`. */
export function containerLogs(
  host: HostState,
  context: KubeletContext,
  pod: Pod,
  container: string,
  query: (name: string) => string | undefined,
): string {
  const record = Object.values(host.pods).find(
    (p) => p.namespace === pod.metadata.namespace && p.name === pod.metadata.name,
  );
  const run = runOf(pod, record, container, query('previous') === 'true');
  if (!record || !run || host.runtime === 'hollow' || run.startedAt === 0) return '';
  catchUpPod(createPodSyncContext(host, pod, record, context));
  // The kubelet gets the path of the log from the runtime.
  const file = isCriAvailable(host) ? readFile(host, run.log ?? '') : undefined;
  if (file === undefined) return `unable to retrieve container logs for containerd://${run.id}`;
  const stamped = query('timestamps') === 'true';
  const text = select(parseContainerLog(file), query, context.now)
    .map((line) => `${stamped ? `${line.stamp} ` : ''}${line.text}\n`)
    .join('');
  const past: ProgramReplayState | undefined = run.past;
  if (query('attached') === 'true') return text + (past?.unfinished ?? '');

  const limit = query('limitBytes');
  return limit === undefined ? text : text.slice(0, Number(limit));
}
