// Finds the listeners on a cluster's hosts and Pods, and computes the request load on them.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import type { ApiServer } from '#kubernetes/apiserver/index.ts';
import type { Client } from '#kubernetes/client/index.ts';
import type { Etcd } from '#kubernetes/etcd/index.ts';
import type { ClusterNetwork } from '#kubernetes/network/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { PortListener } from '#lib/wire/index.ts';
import {
  type ContainerRun,
  findHostOfNode,
  getHaproxyBackends,
  type HostPod,
  type HostState,
  hasLoadedPod,
  nodeNameOf,
} from '#linux/host/index.ts';
import {
  catchUpHostPods,
  findHostListener,
  findPodListener,
  listOutgoingTraffic,
  type PodNetworkFactory,
} from '#node/kubelet/index.ts';
import { servingCertAndKey } from './certificates.ts';
import { etcdListenerAt } from './etcd/listener.ts';
import { flushDatabaseFile } from './etcd/members.ts';
import type { EnqueueReconcile } from './hostLifecycle.ts';
import { handleApiHttpRequest } from './http.ts';
import type { ClusterState } from './state.ts';
import { transportWithoutEtcd } from './withoutEtcd.ts';

/**
 * Whether a Pod has a container that makes network calls and has not been simulated to its end. Other activity may
 * change the responses it gets.
 */
const asksNetwork = (pod: HostPod): boolean => hasRun(pod, isUnfinishedClient);

const isUnfinishedClient = (run: ContainerRun): boolean =>
  Boolean(run.asksNetwork) && !(run.exit && run.past?.until === run.exit.at);
const isClientScript = (run: ContainerRun): boolean => Boolean(run.isClientScript);

const hasClientScript = (pod: HostPod): boolean => hasRun(pod, isClientScript) && asksNetwork(pod);

/** Allocates nothing, because it is called for every Pod at every instant. */
function hasRun({ containers }: HostPod, matches: (run: ContainerRun) => boolean): boolean {
  for (const name in containers) {
    const run = containers[name]?.run;
    if (run && matches(run)) return true;
  }
  return false;
}

export interface ListenerDeps {
  server(): ApiServer;
  /** The API server's port. */
  port(): number;
  network(): ClusterNetwork;
  networkFor: PodNetworkFactory;
  /** The live etcd database that members serve. */
  etcd(): Etcd;
  enqueue: EnqueueReconcile;
  /** Returns a node's kubelet client, which works even while no API server is serving. */
  client(node: string): Client;
}

/** Matches the etcd keys of resources that affect network routing. */
const routingKeyPattern = /^\/registry\/(services|endpointslices|networkpolicies)\//;

/** The control plane's static Pods write nothing lazily, and their directories are read often. */
const mountsForWriting = ({ containers, manifest, namespace }: HostPod, path: string): boolean =>
  !(manifest && namespace === 'kube-system') &&
  Object.values(containers).some(({ run }) =>
    run?.config?.mounts.some(({ hostPath, readonly }) => !readonly && `${path}/`.startsWith(`${hostPath}/`)),
  );

export class ClusterListeners {
  /** The time up to which network clients were last simulated. */
  private clientsSimulatedAt: Instant | undefined;
  /** The same for the scripts among them. */
  private scriptsSimulatedAt: Instant | undefined;
  private isPassing = false;
  /** When each host's logs were last flushed. */
  private readonly flushedAt: Record<string, Instant> = {};

  constructor(
    private readonly state: ClusterState,
    private readonly deps: ListenerDeps,
  ) {}

  inPod(pod: KubeObject, port: number, at: Instant): PortListener | undefined {
    const host = findHostOfNode(this.state.hosts, pod.spec.nodeName);
    return host && findPodListener(host, pod as Pod, port, at, this.contextOf(host));
  }

  onNode(node: string, port: number, at: Instant, isLoopback = false): PortListener | undefined {
    const host = findHostOfNode(this.state.hosts, node);
    const backends = host && getHaproxyBackends(host, port);
    if (backends) return this.passedOn(host, backends, at);

    const found = host && findHostListener(host, port, at, this.contextOf(host), isLoopback);
    if (!host || !found) return undefined;
    if (port !== this.deps.port())
      return (
        etcdListenerAt(host, port, { state: this.state, etcd: this.deps.etcd(), enqueue: this.deps.enqueue }) ?? found
      );

    if (host.lostEtcd?.isNew) return {};
    return {
      respond: (request) =>
        handleApiHttpRequest(transportWithoutEtcd(host, this.deps.server()) ?? this.deps.server(), request),
      converse: ({ method }) =>
        method === 'tls'
          ? { status: 200, body: servingCertAndKey({ ...this.state, hosts: [host, ...this.state.hosts] }).cert }
          : { status: 0, body: '' },
    };
  }

