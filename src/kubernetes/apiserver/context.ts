// The context passed to every stage of request handling: the request, the user and the API server's shared state.

import type { Json } from '#lib/json.ts';
import { textBefore } from '#lib/strings.ts';
import type { Connection, WebRequest, WebResponse } from '#lib/wire/index.ts';
import type { Release } from '#releases/index.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import type { ResourceDefinition } from '../apis/resources.ts';
import type { ApiRequest, ApiResponse, WatchCursor } from '../client/index.ts';
import type { AggregatedGroupVersion } from './aggregation/index.ts';
import type { AuthorizationAttributes, AuthorizationDecision, RbacRuleSource } from './authorization/types.ts';
import type { FieldSet } from './fieldSets.ts';
import type { ApiServerFlags } from './flags.ts';
import type { LeaseIdentity } from './leases.ts';
import { queryValue, type RequestInfo } from './route.ts';
import type { Storage } from './storage.ts';
import type { AuthenticatedUser } from './users.ts';

/** A user's request that the API server rejected. */
export interface RejectedRequest {
  /** `authorization` if the user lacks permission, `admission` if the request's content was rejected. */
  by: 'authorization' | 'admission';
  message: string;
  verb: string;
  /** The resource name in kubectl's format, such as `deployments.apps`. */
  resource: string;
  namespace?: string;
  name: string;
}

export interface WriteRecord {
  /** The first and last revision that the request produced. Most requests produce only one. */
  revisions: readonly [number, number];
  at: number;
  by: string;
  /** The client program, taken from the User-Agent header. */
  with: string;
  /** The line that the user typed, if it sent the request. */
  commandLine?: string;
  method: ApiRequest['method'];
  subresource?: string;
  /** Set if the request was rejected without writing. `revisions` then holds the latest revision before the request. */
  refused?: RejectedRequest;
}

/** One manager's entry in metadata.managedFields. */
export interface ParsedManagedFields {
  manager: string;
  operation: 'Apply' | 'Update';
  apiVersion: string;
  /** Omitted for writes through the scale subresource. */
  time?: string;
  fieldsType: 'FieldsV1';
  fieldsV1: FieldSet;
  subresource?: string;
}

/**
 * The API server's client for a node's kubelet, used for logs, exec and similar requests. Throws ApiError if the
 * kubelet is unreachable.
 */
export interface KubeletClient {
  /** Returns a container's log, as `GET /containerLogs` does. */
  containerLogs(pod: KubeObject, container: string, query: (name: string) => string | undefined): string;
  /** Runs a command in a container. Returns its output and exit status, or the condition that it is waiting for. */
  exec(
    pod: KubeObject,
    container: string,
    request: {
      command: readonly string[];
      input?: string | undefined;
      terminal: boolean;
      byLines?: boolean | undefined;
      session?: Json;
      since?: Json;
    },
  ): Json;
  /** Sends input to PID 1. Returns the same result as `exec`, or reports that the process does not read its input. */
  attach(
    pod: KubeObject,
    container: string,
    request: { input?: string | undefined; terminal: boolean; session?: Json },
  ): Json;
  portForward(pod: KubeObject, port: number, data: string): string;
  /** Sends an HTTP request to a Pod's port. Returns undefined if no process is listening. */
  requestPod(pod: KubeObject, port: number, request: WebRequest): WebResponse | undefined;
  /** Returns the response of one of the kubelet's own endpoints, or undefined for a path that it does not serve. */
  own(path: string, query?: (name: string) => string | undefined): string | undefined;
  /**
   * Returns the current usage of the node and its containers, in nanocores and bytes, or undefined if the scraper
   * cannot connect to the kubelet.
   */
  usage(scraper: MetricsScraper, namespace?: string): NodeUsageSummary | undefined;
}

/** A client that scrapes kubelets, and the CA bundle that it verifies their certificates with, if any. */
export interface MetricsScraper {
  address: string;
  authority: string | undefined;
}

