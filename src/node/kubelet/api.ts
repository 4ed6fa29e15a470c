// The kubelet API that the API server calls: logs, exec, attach, port forwarding and resource usage.

import { keyOf } from '#kubernetes/apimachinery/object.ts';
import { type ApiError, createApiError, genericServerError } from '#kubernetes/apimachinery/status.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { unreachableClient } from '#kubernetes/client/connectionRefused.ts';
import type { Client } from '#kubernetes/client/index.ts';
import type { Instant, SleepPeriod } from '#lib/sim/index.ts';
import type { WebResponse } from '#lib/wire/index.ts';
import type { HostState } from '#linux/host/index.ts';
import type { ContainerRequest } from '../containers/index.ts';
import { logsAuthError, streamAuthError } from './auth.ts';
import { findConnectionError, formatDialError, type KubeletCaller, logHandshakeError } from './connection.ts';
import { serveKubeletEndpoint } from './endpoints.ts';
import {
  attachToContainer,
  type ContainerAttachResult,
  type ExecRequest,
  execIn,
  type KubeletExecResult,
} from './exec.ts';
import { forwardToPodPort, sendHttpToPod } from './forward.ts';
import { containerLogs } from './logs.ts';
import { type QueryLookup, serveNodeLogs } from './nodeLogs.ts';
import { findRuntimeError } from './ongoingFaults.ts';
import {
  createPodSyncContext,
  type KubeletContext,
  type PodNetworkFactory,
  type PodSyncContext,
} from './podSyncContext.ts';
import { type LoadMeter, measureNodeUsage, type NodeUsage } from './usage.ts';

export interface KubeletApi {
  containerLogs(pod: Pod, container: string, query: (name: string) => string | undefined): string;
  exec(pod: Pod, container: string, request: ExecRequest): KubeletExecResult;
  attach(pod: Pod, container: string, request: Omit<ExecRequest, 'command'>): ContainerAttachResult;
  /** Sends bytes to a port of the Pod and returns the response. Both are Latin-1 strings. */
  portForward(pod: Pod, port: number, data: string): string;
  /** Sends an HTTP request to a port of the Pod. Returns undefined if the port has no listener. */
  requestPod(pod: Pod, port: number, request: ContainerRequest): WebResponse | undefined;
  /** Serves the kubelet's endpoints: healthz, configz, pods, stats/summary, logs. */
  own(path: string, query?: QueryLookup): string | undefined;
  /** The current usage of the node and its containers, in nanocores and bytes. Undefined if the scrape fails. */
  usage(scraper: { address: string; authority: string | undefined }, namespace?: string): NodeUsage | undefined;
}

/** Throws if the kubelet denied the API server access. */
function throwIfDenied(denial: ApiError | undefined): void {
  if (denial) throw denial;
}

/** Returns undefined if the Pod is not on this host. */
function findSyncContext(host: HostState, pod: Pod, context: KubeletContext): PodSyncContext | undefined {
  const record = Object.values(host.pods ?? {}).find(
    (p) => p.namespace === pod.metadata.namespace && p.name === pod.metadata.name,
  );
  return record && createPodSyncContext(host, pod, record, context);
}

export interface KubeletApiDeps {
  now: Instant;
  sleeps?: readonly SleepPeriod[];
  seed: string;
  /** The API client used to read ConfigMaps and Secrets for programs that consume them. */
  client?: Client;
  /** Enqueues a sync of one of the kubelet's Pods. */
  wake?(key: string): void;
  network?: PodNetworkFactory | undefined;
  runHostProgram?: KubeletContext['runHostProgram'];
  /** The requests per second that reach an IP address. */
  load?: LoadMeter;
  /** Catches up all simulated programs that may have sent requests to one of this kubelet's containers. */
  catchUp?(): void;
  caller?: KubeletCaller | undefined;
}

/** Returns the host if the API server can connect to its kubelet. Otherwise throws the API server's error. */
function connectToKubelet(
  host: HostState | undefined,
  address: string,
  { caller, now }: KubeletApiDeps,
  operation: string,
): HostState {
  if (host?.units.kubelet?.active !== 'active')
    throw genericServerError(`${operation}: ${formatDialError(address, 'refused')}`);
  const error = caller && findConnectionError(host, caller, caller.dial, now);
  if (!caller || error === undefined) return host;
  logHandshakeError(host, caller.address, error, now);
  throw genericServerError(`${operation}: ${error}`);
}

export function createKubeletApi(found: HostState | undefined, deps: KubeletApiDeps): KubeletApi {
  const { now, sleeps = [], seed, client = unreachableClient, wake = () => {}, load, catchUp, network } = deps;
  const context = { now, sleeps, client, seed, network, runHostProgram: deps.runHostProgram };
  // Hollow nodes have no certificates.
  const caller = found?.runtime === 'hollow' ? undefined : deps.caller;
  const addressOf = (pod?: Pod): string => found?.facts.address ?? pod?.status?.hostIP ?? '';
  const connect = (path: string, pod?: Pod): HostState =>
    connectToKubelet(found, addressOf(pod), { ...deps, caller }, `Get "https://${addressOf(pod)}:10250/${path}"`);
  // Since v1.36, the API server proxies a stream instead of translating it, so the error has no URL.
  const openStream = (pod: Pod): HostState => {
    const host = connectToKubelet(found, addressOf(pod), { ...deps, caller }, 'error dialing backend');
    throwIfDenied(caller && streamAuthError(host, caller, now));

    const runtimeError = findRuntimeError(host);
    if (runtimeError) throw createApiError(500, 'InternalError', `unable to upgrade connection: ${runtimeError}`);
    return host;
  };
  return {
    containerLogs(pod, container, query) {
      // Connecting throws if it fails.
      caller?.reportLogRequest(pod.spec.nodeName ?? '', false);
      const host = connect(`containerLogs/${keyOf(pod)}/${container}`, pod);
      throwIfDenied(caller && logsAuthError(host, caller, pod.metadata.name, now));
      caller?.reportLogRequest(pod.spec.nodeName ?? '', true);
      catchUp?.();
      return containerLogs(host, context, pod, container, query);
    },
    exec(pod, container, request) {
      const host = openStream(pod);
      const response = execIn(findSyncContext(host, pod, context), container, request);
      wake(keyOf(pod));
      return response;
    },
    attach(pod, container, request) {
      const host = openStream(pod);
      const response = attachToContainer(findSyncContext(host, pod, context), container, request);
      wake(keyOf(pod));
      return response;
    },
    portForward: (pod, port, data) => forwardToPodPort(openStream(pod), pod, port, data, context),
    requestPod: (pod, port, request) => (found ? sendHttpToPod(found, pod, port, request, context) : undefined),
    own: (path, query = () => undefined) =>
      /^logs(\/|$)/.test(path)
        ? serveNodeLogs(connect(path), path.slice('logs/'.length), query)
        : serveKubeletEndpoint(connect(path), path, context, load),
    usage(scraper, namespace) {
      if (found?.units.kubelet?.active !== 'active' || found.runtime === 'hollow') return undefined;
      if (caller && findConnectionError(found, scraper, caller.dial, now)) return undefined;
      return measureNodeUsage({ host: found, context, now }, load, namespace);
    },
  };
}