  /** Forwards the connection to the first backend that accepts it. If none does, the connection is closed. */
  private passedOn(balancer: HostState, backends: readonly string[], at: Instant): PortListener {
    // Prevents an infinite loop if a load balancer forwards to itself.
    if (this.isPassing) return {};
    this.isPassing = true;
    try {
      const from = this.deps.network().from(undefined, balancer.facts.address, undefined);
      for (const [i] of backends.entries()) {
        const [ip = '', port] = (backends[(i + Math.floor(at / 1000)) % backends.length] as string).split(':');
        const connection = from.connect(ip, Number(port), at);
        if (connection.outcome === 'open') return connection.listener;
      }
      return {};
    } finally {
      this.isPassing = false;
    }
  }

  /**
   * Runs containers that make network calls up to now. Call it before routing changes and before a server's log is
   * read.
   */
  catchUp(): void {
    const { now } = this.state.sim;
    if (this.clientsSimulatedAt === now) return;
    this.clientsSimulatedAt = now;
    this.catchUpPods(asksNetwork);
  }

  /** `filter` may select only Pods that make network calls. */
  private catchUpPods(filter: (pod: HostPod) => boolean, isUnobserved = false): void {
    for (const host of this.state.hosts)
      if (hasLoadedPod(host, filter)) catchUpHostPods(host, { ...this.contextOf(host), isUnobserved }, filter);
  }

  /** Call before reading a path: flushes lazily written container logs, volumes and etcd's database file. */
  flushPath(hostName: string, path: string): void {
    if (path.endsWith('/member/snap/db')) flushDatabaseFile(this.state, hostName, path, this.deps.enqueue);
    const host = this.state.hosts.find(({ name }) => name === hostName);
    if (!host) return;

    const pods = Object.values(host.pods);
    const logDirectories = ['/var/log', ...pods.flatMap(({ made }) => made?.logs || [])];
    if (!logDirectories.some((directory) => path.startsWith(directory))) {
      const writers = pods.filter((pod) => mountsForWriting(pod, path));
      if (writers.length > 0) catchUpHostPods(host, this.contextOf(host), (pod) => writers.includes(pod));
      return;
    }

    const { now } = this.state.sim;
    if (this.flushedAt[hostName] === now) return;
    this.flushedAt[hostName] = now;
    this.catchUp();
    catchUpHostPods(host, this.contextOf(host));
  }

  /** Call before a write to etcd. */
  beforeWrite(key: string): void {
    const { now } = this.state.sim;
    if (routingKeyPattern.test(key)) this.catchUp();
    // A Pod may gain or lose its address. Pods are written too often to catch up every proxy server as well.
    else if (key.startsWith('/registry/pods/') && this.scriptsSimulatedAt !== now) {
      this.scriptsSimulatedAt = now;
      this.catchUpPods(hasClientScript, true);
    }
  }

  /** Returns the requests per second that reach each IP address. A Service's load is split evenly among its endpoints. */
  measureLoad(): Map<string, number> {
    const { now } = this.state.sim;
    const load = new Map<string, number>();
    for (const host of this.state.hosts) {
      for (const { namespace, host: name, port, perSecond } of listOutgoingTraffic(host, this.contextOf(host))) {
        const backends = this.deps.network().resolveBackends(name, port, namespace, now);
        for (const ip of new Set(backends)) load.set(ip, (load.get(ip) ?? 0) + perSecond / backends.length);
      }
    }
    return load;
  }

  /** Builds the kubelet context needed to inspect the containers on a host. */
  private contextOf(host: HostState): Parameters<typeof findHostListener>[3] {
    const { sim, seed } = this.state;
    return {
      now: sim.now,
      sleeps: sim.sleeps ?? [],
      seed,
      client: this.deps.client(nodeNameOf(host)),
      network: this.deps.networkFor,
    };
  }
}
