// Startup, readiness and liveness probes. While the result cannot change, the next probe is not scheduled.

import { shouldRestartContainer } from '#kubernetes/apis/core/pod/restartPolicy.ts';
import type { Container, HTTPGetAction, Probe } from '#kubernetes/apis/types.ts';
import { isLoopbackAddress, parseIpAddress } from '#lib/formats/ip.ts';
import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { NetworkClient, WebRequest } from '#lib/wire/index.ts';
import { type ContainerSlot, nodeNameOf, type ProbeRecord } from '#linux/host/index.ts';
import { type ContainerProgram, execWithTimeout } from '../containers/index.ts';
import { catchUpPod } from './catchUp.ts';
import { buildHttpGetRequest, resolveContainerPort, toRequestPath } from './httpGet.ts';
import { allContainers, type PodSyncContext, recordPodEvent, tryApiRequest } from './podSyncContext.ts';
import { isBoundTo, isPodAddress, resolveProbeHost } from './probeTarget.ts';
import { buildProgramStart, predictProgram } from './programs.ts';
import { stopContainerRun } from './termination.ts';

type ProbeType = 'startup' | 'readiness' | 'liveness';
const fields: Record<ProbeType, `${ProbeType}Probe`> = {
  startup: 'startupProbe',
  readiness: 'readinessProbe',
  liveness: 'livenessProbe',
};
/** Sentinel for no further probe, because the result cannot change. */
const never = Number.MAX_SAFE_INTEGER;
const titles: Record<ProbeType, string> = { startup: 'Startup', readiness: 'Readiness', liveness: 'Liveness' };

export function probeContainer(sync: PodSyncContext, container: Container, slot: ContainerSlot): void {
  const probeTypes: ProbeType[] = ['startup', 'readiness', 'liveness'];
  for (const probeType of probeTypes) {
    const probe = container[fields[probeType]];
    if (!probe || (probeType !== 'startup' && container.startupProbe && !slot.probes.startup?.passed)) continue;
    if (probeType === 'startup' && slot.probes.startup?.passed) continue;
    if (probeOnce(sync, container, slot, probeType, probe) === 'killed') return;
  }
}

function probeOnce(
  sync: PodSyncContext,
  container: Container,
  slot: ContainerSlot,
  probeType: ProbeType,
  probe: Probe,
): 'killed' | undefined {
  const { now, requeueTimes } = sync;
  const first = (slot.run?.startedAt ?? now) + (probe.initialDelaySeconds ?? 0) * 1000;
  slot.probes[probeType] ??= {
    successes: 0,
    failures: 0,
    next: Math.max(first, now + (probeType === 'readiness' || probeType === 'startup' ? 400 : 1000)),
    passed: false,
  };

  const record = slot.probes[probeType] as ProbeRecord;
  if (record.next > now) {
    if (record.next !== never) requeueTimes.push(record.next);
    return undefined;
  }

  const program = sync.host.runtime === 'hollow' ? undefined : slot.run && predictProgram(sync, container, slot.run);
  const { problem, isRemote }: ProbeResult =
    sync.host.runtime === 'hollow' ? {} : runProbe(sync, container, probe, program);
  const period = (probe.periodSeconds ?? 10) * 1000;
  record.next += Math.max(1, Math.ceil((now - record.next + 1) / period)) * period;
  if (problem !== undefined) return recordProbeFailure(sync, container, slot, probeType, probe, record, problem);

  const change = (): Instant | undefined => (isRemote ? now : program?.next?.(now));
  return recordProbeSuccess(sync, slot, probeType, probe, record, change, period);
}

function recordProbeSuccess(
  sync: PodSyncContext,
  slot: ContainerSlot,
  probeType: ProbeType,
  probe: Probe,
  record: ProbeRecord,
  nextPossibleChange: () => Instant | undefined,
  period: number,
): undefined {
  record.successes++;
  record.failures = 0;
  if (record.successes >= (probe.successThreshold ?? 1)) record.passed = true;
  if (!record.passed) sync.requeueTimes.push(record.next);
  else if (probeType === 'startup') sync.requeueTimes.push(sync.now + 1);
  else {
    // Skip to the first probe whose result can be different.
    const change = nextPossibleChange();
    if (change === undefined || !slot.run) record.next = never;
    else {
      while (record.next < change) record.next += period;
      sync.requeueTimes.push(record.next);
    }
  }
  return undefined;
}

