// Runs the cluster's components: starts and stops them, enqueues their reconciles and contains their errors.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { ResourceDefinition } from '#kubernetes/apis/resources.ts';
import type { ApiServer } from '#kubernetes/apiserver/index.ts';
import {
  type ApiClient,
  type ApiRequest,
  type ComponentContext,
  type ComponentWatch,
  ConnectionRefusedError,
  type Credential,
  type ObjectChange,
} from '#kubernetes/client/index.ts';
import {
  CanceledError,
  type EventQueueEntry,
  LoopError,
  type RequeueAt,
  type SimProcess,
  type Simulation,
} from '#lib/sim/index.ts';
import { type HostState, nodeNameOf } from '#linux/host/index.ts';
import type { PodNetworkFactory } from '#node/kubelet/index.ts';
import {
  canComponentStart,
  createClusterComponents,
  createComponentContext,
  isControllerDisconnected,
  keysForChange,
  listWatchers,
  nodeCredential,
  type RegisteredComponent,
  shouldComponentRun,
  type Watcher,
} from './components.ts';
import { logProvisionerDenial, recordReconcileResult } from './election/deniedRequests.ts';
import { memoizeByNodeNames } from './hostLifecycle.ts';
import { listComponentInstances } from './instances.ts';
import { recordDefect } from './notices.ts';
import { isRateLimited, type RequestLimiter, requestRateOf } from './requestLimiter.ts';
import type { ClusterState } from './state.ts';
import { listServedObjects } from './storedObjects.ts';

const eventPathPattern = /\/namespaces\/[^/]+\/events(\/|$)/;

export interface ComponentManagerDeps {
  server: ApiServer;
  simulation: Simulation;
  limiter: RequestLimiter;
  networkFor: PodNetworkFactory;
  client(
    userAgent: string,
    credential: Credential,
    informer?: Credential,
    isComponent?: boolean,
    kubelet?: HostState,
  ): ApiClient;
  /** Whether internal errors are thrown. Otherwise the reconcile is retried. */
  strict: boolean;
  /** Collects the internal errors that were recovered from. */
  internalErrors: string[];
}

export class ComponentManager {
  /** Set during a reconcile of a rate-limited component. */
  private chargeWrite: (() => void) | undefined;

  constructor(
    private readonly state: ClusterState,
    private readonly deps: ComponentManagerDeps,
  ) {}

  /** All components. They are created lazily, because an idle cluster does not need them. */
  private readonly components = memoizeByNodeNames(
    () => this.state.hosts,
    () =>
      createClusterComponents(
        this.state,
        (agent, identity, informer, kubelet) => this.deps.client(agent, identity, informer, true, kubelet),
        this.deps.networkFor,
        {
          enqueue: (...args) => this.deps.simulation.enqueue(...args),
          server: this.deps.server,
        },
      ),
  );

  private readonly instances: NonNullable<ComponentContext['instances']> = (component, pod) =>
    listComponentInstances(component, {
      pod,
      hosts: this.state.hosts,
      now: this.state.sim.now,
      podOn: (node, namespace, name) =>
        this.deps.client('kubelet', nodeCredential(node, this.state.hosts)).find('pods', name, namespace),
      clientOf: (userAgent, credential) => this.deps.client(userAgent, credential),
    });

  private readonly contexts = new WeakMap<RegisteredComponent, ComponentContext>();
  /** The watches of the running components by resource, valid for one value of `state.running`. */
  private watchers: { running: readonly string[]; parts: object; byResource: Map<ResourceDefinition, Watcher[]> } = {
    running: [],
    parts: {},
    byResource: new Map(),
  };

  /** Every change is offered to dozens of components, so each keeps one context. */
  private readonly contextIn = (part: RegisteredComponent): ComponentContext => {
    const context = this.contexts.getOrInsertComputed(part, () =>
      createComponentContext(part, this.state.hosts, this.instances),
    );
    context.now = this.state.sim.now;
    context.retriedAt = this.state.sim.retriedAt;
    return context;
  };

  private watchersOf(resource: ResourceDefinition): readonly Watcher[] {
    const { running } = this.state;
    const parts = this.components();
    if (this.watchers.running !== running || this.watchers.parts !== parts)
      this.watchers = { running, parts, byResource: new Map() };
    return this.watchers.byResource.getOrInsertComputed(resource, () => listWatchers(parts, running, resource));
  }

  /** Whether a reconcile of this component can change a host. Control plane components only use the API. */
  mayChangeHosts(name: string): boolean {
    const program = this.components().get(name)?.program;
    return program !== 'kube-controller-manager' && program !== 'kube-scheduler';
  }

  /** Returns the simulation process of a component, or undefined if it should not run. */
  process(name: string): SimProcess | undefined {
    const part = this.components().get(name);
    if (!part || !shouldComponentRun(part, this.state.hosts)) return undefined;
    return {
      name,
      retry: part.component.retry,
      throttledUntil: () => this.deps.limiter.throttle(name),
      reconcile: (key, mayThrottle) => this.reconcile(part, key, mayThrottle),
    };
  }