export interface NodeUsageSummary {
  node: CpuMemoryUsage;
  pods: readonly {
    name: string;
    namespace: string;
    uid: string;
    startedAt: number;
    containers: readonly (CpuMemoryUsage & { name: string })[];
  }[];
}

export interface CpuMemoryUsage {
  cpu: number;
  memory: number;
}

/** The API server's dependencies other than etcd, provided at startup. */
export interface ApiServerDeps {
  seed: string;
  now(): number;
  /** The flags that the running kube-apiserver was started with. */
  flags(): ApiServerFlags;
  /** The certificates and keys used to authenticate clients. */
  pki(): {
    ca: string;
    caKey: string;
    serviceAccountKey: string;
    serviceAccountPublicKey: string;
    issuer: string;
  };
  /** Whether a control plane component responds: scheduler, controller-manager, etcd-0. */
  isHealthy(component: string): boolean;
  /**
   * Returns the interval in milliseconds at which a Lease's holder renews it, or undefined while it is not being
   * renewed.
   */
  renewedEvery(lease: LeaseIdentity): number | undefined;
  /** Returns a client for a node's kubelet, reflecting its state now or at the time `at`. */
  kubelet(node: KubeObject, at?: number): KubeletClient;
  /** Opens a connection from the API server's host. */
  connect?(ip: string, port: number): Connection;
  /** Resolves a hostname from the API server's host. On failure, returns the DNS server that was queried. */
  lookUp?(name: string): { ip: string } | { error: string };
  /** Called for errors in the simulator itself, so that tests can surface them. */
  onInternalError?(error: unknown): void;
}

/** The API server's part of the saved cluster state. */
export interface ApiServerState {
  /** How many times each generateName prefix has been used. */
  generated: Record<string, number>;
  /** Recent writes and their authors, for observers. */
  writes?: WriteRecord[];
  /** The notices about fields that were written but are not simulated. */
  notices?: string[];
}

/** State and services shared by all request handlers. */
export interface ApiServerServices {
  readonly options: ApiServerDeps;
  readonly state: ApiServerState;
  readonly storage: Storage;
  readonly rules: RbacRuleSource;
  release(): Release;
  resources(): readonly ResourceDefinition[];
  /** The group versions served by aggregated API servers. */
  remoteVersions(): readonly AggregatedGroupVersion[];
  resourceAt(group: string, version: string, resource: string): ResourceDefinition | undefined;
  /** Looks up the preferred version of a resource by a name such as `deployments.apps`. */
  resourceNamed(text: string): ResourceDefinition | undefined;
  authorize(attributes: AuthorizationAttributes): AuthorizationDecision;
  /** Sends a loopback request through the full handler chain. */
  request(request: ApiRequest): ApiResponse;
}

export interface RequestContext {
  server: ApiServerServices;
  request: ApiRequest;
  info: RequestInfo;
  user: AuthenticatedUser;
  now: number;
  dryRun: boolean;
  /** Adds a Warning header to the response. */
  warn(text: string): void;
}

/** The context of a request for a served resource. */
export interface ResourceContext extends RequestContext {
  resource: ResourceDefinition;
  /** The metadata.managedFields computed by server-side apply. */
  applied?: readonly ParsedManagedFields[];
  /** Admission has already run for the subresource that was written. */
  isAdmitted?: boolean;
  /** The subresource through which the whole object is being written, recorded in managedFields. */
  writtenThrough?: string;
}

export const getQueryParam = (context: RequestContext, name: string): string | undefined =>
  queryValue(context.request, name);

/** Returns the fieldManager query parameter, which defaults to the user agent up to the first slash. */
export function getFieldManager(context: RequestContext): string {
  const given = getQueryParam(context, 'fieldManager');
  if (given) return given;
  const agent = context.request.headers?.userAgent ?? 'unknown';
  return textBefore(agent, '/');
}

/** A handler's result: a status code and a body. */
export interface ApiHandlerResult {
  code: number;
  body: Json;
  watch?: WatchCursor;
}