const isApiReachable = ({ context, host }: PodSyncContext): boolean =>
  tryApiRequest(() => context.client.find('nodes', nodeNameOf(host))) !== 'away';

function recordProbeFailure(
  sync: PodSyncContext,
  container: Container,
  slot: ContainerSlot,
  probeType: ProbeType,
  probe: Probe,
  record: ProbeRecord,
  problem: string,
): 'killed' | undefined {
  record.failures++;
  record.successes = 0;
  recordPodEvent(sync, {
    type: 'Warning',
    reason: 'Unhealthy',
    message: `${titles[probeType]} probe failed: ${problem}`,
    container,
  });

  if (record.failures < (probe.failureThreshold ?? 3)) {
    sync.requeueTimes.push(record.next);
    return undefined;
  }

  if (probeType === 'readiness') {
    record.passed = false;
    // Without an API server the result cannot be reported, so the probe waits for the Pod's next periodic sync.
    if (isApiReachable(sync)) sync.requeueTimes.push(record.next);
    return undefined;
  }

  const willRestart = shouldRestartContainer(sync.spec, container, 137);
  recordPodEvent(sync, {
    reason: 'Killing',
    message: `Container ${container.name} failed ${probeType} probe${willRestart ? ', will be restarted' : ''}`,
    container,
  });

  stopContainerRun(
    sync,
    container,
    slot,
    probe.terminationGracePeriodSeconds ?? sync.spec.terminationGracePeriodSeconds ?? 30,
  );

  slot.probes = {};
  return 'killed';
}

/** Call when the Pod's state has changed: resumes skipped probes on their regular schedule. */
export function resumeProbes({ spec, record, now }: Pick<PodSyncContext, 'spec' | 'record' | 'now'>): void {
  for (const container of allContainers(spec)) {
    const slot = getOwn(record.containers, container.name);
    for (const [probeType, probe] of Object.entries(slot?.probes ?? {})) {
      const { initialDelaySeconds = 0, periodSeconds = 10 } = container[fields[probeType as ProbeType]] ?? {};
      if (probe.next <= now + periodSeconds * 1000) continue;
      const first = (slot?.run?.startedAt ?? now) + initialDelaySeconds * 1000 + 1000;
      probe.next = first + Math.max(0, Math.floor((now - first) / (periodSeconds * 1000)) + 1) * periodSeconds * 1000;
    }
  }
}

const connectFromNode = (
  { context, host, pod, now }: PodSyncContext,
  ip: string,
  port: number,
): ReturnType<NetworkClient['connect']> | undefined =>
  context.network?.(pod, host.facts.address, nodeNameOf(host)).connect(ip, port, now);

/** Returns why the kubelet cannot connect to a probe's address, or undefined if it can. */
function findDialError(
  sync: PodSyncContext,
  program: ContainerProgram | undefined,
  ip: string,
  port: number,
): string | undefined {
  const isOpen = (each: ContainerProgram['ports'][number]): boolean =>
    each.port === port && each.since <= sync.now && isBoundTo(each, ip);
  if (!parseIpAddress(ip)) return `dial tcp: lookup ${ip}: no such host`;
  const ownOutcome = program?.ports.some(isOpen) ? 'open' : 'refused';
  const outcome = isPodAddress(sync, ip) ? ownOutcome : connectFromNode(sync, ip, port)?.outcome;
  if (outcome === 'open') return undefined;
  const reasons = { refused: 'connect: connection refused', unreachable: 'connect: no route to host' };
  return `dial tcp ${ip}:${port}: ${getOwn(reasons, outcome ?? 'refused') ?? 'i/o timeout'}`;
}

/** Returns undefined if the port accepts both schemes, or if the program does not respond by itself. */
function findServedScheme({ ports, respond, speaksAnyProtocol }: ContainerProgram, port: number): string | undefined {
  if (speaksAnyProtocol) return undefined;
  const served = ports.find((each) => each.port === port);
  return served?.scheme ?? (served && respond && !served.tls && !served.mute ? 'http' : undefined);
}

