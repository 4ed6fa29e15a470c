// Finds the program that listens on a port of a node, either at a Pod's IP address or on the host network.

import type { Container, Pod } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import type { PortListener } from '#lib/wire/index.ts';
import type { ContainerRun, HostState } from '#linux/host/index.ts';
import type { ContainerProgram, ContainerRequest, ContainerResponse } from '../containers/index.ts';
import { type FileAppend, readFileAt } from '../containers/index.ts';
import { updateTask } from '../runtime/task.ts';
import { catchUpPod, podForRecord } from './catchUp.ts';
import { persistFileChanges } from './mounts.ts';
import {
  allContainers,
  createPodSyncContext,
  isRunning,
  type KubeletContext,
  type PodSyncContext,
} from './podSyncContext.ts';
import { isBoundTo } from './probeTarget.ts';
import { buildProgramStart, predictProgram, type RequestMode } from './programs.ts';
import { lacksServingCertificate, readServingCertificate } from './servingCertificate.ts';
import { isKubeletOnNodeAddress } from './settings.ts';
import { findPodRecord } from './staticPods.ts';

/** A longer log file starts again, as if it were rotated, so that a load test cannot fill the save file. */
const maxLogFileLength = 1_000_000;

/** The IDs of the runs being evaluated. Prevents recursion when a program's network call leads back to itself. */
const runsInProgress = new Set<string>();

function runningPrograms(
  sync: PodSyncContext,
  mode?: RequestMode,
  /** A client that catches up connects at an earlier time, when a server that has since exited was still running. */
  at = sync.now,
): { container: Container; run: ContainerRun; program: ContainerProgram }[] {
  // Containers in the same Pod may be waiting for each other's files.
  if (
    sync.spec.containers.length > 1 ||
    sync.spec.initContainers?.some(({ restartPolicy }) => restartPolicy === 'Always')
  )
    catchUpPod(sync);
  return allContainers(sync.spec).flatMap((container) => {
    const slot = getOwn(sync.record.containers, container.name);
    if (!slot?.run || !isRunning(slot, Math.min(at, sync.now)) || runsInProgress.has(slot.run.id)) return [];
    runsInProgress.add(slot.run.id);
    try {
      const program = predictProgram(sync, container, slot.run, undefined, mode);
      return program ? [{ container, run: slot.run, program }] : [];
    } finally {
      runsInProgress.delete(slot.run.id);
    }
  });
}

/** A server whose certificate is not simulated uses TLS on the conventional ports, such as 443, 8443 and 10250. */
function isPlainHttp(
  { respond, converse }: ContainerProgram,
  { port, scheme, tls, mute }: ContainerProgram['ports'][number],
): boolean {
  if (!respond || tls || mute) return false;
  return scheme ? scheme === 'http' : converse !== undefined || (port % 1000 !== 443 && port !== 10250);
}

/**
 * Only a file's last write is kept, so this one is dated just after what has been simulated of the Pod. A sidecar then
 * misses no line, even if the client is the one that is catching up.
 */
function appendToFile(sync: PodSyncContext, container: Container, run: ContainerRun, { path, text }: FileAppend): void {
  catchUpPod(sync);

  const at = Math.max(run.past?.until ?? 0, run.startedAt + 1) + 1;
  const before = readFileAt(buildProgramStart(sync, container, run), path, Number.POSITIVE_INFINITY) ?? '';
  persistFileChanges(sync, container, run, [
    { at, path, text: before.length > maxLogFileLength ? text : before + text },
  ]);
}

