// The table row of a Pod. READY, STATUS and RESTARTS are derived from the status as in upstream's printer.

import { humanDuration } from '#lib/go/duration.ts';
import { parseTime } from '#lib/json.ts';
import type { TableContext, TableRowCell } from '../../kind.ts';
import { ageOf } from '../../support/columns.ts';
import type { ContainerStateTerminated, ContainerStatus, Pod, PodTemplateSpec } from '../../types.ts';
import { isSidecar } from './context.ts';
import { isPodTerminal } from './phase.ts';

const none = '<none>';

interface Summary {
  reason: string;
  ready: number;
  restarts: number;
  /** When a container last terminated before a restart; 0 if never. */
  lastRestart: number;
}

const lastTerminationTime = (status: ContainerStatus): number =>
  parseTime(status.lastState?.terminated?.finishedAt) || 0;

/** Returns a container's termination reason, falling back to its signal or exit code. */
const terminationReason = (terminated: ContainerStateTerminated): string =>
  terminated.reason || (terminated.signal ? `Signal:${terminated.signal}` : `ExitCode:${terminated.exitCode}`);

const conditionIs = (pod: Pod, type: string, status: string): boolean =>
  Boolean(pod.status?.conditions?.some((condition) => condition.type === type && condition.status === status));

function initialReason(pod: Pod): string {
  const gated = pod.status?.conditions?.some(
    (condition) => condition.type === 'PodScheduled' && condition.reason === 'SchedulingGated',
  );
  return gated ? 'SchedulingGated' : pod.status?.reason || pod.status?.phase || '';
}

/** Returns the Pod status caused by an unfinished init container, or undefined to continue with the next one. */
function initReason(status: ContainerStatus, sidecar: boolean, i: number, count: number): string | undefined {
  const { terminated, waiting } = status.state ?? {};
  if (terminated && terminated.exitCode === 0) return undefined;
  if (sidecar && status.started) return undefined;
  if (terminated) return `Init:${terminationReason(terminated)}`;
  if (waiting?.reason && waiting.reason !== 'PodInitializing') return `Init:${waiting.reason}`;
  return `Init:${i}/${count}`;
}

/** Summarizes the init containers in order, up to the first unfinished one. */
function summarizeInit(
  pod: Pod,
  summary: Summary,
): { initializing: boolean; sidecars: Pick<Summary, 'restarts' | 'lastRestart'> } {
  const containers = pod.spec?.initContainers ?? [];
  const sidecars = { restarts: 0, lastRestart: 0 };
  for (const [i, status] of (pod.status?.initContainerStatuses ?? []).entries()) {
    const container = containers.find((candidate) => candidate.name === status.name);
    const sidecar = container !== undefined && isSidecar(container);
    summary.restarts += status.restartCount ?? 0;
    summary.lastRestart = Math.max(summary.lastRestart, lastTerminationTime(status));
    if (sidecar) {
      sidecars.restarts += status.restartCount ?? 0;
      sidecars.lastRestart = Math.max(sidecars.lastRestart, lastTerminationTime(status));
    }
    const reason = initReason(status, sidecar, i, containers.length);
    if (reason !== undefined) {
      summary.reason = reason;
      return { initializing: true, sidecars };
    }
    if (sidecar && status.started && status.ready && !(status.state?.terminated?.exitCode === 0)) summary.ready++;
  }
  return { initializing: false, sidecars };
}

/** Adds the regular containers to the summary. STATUS shows the first one's waiting or termination reason. */
function summarizeContainers(pod: Pod, summary: Summary): void {
  let running = false;
  for (const status of [...(pod.status?.containerStatuses ?? [])].reverse()) {
    const { waiting, terminated } = status.state ?? {};
    summary.restarts += status.restartCount ?? 0;
    summary.lastRestart = Math.max(summary.lastRestart, lastTerminationTime(status));
    if (waiting?.reason) summary.reason = waiting.reason;
    else if (terminated) summary.reason = terminationReason(terminated);
    else if (status.ready && status.state?.running) {
      running = true;
      summary.ready++;
    }
  }
  if (summary.reason === 'Completed' && running)
    summary.reason = conditionIs(pod, 'Ready', 'True') ? 'Running' : 'NotReady';
}

function summarize(pod: Pod): Summary {
  const summary: Summary = { reason: initialReason(pod), ready: 0, restarts: 0, lastRestart: 0 };
  const { initializing, sidecars } = summarizeInit(pod, summary);
  if (!initializing || conditionIs(pod, 'Initialized', 'True')) {
    Object.assign(summary, sidecars);
    summarizeContainers(pod, summary);
  }
  const ended = isPodTerminal(pod);
  if (pod.metadata.deletionTimestamp && pod.status?.reason === 'NodeLost') summary.reason = 'Unknown';
  else if (pod.metadata.deletionTimestamp && !ended) summary.reason = 'Terminating';
  return summary;
}

function readinessGates(pod: Pod): string {
  const gates = pod.spec?.readinessGates ?? [];
  if (gates.length === 0) return none;
  return `${gates.filter((gate) => conditionIs(pod, gate.conditionType, 'True')).length}/${gates.length}`;
}

export function podRow(pod: Pod, { now }: TableContext): TableRowCell[] {
  const { reason, ready, restarts, lastRestart } = summarize(pod);
  const total = (pod.spec?.containers ?? []).length + (pod.spec?.initContainers ?? []).filter(isSidecar).length;
  return [
    pod.metadata.name,
    `${ready}/${total}`,
    reason,
    restarts > 0 && lastRestart > 0 ? `${restarts} (${humanDuration(now - lastRestart)} ago)` : String(restarts),
    ageOf(pod, now),
    pod.status?.podIPs?.[0]?.ip || none,
    pod.spec?.nodeName || none,
    pod.status?.nominatedNodeName || none,
    readinessGates(pod),
  ];
}

/** Returns the CONTAINERS and IMAGES cells for any kind with a Pod template. */
export function containerCells(template: PodTemplateSpec | undefined): [names: string, images: string] {
  const containers = template?.spec?.containers ?? [];
  return [
    containers.map((container) => container.name).join(','),
    containers.map((container) => container.image).join(','),
  ];
}