function runHttpProbe(
  sync: PodSyncContext,
  container: Container,
  get: HTTPGetAction,
  program: ContainerProgram | undefined,
): string | undefined {
  const port = resolveContainerPort(container, get.port);
  const ip = resolveProbeHost(sync, get.host);
  const scheme = (get.scheme ?? 'HTTP').toLowerCase();
  const errorPrefix = `Get "${scheme}://${get.host || ip}:${port}${toRequestPath(get.path)}"`;
  const dialError = findDialError(sync, program, ip, port);
  if (dialError) return `${errorPrefix}: ${dialError}`;

  const target = isPodAddress(sync, ip) ? program : undefined;
  const served = (target && findServedScheme(target, port)) ?? scheme;
  if (served === 'http' && scheme === 'https') return `${errorPrefix}: http: server gave HTTP response to HTTPS client`;

  const status =
    served === scheme
      ? httpProbeStatus(sync, target, ip, port, buildHttpGetRequest(sync, container, get, 'probe'))
      : 400;
  if (status === 'silent')
    return `${errorPrefix}: context deadline exceeded (Client.Timeout exceeded while awaiting headers)`;

  return status >= 200 && status < 400 ? undefined : `HTTP probe failed with statuscode: ${status}`;
}

/**
 * The HTTP status of the program's response, or `silent` if it uses another protocol or accepts connections without
 * responding.
 */
function httpProbeStatus(
  sync: PodSyncContext,
  program: ContainerProgram | undefined,
  ip: string,
  port: number,
  request: WebRequest,
): number | 'silent' {
  if (program?.ports.findLast((each) => each.port === port)?.mute) return 'silent';
  const found = !program || program.answersElsewhere ? connectFromNode(sync, ip, port) : undefined;
  if (found?.outcome === 'open') return found.listener.respond?.(request).status ?? 'silent';
  return program?.respond?.(port, request.path, sync.now, request).status ?? 200;
}

interface ProbeResult {
  /** The failure message; undefined if the probe succeeded. */
  problem?: string | undefined;
  /** Whether the probe connected to an address outside the Pod, so that its result can change at any time. */
  isRemote?: boolean;
}

export function runProbe(
  sync: PodSyncContext,
  container: Container,
  probe: Probe,
  program: ContainerProgram | undefined,
): ProbeResult {
  const run = getOwn(sync.record.containers, container.name)?.run;
  if (!probe.exec) {
    const isRemote = !isPodAddress(sync, resolveProbeHost(sync, (probe.httpGet ?? probe.tcpSocket)?.host));
    return { problem: runNetworkProbe(sync, container, probe, program), isRemote };
  }

  if (!program || !run) return {};
  catchUpPod(sync);

  const start = buildProgramStart(sync, container, run);
  let isRemote = false;
  const { network } = start;
  const observed: NetworkClient | undefined = network && {
    respondsToPing(ip, ...rest) {
      isRemote ||= ip !== start.ip;
      return network.respondsToPing(ip, ...rest);
    },
    catalogue: () => network.catalogue(),
    connect(ip, ...rest) {
      isRemote ||= ip !== start.ip && !isLoopbackAddress(ip);
      return network.connect(ip, ...rest);
    },
  };
  const { code, output } = execWithTimeout(
    observed ? { ...start, network: observed } : start,
    program,
    probe.exec.command ?? [],
    sync.now,
    (probe.timeoutSeconds ?? 1) * 1000,
  );
  return { problem: code === 0 ? undefined : output, isRemote };
}

/** Runs an HTTP, TCP or gRPC probe. Returns its failure message, or undefined if it succeeds. */
function runNetworkProbe(
  sync: PodSyncContext,
  container: Container,
  probe: Probe,
  program: ContainerProgram | undefined,
): string | undefined {
  const { now, record } = sync;
  const listening = (port: number): boolean => Boolean(program?.ports.some((p) => p.port === port && p.since <= now));
  if (probe.httpGet) return runHttpProbe(sync, container, probe.httpGet, program);
  if (probe.tcpSocket) {
    const { host, port } = probe.tcpSocket;
    return findDialError(sync, program, resolveProbeHost(sync, host), resolveContainerPort(container, port));
  }
  if (probe.grpc) {
    const { port } = probe.grpc;
    // The gRPC probe retries until it times out, both when it cannot connect and when the port serves plain HTTP.
    const speaksGrpc =
      listening(port) && (program?.speaksAnyProtocol || program?.ports.findLast((each) => each.port === port)?.mute);
    return speaksGrpc
      ? undefined
      : `timeout: failed to connect service "${record.sandbox?.ip}:${port}" within ${probe.timeoutSeconds ?? 1}s: context deadline exceeded`;
  }
  return undefined;
}
