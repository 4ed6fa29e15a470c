// The common framework of installable controllers. They list and watch with their Pod's ServiceAccount and resync
// everything after each change.
import { formatKlogHeader } from '#lib/go/klog.ts';
import { earliest, type RequeueAt } from '#lib/sim/index.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { ApiError } from '../../apimachinery/status.ts';
import type { ObjectOf, ResourceName } from '../../apis/types.ts';
import type { Client, Component, ComponentContext, ComponentInstance } from '../../client/index.ts';

/** Returns the objects in the controller's informer cache for a resource. */
export type InformerCache = <R extends string>(resource: ResourceName<R>) => readonly ObjectOf<R>[];

export interface AddonController {
  name: string;
  /** Maps each watched resource to the Go type name used in its logs, such as `*v1.Ingress`. */
  watches: Readonly<Record<string, string>>;
  /** The watches that are limited to the controller's own namespace. */
  localWatches?: readonly string[];
  /** Set if `sync` logs the API errors that it throws. */
  logsErrors?: true;
  /** Custom resources that count as empty if their CRD is not installed. */
  optionalWatches?: readonly string[];
  /** Components in other Pods that this controller communicates with. */
  notifies?: readonly string[];
  /** As in `Component`. */
  computesBackoff?: boolean;
  /** Returns the client of an instance that does not use its Pod's ServiceAccount. */
  connect?(instance: ComponentInstance, context: ComponentContext): Client | undefined;
  /** Reconciles on behalf of one running instance. */
  sync(instance: ComponentInstance, cache: InformerCache, context: ComponentContext): RequeueAt;
}

const resyncKey = 'everything';
/** The time that a controller takes to parse its flags and connect to the API server. */
const startupDelayMs = 1_000;

/**
 * Lists all watched resources, which must succeed before a sync. A failure, such as missing permissions, is logged and
 * rethrown to trigger a retry.
 */
function listWatchedResources(
  client: Client,
  { log, pod }: ComponentInstance,
  { watches, localWatches = [], optionalWatches = [] }: AddonController,
  now: number,
): InformerCache {
  const lists = new Map<string, KubeObject[]>();
  for (const [resource, type] of Object.entries(watches)) {
    try {
      const namespace = localWatches.includes(resource) ? pod.metadata.namespace : undefined;
      lists.set(resource, client.list(resource, { namespace }));
    } catch (error) {
      if (error instanceof ApiError) {
        const err = JSON.stringify(`failed to list ${type}: ${error.message}`);
        log(
          `${formatKlogHeader('E', now, 1, 'reflector.go:204')} "Failed to watch" err=${err} logger="UnhandledError" reflector="k8s.io/client-go/informers/factory.go:161" type="${type}"`,
        );
      }
      throw error;
    }
  }
  for (const resource of optionalWatches) {
    try {
      lists.set(resource, client.list(resource));
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
    }
  }
  return <R extends string>(resource: ResourceName<R>) => (lists.get(resource) ?? []) as ObjectOf<R>[];
}

function syncInstance(instance: ComponentInstance, controller: AddonController, context: ComponentContext): RequeueAt {
  const ready = instance.since + startupDelayMs;
  if (context.now < ready) return ready;
  const client = controller.connect?.(instance, context) ?? instance.client;
  let cache: InformerCache | undefined;
  instance.recordRefusal(undefined);
  try {
    cache = listWatchedResources(client, instance, controller, context.now);
    return controller.sync(instance, cache, context);
  } catch (error) {
    // A conflict is routine, and the retry resolves it.
    if (!(error instanceof ApiError) || error.code === 409) throw error;
    instance.recordRefusal(error.message);
    if (cache && !controller.logsErrors) {
      const header = formatKlogHeader('E', context.now, 1, 'controller.go:353');
      instance.log(`${header} "Reconciler error" err=${JSON.stringify(error.message)}`);
    }
    throw error;
  }
}

export function createAddonComponent(controller: AddonController): Component {
  const { name, watches, optionalWatches = [], notifies = [], computesBackoff = false } = controller;
  const isOwn = ({ metadata }: KubeObject, { instances }: ComponentContext): boolean =>
    [name, ...notifies].some((each) => instances?.(each, metadata).length);
  return {
    name,
    credential: { kind: 'none' },
    // The backoff of client-go reflectors.
    retry: { base: 800, longest: 30_000 },
    computesBackoff,
    watches: [
      ...[...Object.keys(watches), ...optionalWatches].map((resource) => ({ resource, keys: () => [resyncKey] })),
      // A restarted controller has lost its in-memory state, so changes to its Pod trigger a resync.
      { resource: 'pods', keys: ({ object }, context) => (isOwn(object, context) ? [resyncKey] : []) },
    ],
    reconcile: (_, context) =>
      earliest(
        (context.instances?.(name) ?? []).map((instance) =>
          instance.isDisconnected ? undefined : syncInstance(instance, controller, context),
        ),
      ),
  };
}
