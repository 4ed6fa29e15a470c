// Simulates an API server that cannot reach etcd. One that loses etcd keeps running, with most requests timing out,
// until the kubelet kills it. One that starts without etcd accepts connections, never responds, and then exits.

import { createApiError } from '#kubernetes/apimachinery/status.ts';
import { handleHealthCheck } from '#kubernetes/apiserver/index.ts';
import { parseRequestInfo, queryValue } from '#kubernetes/apiserver/route.ts';
import type { ApiRequest, ApiResponse, Transport } from '#kubernetes/client/index.ts';
import { RequestTimeoutError } from '#kubernetes/client/requestTimeout.ts';
import { formatKlogHeader } from '#lib/go/klog.ts';
import type { Instant } from '#lib/sim/index.ts';
import {
  type ContainerRun,
  findRunOfProgram,
  type HostPod,
  type HostState,
  listHostPrograms,
} from '#linux/host/index.ts';
import { resumeStaticPodProbes } from '#node/kubelet/index.ts';
import { type EnqueueReconcile, etcdTimeoutKey, hostProcessName } from './hostLifecycle.ts';
import { type EtcdConnectionError, getEtcdConnectionError } from './profiles/etcdConnection.ts';
import { commandLineFor } from './profiles/programs.ts';

/** How long the API server waits for etcd at startup, in milliseconds. */
const etcdStartupTimeoutMs = 20_000;

interface ApiServerContainer {
  run: ContainerRun;
  pod: HostPod;
}

/**
 * Returns the API server's container. On a control plane without containers, there is none and the server is never
 * killed.
 */
function serverOn(host: HostState): ApiServerContainer | undefined {
  for (const { argv, run, pod } of listHostPrograms(host))
    if (run && pod && !run.exit && argv[0]?.endsWith('kube-apiserver')) return { run, pod };
  return undefined;
}

const logSources = { I: 'secure_serving.go:214', W: 'logging.go:55', E: 'run.go:72' };

function appendLog(run: ContainerRun, severity: keyof typeof logSources, at: Instant, text: string): void {
  run.pendingLogLines = [
    ...(run.pendingLogLines ?? []),
    {
      at,
      stream: 'stderr',
      text: `${formatKlogHeader(severity, at, 1, logSources[severity])} ${text}`,
    },
  ];
}

const failedToConnect = ({ address, error }: EtcdConnectionError, channel: number): string =>
  `[core] [Channel #${channel} SubChannel #${channel + 1}] grpc: addrConn.createTransport failed to connect to {Addr: "${address}", ServerName: "${address}", }. Err: connection error: desc = "${error}"`;

/** The API server logs its address once it has reached etcd, which its container cannot know. */
function logServingAddress(host: HostState, now: Instant): void {
  const run = findRunOfProgram(host, 'kube-apiserver');
  if (!run || host.servingRun === run.id) return;
  host.servingRun = run.id;
  const flags = commandLineFor('kube-apiserver', [host]);
  const address = (flags.text('bind-address') || '::').replace(/^(0\.0\.0\.0|::)$/, '[::]');
  appendLog(run, 'I', now, `Serving securely on ${address}:${flags.number('secure-port', 6443)}`);
}

/** Updates each API server's etcd connection state since the last call. */
export function checkEtcdConnections(hosts: readonly HostState[], now: Instant, enqueue: EnqueueReconcile): void {
  for (const host of hosts) {
    const error = getEtcdConnectionError(host, hosts);
    if (!error) logServingAddress(host, now);
    const server = error && serverOn(host);
    if (!server) delete host.lostEtcd;
    else if (host.lostEtcd?.run !== server.run.id) handleEtcdLoss(host, server, error, now, enqueue);
    else if (host.lostEtcd.isNew && now >= host.lostEtcd.since + etcdStartupTimeoutMs)
      exitWithoutEtcd(host, server, now, enqueue);
  }
}

function handleEtcdLoss(
  host: HostState,
  { run, pod }: ApiServerContainer,
  error: EtcdConnectionError,
  now: Instant,
  enqueue: EnqueueReconcile,
): void {
  const isNew = run.startedAt === now;
  host.lostEtcd = { run: run.id, since: now, ...(isNew ? { isNew } : {}) };
  for (const channel of [1, 5, 9]) appendLog(run, 'W', now, failedToConnect(error, channel));
  if (isNew) enqueue(hostProcessName(host), etcdTimeoutKey, now + etcdStartupTimeoutMs);
  resumeStaticPodProbes(host, pod, now);
  enqueue(`kubelet/${host.name}`, `${pod.namespace}/${pod.name}`);
}

function exitWithoutEtcd(
  host: HostState,
  { run, pod }: ApiServerContainer,
  now: Instant,
  enqueue: EnqueueReconcile,
): void {
  appendLog(run, 'E', now, '"command failed" err="context deadline exceeded"');
  run.exit = { at: now, code: 1, reason: 'Error' };
  enqueue(`kubelet/${host.name}`, `${pod.namespace}/${pod.name}`);
}

/**
 * Health checks, discovery and reviews do not need etcd, and reads with resourceVersion=0 are served from the watch
 * cache.
 */
function needsEtcd(request: ApiRequest): boolean {
  const { isResource, resource } = parseRequestInfo(request);
  return isResource && !resource.endsWith('reviews') && queryValue(request, 'resourceVersion') !== '0';
}

function timeout(): ApiResponse {
  const { code, status } = createApiError(
    504,
    'Timeout',
    'Timeout: request did not complete within requested timeout - context deadline exceeded',
    {},
  );
  return { code, body: status, warnings: [] };
}

/**
 * Returns the transport to a host's API server that is listening but has lost etcd, or undefined if it is not in that
 * state.
 */
export function transportWithoutEtcd(host: HostState, server: Transport): Transport | undefined {
  const lost = serverOn(host) && host.lostEtcd;
  if (!lost) return undefined;
  const timeoutError = ({ method }: ApiRequest): RequestTimeoutError => {
    if (lost.isNew) return new RequestTimeoutError(10_000, 'net/http: TLS handshake timeout');
    const timeoutMs = commandLineFor('kube-apiserver', [host]).duration('request-timeout', 60_000);
    return method === 'GET'
      ? new RequestTimeoutError(timeoutMs, 'stream error: stream ID 5; INTERNAL_ERROR; received from peer')
      : new RequestTimeoutError(Math.min(34_000, timeoutMs), timeout());
  };
  return {
    request(request) {
      if (lost.isNew || needsEtcd(request)) throw timeoutError(request);
      const response = server.request(request);
      // Report this server's failed health checks, since other API servers may be healthy.
      const healthResponse =
        /^\/\w+z(\/etcd.*)?$/.test(request.path) && ![401, 403].includes(response.code)
          ? handleHealthCheck(request, false)
          : undefined;
      return healthResponse ? { ...response, ...healthResponse } : response;
    },
    poll(cursor) {
      throw timeoutError(cursor.request);
    },
  };
}
