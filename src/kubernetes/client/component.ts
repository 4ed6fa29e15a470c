// The interface of a cluster component: its name, credential, watches and reconcile function.

import type { Instant, RequeueAt, RetryBackoff, SleepPeriod } from '#lib/sim/index.ts';
import { baselineRelease, type Release } from '#releases/index.ts';
import type { KubeObject, ObjectMeta } from '../apimachinery/object.ts';
import type { ObjectOf, ResourceName } from '../apis/types.ts';
import type { CommandLine, ComponentCommandLine } from './commandLine.ts';
import type { EventRecorder } from './events.ts';
import type { Client, Credential } from './types.ts';

/** A change to an object. `object` is the new state (the last state if deleted), and `old` is the previous state. */
export interface ObjectChange<T extends KubeObject = KubeObject> {
  type: 'ADDED' | 'MODIFIED' | 'DELETED';
  object: T;
  old?: T | undefined;
}

/** A resource that a component watches, and the keys that a change to it enqueues. */
export interface ComponentWatch {
  /** The resource name in kubectl's format, such as `pods` or `replicasets.apps`. */
  resource: string;
  /** Returns the keys to reconcile for this change. Defaults to the object's key (`keyOf`). */
  keys?(change: ObjectChange, context: ComponentContext): Iterable<string>;
}

/** Declares a watch with a checked resource name. `keys` receives objects of that resource's type. */
export function watchResource<R extends string>(
  resource: ResourceName<R>,
  keys?: (change: ObjectChange<ObjectOf<R>>, context: ComponentContext) => Iterable<string>,
): ComponentWatch {
  return keys ? { resource, keys } : { resource };
}

/**
 * A component running in a container. It calls the API as its Pod's ServiceAccount, and its in-memory state is lost
 * when it exits.
 */
export interface ComponentInstance {
  /** The instance cannot use the API server. Its component relists when it reconnects. */
  isDisconnected: boolean;
  readonly pod: KubeObject;
  /** The flags it was started with. */
  readonly flags: CommandLine;
  /** Returns a file that it loaded at startup. */
  file(path: string): string | undefined;
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly since: Instant;
  readonly client: Client;
  /** In-memory state, which must be JSON-serializable. */
  memory: unknown;
  /** Writes a line to the container log. */
  log(text: string): void;
  /** Records the API error that has ended its latest sync, or that there was none. */
  recordRefusal(message: string | undefined): void;
}

/** How the scheduler has chosen a node. */
export interface NodeRanking {
  chosen: string;
  /** The weighted sum for each node that has passed the filters. Empty if only one has. */
  scores: ReadonlyMap<string, number>;
  rejections: ReadonlyMap<string, { reasons: readonly string[] }>;
}

/** The context passed to every call of a component. */
export interface ComponentContext {
  now: Instant;
  /**
   * Periods in which the cluster was suspended. They do not count toward deadlines, so compute deadlines with `afterAwakeTime`.
   */
  sleeps?: readonly SleepPeriod[];
  /** A backoff that the component computes itself is over if it began before this time. See `isBackoffCanceled`. */
  retriedAt?: Instant | undefined;
  /** When the program that runs the component started. */
  startedAt?: Instant | undefined;
  client: Client;
  /** Returns a client with a different credential, such as a kubelet's bootstrap credential before it is registered. */
  as?(credential: Credential): Client;
  /** The flags of the program that runs the component. Read them with `commandLineOf`. */
  flags?: ComponentCommandLine | undefined;
  /** The release of that program. Read it with `featuresOf`. */
  release?: Release | undefined;
  /** The host on which that program runs. */
  hostname?: string | undefined;
  /** Returns the in-container instances of the named component, oldest first, optionally limited to one Pod. */
  instances?(component: string, pod?: ObjectMeta): readonly ComponentInstance[];
  /**
   * Call before each of many writes, and stop if it returns true: the component has reached its request rate, and the
   * key will be reconciled again.
   */
  shouldYield?(): boolean;
  /** Whether the user is working without a task or a tutorial. */
  isSandbox?(): boolean;
  /** See `ClusterState.setupImages`. */
  setupImages?(): readonly string[] | undefined;
  /** Whether an image that is not simulated gets a placeholder. */
  hasPlaceholders?(): boolean;
  /** Reports a decision of the scheduler to observers. */
  reportRanking?(ranking: NodeRanking): void;
  /** The cluster's seed, for deterministic random values. */
  seed: string;
  /** Tracks recorded Events so that repeats increment a count. Without it, every call creates a new Event. */
  recorder?: EventRecorder;
}

export const featuresOf = ({ release = baselineRelease }: ComponentContext): Release['features'] => release.features;

/** Timestamps have whole seconds, so a failure in the second of the cancellation keeps its backoff. */
export const isBackoffCanceled = (failedAt: Instant, canceledAt: Instant = 0): boolean => failedAt + 1000 <= canceledAt;

/**
 * A controller, the scheduler or a kubelet. Components interact only through the API and keep no state between calls.
 * On start, a component reconciles every object it watches.
 */
export interface Component {
  /** The name used in Events and logs, such as `deployment-controller` or `default-scheduler`. */
  readonly name: string;
  /** The component's identity for the API server. */
  readonly credential: Credential;
  readonly watches: readonly ComponentWatch[];
  /** If set, the component runs only in the releases that have this feature. */
  readonly feature?: keyof Release['features'];
  /** The backoff after consecutive failures, if it differs from the default work queue's. */
  readonly retry?: RetryBackoff;
  /** Set if a reconcile also computes backoffs itself, and requeues its key for their end. */
  readonly computesBackoff?: boolean;
  /** Called on start. Returns keys to reconcile in addition to the watched objects (a kubelet returns its Node). */
  start?(context: ComponentContext): Iterable<string>;
  /** Called after the component stops, to persist its last Lease renewal. */
  stop?(context: ComponentContext): void;
  /**
   * Moves the object identified by `key` toward its desired state. Returns when to requeue, if waiting for a watch
   * event is not enough.
   */
  reconcile(key: string, context: ComponentContext): RequeueAt;
}
