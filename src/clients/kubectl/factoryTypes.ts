// The interface through which kubectl's verbs reach the kubeconfig and the API server. Implemented in factory.ts.

import type { ApiRequest, ApiResponse, Client, RequestHeaders, Transport } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import type { RestMapper } from './discovery/mapping.ts';
import type { ApiServerAccess, EffectiveConfig } from './kubeconfig/effective.ts';

export interface KubectlRequestOptions {
  query?: Record<string, string | readonly string[]>;
  body?: Json;
  headers?: RequestHeaders;
}

export interface KubectlFactory {
  /**
   * Returns the effective namespace and whether it was set with --namespace (upstream:
   * ToRawKubeConfigLoader().Namespace()).
   */
  namespace(): { namespace: string; explicit: boolean };
  /** Returns the effective kubeconfig. Throws if it cannot be read. */
  kubeconfig(): EffectiveConfig;
  /** Returns the server URL and the credentials. */
  access(): ApiServerAccess;
  /**
   * Sends a request with the user's credentials, prints any warnings and returns the body. Throws ApiError, or
   * CommandError if the connection fails.
   */
  request(method: ApiRequest['method'], path: string, options?: KubectlRequestOptions): Json;
  /** Like `request`, but returns the full response. */
  accepted(method: ApiRequest['method'], path: string, options?: KubectlRequestOptions): ApiResponse;
  /** Like `accepted`, but returns error responses instead of throwing. */
  response(method: ApiRequest['method'], path: string, options?: KubectlRequestOptions): ApiResponse;
  /** Throws Unreachable, naming the request, if the server cannot be reached. */
  reachable(path: string, query: KubectlRequestOptions['query']): void;
  /**
   * Returns the connection to the server. Watches use it with `prepare`, which builds an authenticated request for a
   * WatchCursor.
   */
  transport(): Transport;
  prepare(method: ApiRequest['method'], path: string, options?: KubectlRequestOptions): ApiRequest;
  mapper(): RestMapper;
  /** Discards cached discovery data, so that the next lookup queries the server once and does not retry. */
  forgetDiscovery(): void;
  /** Returns the same connection as a Client, the interface that describers and others use. */
  client(): Client;
  /**
   * The milliseconds spent waiting for requests that timed out. A command that exits with such an error must let this
   * much simulated time pass.
   */
  readonly waited: number;
  /** The log lines of that time, which the caller prints when each is due. */
  readonly delayedLog: { at: number; text: string }[];
  /** How many warnings the server sent. */
  warningCount(): number;
}
