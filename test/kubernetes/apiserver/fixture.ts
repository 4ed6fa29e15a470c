// Shared fixture of the API server tests: a new cluster and helpers for sending requests to it.

import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { ApiRequest, ApiResponse, Credential, Transport } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import { justStartedClusterState } from '../../initialClusters.ts';

const admin: Credential = { kind: 'component', user: 'admin', groups: ['system:masters'] };

type FixtureRequestOptions = Partial<Pick<ApiRequest, 'query' | 'headers' | 'credential'>>;

export class ApiServerFixture {
  readonly state: ClusterState;
  readonly cluster: Cluster;

  /** `flags` are extra flags for the API server, which runs as a process on the plain profile's control plane node. */
  constructor(from: ClusterState = justStartedClusterState(), flags: readonly string[] = []) {
    this.state = structuredClone(from);
    for (const { processes } of this.state.hosts)
      if (flags.length > 0 && processes['kube-apiserver']) processes['kube-apiserver'] = ['kube-apiserver', ...flags];
    this.cluster = new Cluster(this.state);
    if (flags.length > 0) this.cluster.advance(this.cluster.now + 5000);
  }

  get transport(): Transport {
    return this.cluster.transport as Transport;
  }

  ask(method: ApiRequest['method'], url: string, body?: Json, options: FixtureRequestOptions = {}): ApiResponse {
    const [path = '', search] = url.split('?');
    const query = Object.fromEntries(new URLSearchParams(search ?? ''));
    const headers = { userAgent: 'test/v1', ...options.headers };
    return this.transport.request({
      method,
      path,
      body,
      credential: admin,
      ...options,
      query: { ...query, ...options.query },
      headers,
    });
  }

  get = (url: string, options?: FixtureRequestOptions): Json => this.ask('GET', url, undefined, options).body;
  post = (url: string, body: Json, options?: FixtureRequestOptions): Json => this.ask('POST', url, body, options).body;
  put = (url: string, body: Json, options?: FixtureRequestOptions): Json => this.ask('PUT', url, body, options).body;
  static withFlags = (...flags: string[]): ApiServerFixture => new ApiServerFixture(justStartedClusterState(), flags);

  merge = (url: string, body: Json, options: FixtureRequestOptions = {}): Json =>
    this.ask('PATCH', url, body, {
      ...options,
      headers: { contentType: 'application/merge-patch+json', ...options.headers },
    }).body;
  apply = (url: string, body: Json, options: FixtureRequestOptions = {}): Json =>
    this.ask('PATCH', url, body, { ...options, headers: { contentType: 'application/apply-patch+yaml' } }).body;

  /** Sends a request and returns its status code, followed by the message on failure: `422 the message` or `200`. */
  said(method: ApiRequest['method'], url: string, body?: Json, options?: FixtureRequestOptions): string {
    const response = this.ask(method, url, body, options);
    return response.body.status === 'Failure' ? `${response.code} ${response.body.message}` : String(response.code);
  }
}

export const configMap = (name: string, rest: Json = {}): Json => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...rest.metadata },
  ...(rest.data ? { data: rest.data } : {}),
});
