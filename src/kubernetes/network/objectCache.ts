// A cache of the API objects that the network depends on, read once per cluster state and queried as of a given time.

import { type Json, parseTime } from '#lib/json.ts';
import type { StoredObject } from '../apimachinery/object.ts';
import { ignoreApiError } from '../apimachinery/status.ts';
import { isPodTerminal } from '../apis/core/pod/phase.ts';
import type { Client } from '../client/index.ts';

/** Reads cluster objects even while the API server is down, because network rules outlive it. */
export interface NetworkObjectSource {
  client: Client;
  /** Changes on every write. */
  version(): number;
}

const resources = {
  services: 'services',
  slices: 'endpointslices.discovery.k8s.io',
  pods: 'pods',
  policies: 'networkpolicies.networking.k8s.io',
  namespaces: 'namespaces',
  nodes: 'nodes',
} as const;

export class NetworkObjectCache {
  private version = -1;
  private lists = new Map<string, StoredObject[]>();
  private ips = new Map<string, StoredObject>();
  private cache = new Map<string, unknown>();

  constructor(readonly source: NetworkObjectSource) {}

  private refresh(): void {
    const version = this.source.version();
    if (version === this.version) return;
    this.version = version;
    this.lists = new Map();
    this.ips = new Map();
    this.cache = new Map();
  }

  /** Memoizes a value derived only from the objects, until they change. */
  once<Value>(name: string, make: () => Value): Value {
    this.refresh();
    return this.cache.getOrInsertComputed(name, make) as Value;
  }

  private all(resource: string): StoredObject[] {
    this.refresh();
    return this.lists.getOrInsertComputed(resource, () => this.listReadable(resource));
  }

  /** Objects that the API server cannot decrypt have no effect on the network. */
  private listReadable(resource: string): StoredObject[] {
    return ignoreApiError('InternalError', () => this.source.client.list(resource)) ?? [];
  }

  services(): StoredObject[] {
    return this.all(resources.services);
  }

  policies(): StoredObject[] {
    return this.all(resources.policies);
  }

  nodes(): StoredObject[] {
    return this.all(resources.nodes);
  }

  pods(): StoredObject[] {
    return this.all(resources.pods);
  }

  hasNamespace(name: string): boolean {
    return this.all(resources.namespaces).some(({ metadata }) => metadata.name === name);
  }

  labelsOfNamespace(name: string): Record<string, string> {
    return this.all(resources.namespaces).find(({ metadata }) => metadata.name === name)?.metadata.labels ?? {};
  }

  service(namespace: string, name: string, at: number): StoredObject | undefined {
    return this.services().find(
      ({ metadata }) =>
        metadata.namespace === namespace && metadata.name === name && parseTime(metadata.creationTimestamp) <= at,
    );
  }

  /** Finds the Pod that owns an IP. Excludes hostNetwork Pods, which use the node's IP. */
  podAt(ip: string): StoredObject | undefined {
    const pods = this.pods();
    if (this.ips.size === 0)
      for (const pod of pods)
        if (pod.status?.podIP && !pod.spec.hostNetwork && !isPodTerminal(pod)) this.ips.set(pod.status.podIP, pod);
    return this.ips.get(ip);
  }

  slicesOf({ metadata }: StoredObject): StoredObject[] {
    return this.all(resources.slices).filter(
      (slice) =>
        slice.metadata.namespace === metadata.namespace &&
        slice.metadata.labels?.['kubernetes.io/service-name'] === metadata.name,
    );
  }

  /** Returns the endpoints of an EndpointSlice that were receiving traffic at time `at`. */
  endpointsIn({ endpoints }: StoredObject, { metadata, spec }: StoredObject, at: number): Json[] {
    return ((endpoints ?? []) as Json[]).filter(
      (each) => spec.publishNotReadyAddresses || this.wasReady(each, metadata.namespace as string, at),
    );
  }

  private wasReady(endpoint: Json, namespace: string, at: number): boolean {
    if (endpoint.conditions?.ready === false) return false;
    if (endpoint.targetRef?.kind !== 'Pod') return true;
    const pod = this.pods().find(
      ({ metadata }) => metadata.name === endpoint.targetRef.name && metadata.namespace === namespace,
    );
    const ready = pod?.status?.conditions?.find((c: Json) => c.type === 'Ready');
    return ready?.status !== 'True' || parseTime(ready.lastTransitionTime) <= at;
  }
}
