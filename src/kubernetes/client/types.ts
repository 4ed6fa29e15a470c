// The types shared by all API clients: requests and responses as plain values, and the Client interface for common
// operations.
import type { Json } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import type { AdmissionReason } from '../apimachinery/admissionReason.ts';
import type { KubeList, KubeObject } from '../apimachinery/object.ts';
import type { CreateBody, ObjectFor, ObjectOf, PatchBody, ResourceName } from '../apis/types.ts';

/** The credential that a client presents. The API server authenticates it. */
export type Credential =
  | { kind: 'certificate' /** PEM-encoded. */; certificate: string }
  | { kind: 'token'; token: string }
  /** A simulated component, which is trusted without presenting a certificate. */
  | { kind: 'component'; user: string; groups: readonly string[] }
  | { kind: 'none' };

/** Request metadata that HTTP carries in headers. */
export interface RequestHeaders {
  /** `table` requests lists and objects as Tables (`as=Table`). `aggregated` requests aggregated discovery. */
  accept?: 'json' | 'table' | 'partial' | 'aggregated';
  contentType?:
    | 'application/json'
    | 'application/json-patch+json'
    | 'application/merge-patch+json'
    | 'application/strategic-merge-patch+json'
    | 'application/apply-patch+yaml';
  impersonate?: { user: string; groups: readonly string[]; uid?: string; extra?: Record<string, readonly string[]> };
  /** The client program. It is the manager in managedFields if the query has no fieldManager. */
  userAgent?: string;
}

export interface ApiRequest {
  method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** The path without the query string, such as `/api/v1/namespaces/default/pods/web`. */
  path: string;
  query?: Record<string, string | readonly string[]>;
  headers?: RequestHeaders;
  /** The decoded JSON body. */
  body?: Json;
  credential: Credential;
  /** The line that the user typed, if it sent this request. Only observers read it. */
  commandLine?: string;
}

export interface ApiResponse {
  /** The HTTP status code. The body of every error response is a Status. */
  code: number;
  body: Json;
  /** The messages from Warning headers. */
  warnings: readonly string[];
  /** Set for a watch request. There is no body; call `poll` to get the events. */
  watch?: WatchCursor;
  admissionReason?: AdmissionReason;
}

export interface ClientWatchEvent {
  type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  object: Json;
}

/** The position of a watch: its request and the last resourceVersion it has seen. */
export interface WatchCursor {
  request: ApiRequest;
  resourceVersion: string;
  /** The times of the watch's start and of its last bookmark. Unset before the first poll. */
  began?: number;
  bookmarked?: number;
}

/** The equivalent of an informer cache: the objects of one resource, readable without a request. */
export interface CachedResource {
  find(name: string, namespace: string | undefined): KubeObject | undefined;
  list(options: ListOptions): KubeObject[];
}

/** A connection to an API server. It is synchronous because requests take no simulated time. */
export interface Transport {
  /** Returns the server's PEM certificate. Not set for clients inside the same cluster. */
  certificate?(serverName?: string): string;
  request(request: ApiRequest): ApiResponse;
  /** Only for clients inside the simulation. Returns the release of the API server. */
  release?(): Release;
  /** Only for clients inside the simulation. Returns undefined if this read needs a request. */
  openCache?(credential: Credential, verb: 'get' | 'list', resource: string): CachedResource | undefined;
  /**
   * Returns the events since the cursor and the new cursor. A compacted revision yields a single ERROR event with code
   * 410.
   */
  poll(cursor: WatchCursor): {
    events: ClientWatchEvent[];
    cursor: WatchCursor /** Whether timeoutSeconds has elapsed. */;
    ended?: boolean;
  };
}

export type PropagationPolicy = 'Background' | 'Foreground' | 'Orphan';

export interface ListOptions {
  namespace?: string | undefined;
  labelSelector?: string;
  fieldSelector?: string;
}

export interface ClientDeleteOptions {
  propagationPolicy?: PropagationPolicy;
  gracePeriodSeconds?: number;
  preconditions?: { uid?: string; resourceVersion?: string };
}

export interface PatchOptions {
  type?: 'json' | 'merge' | 'strategic';
  subresource?: string;
}

/**
 * The API client used by components. Resource names use kubectl's format, such as `pods` or `deployments.apps`. Every
 * method throws ApiError on failure, except that `find` returns undefined for a missing object. Returned objects are
 * frozen: modify a copy (`deepCopy`) or use `update`.
 */
export interface Client {
  /** Returns the release of the API server, if it is known without a request. It replaces a discovery cache. */
  serverRelease?(): Release | undefined;
  get<R extends string>(resource: ResourceName<R>, name: string, namespace?: string): ObjectOf<R>;
  find<R extends string>(resource: ResourceName<R>, name: string, namespace?: string): ObjectOf<R> | undefined;
  list<R extends string>(resource: ResourceName<R>, options?: ListOptions): ObjectOf<R>[];
  listWithMeta<R extends string>(resource: ResourceName<R>, options?: ListOptions): KubeList<ObjectOf<R>>;
  create<R extends string>(
    resource: ResourceName<R>,
    object: NoInfer<CreateBody<R>>,
    subresource?: string,
  ): ObjectOf<R>;
  replace<R extends string>(resource: ResourceName<R>, object: Json, subresource?: string): ObjectOf<R>;
  /** Applies `change` to a copy of the object and writes it if it differs. Returns the resulting object. */
  update<R extends string, T extends ObjectFor<R>>(
    resource: ResourceName<R>,
    object: T,
    change: (draft: T) => void,
    subresource?: string,
  ): T;
  /** Like `update`, for the status subresource. */
  updateStatus<R extends string, T extends ObjectFor<R>>(
    resource: ResourceName<R>,
    object: T,
    change: (draft: T) => void,
  ): T;
  patch<R extends string>(
    resource: ResourceName<R>,
    name: string,
    namespace: string | undefined,
    patch: NoInfer<PatchBody<R>>,
    options?: PatchOptions,
  ): ObjectOf<R>;
  delete<R extends string>(
    resource: ResourceName<R>,
    name: string,
    namespace?: string,
    options?: ClientDeleteOptions,
  ): void;
}