function listenerOf(sync: PodSyncContext, port: number, at: number, isLoopback = false): PortListener | undefined {
  const mode: RequestMode = { isReal: false };
  const address = isLoopback ? '127.0.0.1' : (sync.record.sandbox?.ip ?? '');
  for (const { container, run, program } of runningPrograms(sync, mode, at)) {
    const found = program.ports.find((each) => each.port === port && each.since <= at && isBoundTo(each, address));
    if (!found) continue;
    const { respond, converse } = program;
    // Handles a request and, unless it is only a prediction, records its effects on the server's run.
    const handleRequest = (request: ContainerRequest, getResponse: () => ContainerResponse): ContainerResponse => {
      const { isImagined } = request;
      mode.isReal = !isImagined;

      const { appends = [], ...response } = getResponse();
      mode.isReal = false;
      if ((run.memory !== undefined || program.counts) && !isImagined)
        updateTask(run, { served: (run.served ?? 0) + 1 });
      if (response.logs && !isImagined)
        updateTask(run, {
          pendingLogLines: [...(run.pendingLogLines ?? []), ...response.logs.map((line) => ({ at, ...line }))],
        });
      if (response.changes && !isImagined) persistFileChanges(sync, container, run, response.changes);
      if (!isImagined) for (const append of appends) appendToFile(sync, container, run, append);
      return response;
    };
    return {
      ...(isPlainHttp(program, found) ? { converse: () => ({ status: 0, body: '' }) } : {}),
      ...(respond && !found.mute
        ? { respond: (request) => handleRequest(request, () => respond(port, request.path, at, request)) }
        : {}),
      ...(converse && (found.mute || found.tls)
        ? { converse: (request) => handleRequest(request, () => converse(port, at, request)) }
        : {}),
    };
  }
  return undefined;
}

function findSyncContext(host: HostState, pod: Pod, context: KubeletContext): PodSyncContext | undefined {
  const record = findPodRecord(host, pod);
  const source = record?.manifest ? podForRecord(host, record, context) : pod;
  return record && source && createPodSyncContext(host, source, record, context);
}

export function findPodListener(
  host: HostState,
  pod: Pod,
  port: number,
  at: number,
  context: KubeletContext,
): PortListener | undefined {
  const sync = findSyncContext(host, pod, context);
  if (!sync) return undefined;
  // Hollow nodes run no programs, so every declared container port counts as listening.
  if (host.runtime === 'hollow')
    return allContainers(pod.spec).some(({ ports = [] }) => ports.some((each) => each.containerPort === port))
      ? {}
      : undefined;
  return listenerOf(sync, port, at);
}

/** The ports on which the containers of a Pod are listening. */
export function listPodPorts(host: HostState, pod: Pod, context: KubeletContext): number[] {
  const sync = findSyncContext(host, pod, context);
  const programs = sync ? runningPrograms(sync) : [];
  return programs.flatMap(({ program }) => program.ports.map(({ port }) => port));
}

/** The kubelet's API port, for clients without credentials. */
function kubeletListener(host: HostState): PortListener {
  if (lacksServingCertificate(host)) return {};
  const certificate = readServingCertificate(host);
  const respond = (): ContainerResponse => ({ status: 401, body: 'Unauthorized' });
  if (certificate === undefined) return { respond };
  return {
    respond,
    converse: ({ method }) => (method === 'tls' ? { status: 200, body: certificate } : { status: 0, body: '' }),
  };
}

/** The listener on a port of the host network: the kubelet, a hostNetwork Pod, or a container with that hostPort. */
export function findHostListener(
  host: HostState,
  port: number,
  at: number,
  context: KubeletContext,
  isLoopback = false,
): PortListener | undefined {
  if (port === 10250 && host.units.kubelet?.active === 'active' && (isLoopback || isKubeletOnNodeAddress(host)))
    return kubeletListener(host);
  for (const record of Object.values(host.pods)) {
    const pod = podForRecord(host, record, context);
    if (!pod) continue;
    const targetPort = pod.spec.hostNetwork
      ? port
      : allContainers(pod.spec)
          .flatMap(({ ports = [] }) => ports)
          .find((each) => each.hostPort === port)?.containerPort;
    const found =
      targetPort === undefined
        ? undefined
        : listenerOf(createPodSyncContext(host, pod, record, context), targetPort, at, isLoopback);
    if (found) return found;
  }
  return undefined;
}

/** The request rates of the programs on a host, with their destinations. */
export function listOutgoingTraffic(
  host: HostState,
  context: KubeletContext,
): { namespace: string; host: string; port: number; perSecond: number }[] {
  return Object.values(host.pods).flatMap((record) => {
    if (!Object.values(record.containers).some((slot) => slot.run?.asksNetwork && isRunning(slot, context.now)))
      return [];
    const pod = podForRecord(host, record, context);
    if (!pod) return [];
    const sent = runningPrograms(createPodSyncContext(host, pod, record, context)).flatMap(
      ({ program }) => program.sends ?? [],
    );
    return sent.map((each) => ({ namespace: record.namespace, ...each }));
  });
}