  private reconcile(part: RegisteredComponent, key: string, mayThrottle: boolean): RequeueAt {
    const { component, program } = part;
    // The controller relists when its program reconnects.
    if (this.state.apiClients?.retryAt !== undefined && isControllerDisconnected(part, this.state.hosts))
      return undefined;

    const context = this.contextIn(part);
    if (program === 'local-path-provisioner')
      return logProvisionerDenial(this.state.hosts, key, context.now, () => component.reconcile(key, context));
    if (!isRateLimited(program)) return component.reconcile(key, context);

    const { limiter, simulation } = this.deps;
    context.shouldYield = () => {
      if (!mayThrottle || !limiter.isExhausted(component.name)) return false;
      simulation.enqueue(component.name, key);
      return true;
    };

    this.chargeWrite = () =>
      limiter.charge(component.name, () => requestRateOf(program, component.name, context.flags));
    const leader = { program, hosts: this.state.hosts, server: this.deps.server };
    try {
      const requeueAt = component.reconcile(key, context);
      recordReconcileResult(leader, component.name, key);
      return requeueAt;
    } catch (error) {
      recordReconcileResult(leader, component.name, key, error);
      throw error;
    } finally {
      this.chargeWrite = undefined;
    }
  }

  /** Ends the backoff of every controller, so that its pending retries are due now. */
  expediteRetries(): void {
    const { sim } = this.state;
    sim.retriedAt = sim.now;
    this.deps.simulation.agenda.expedite(
      (event) =>
        event.failures !== undefined || this.components().get(event.process)?.component.computesBackoff === true,
      sim.now,
    );
  }

  /** Call for each request that a component sends. */
  countRequest({ method, path }: ApiRequest): void {
    if (method !== 'GET' && !eventPathPattern.test(path)) this.chargeWrite?.();
  }

  /** Enqueues reconciles for the running components that watch the changed resource. */
  notifyWatchers(resource: ResourceDefinition, change: ObjectChange): void {
    for (const { part, watch } of this.watchersOf(resource)) this.enqueue(part, watch, change);
  }

  /** Returns the components for which this change enqueues at least one key. */
  readonly componentsWatching = (resource: ResourceDefinition, change: ObjectChange): RegisteredComponent[] =>
    this.watchersOf(resource).flatMap(({ part, watch }) =>
      [...keysForChange(watch, change, this.contextIn(part))].length > 0 ? [part] : [],
    );

  private enqueue(part: RegisteredComponent, watch: ComponentWatch, change: ObjectChange): void {
    const { name } = part.component;
    try {
      for (const key of keysForChange(watch, change, this.contextIn(part))) this.deps.simulation.enqueue(name, key);
    } catch (error) {
      this.failed({ process: name, key: 'dispatch' }, error);
    }
  }

  /** Starts the components whose programs now run, and stops those whose programs do not. */
  startAndStop(): void {
    const { running, hosts } = this.state;
    for (const [name, part] of this.components()) {
      const isRunning = shouldComponentRun(part, hosts);
      if (isRunning === running.includes(name)) continue;
      if (!isRunning) this.stop(name, part);
      else if (canComponentStart(part, hosts)) this.start(name, part);
    }
  }

  /** Starts a component and enqueues every object it watches. */
  private start(name: string, part: RegisteredComponent): void {
    this.state.running = [...this.state.running, name];
    this.relist(name, part);
  }

  private relist(name: string, part: RegisteredComponent): void {
    for (const key of this.contain(name, () => [...(part.component.start?.(this.contextIn(part)) ?? [])]) ?? [])
      this.deps.simulation.enqueue(name, key);
    for (const [resource, watches] of part.watches) {
      for (const object of this.contain(name, () => listServedObjects(this.deps.server, resource)) ?? [])
        for (const watch of watches) this.enqueue(part, watch, { type: 'ADDED', object });
    }
  }

  private stop(name: string, part: RegisteredComponent): void {
    this.state.running = this.state.running.filter((other) => other !== name);
    this.deps.simulation.agenda.drop(name);
    this.contain(name, () => part.component.stop?.(this.contextIn(part)));
  }

  /** Called when a component loses its connection to the API server: persists its Lease renewals up to now. */
  handleDisconnect(name: string): void {
    const part = this.state.running.includes(name) ? this.components().get(name) : undefined;
    if (!part) return;
    const host = typeof part.program === 'string' ? undefined : part.program.kubelet;
    const credential = host?.apiError ? nodeCredential(nodeNameOf(host), this.state.hosts) : part.component.credential;
    this.contain(name, () =>
      part.component.stop?.({ ...this.contextIn(part), client: this.deps.client('kubelet', credential) }),
    );
  }

  /** Called when a component regains its connection to the API server: it catches up on the changes that it missed. */
  handleReconnect(name: string): void {
    const part = this.state.running.includes(name) ? this.components().get(name) : undefined;
    if (part) this.relist(name, part);
  }

  /** Reconnects the component with this name, or all components of the program with this name. */
  handleProgramReconnect(name: string): void {
    for (const [each, { program }] of this.components())
      if (each === name || program === name) this.handleReconnect(each);
  }

  /**
   * Runs work of a component outside a reconcile. Its errors, such as a write to a full etcd, never reach the user's
   * command.
   */
  contain<Result>(component: string, action: () => Result): Result | undefined {
    try {
      return action();
    } catch (error) {
      this.failed({ process: component, key: 'dispatch' }, error);
      return undefined;
    }
  }

  /** Handles an error thrown by a component. API errors and refused connections are expected. */
  failed(entry: Pick<EventQueueEntry, 'process' | 'key'>, error: unknown): void {
    if (error instanceof ApiError || error instanceof ConnectionRefusedError) return;
    if (error instanceof LoopError) this.deps.internalErrors.push(error.message);
    else if (!(error instanceof CanceledError)) recordDefect(this.state, entry.process, error);
    if (this.deps.strict) throw new Error(`${entry.process} failed at ${entry.key}`, { cause: error });
  }
}
