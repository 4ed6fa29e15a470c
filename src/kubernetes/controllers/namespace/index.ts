// Namespace controller: deletes the contents of a terminating Namespace, reports the remaining objects in its
// conditions, and then finalizes it. Mirrors pkg/controller/namespace.
import { deepEqual, parseTime } from '#lib/json.ts';
import { afterAwakeTime, type RequeueAt } from '#lib/sim/index.ts';
import { formatTime, type KubeObject } from '../../apimachinery/object.ts';
import { ApiError, ignoreNotFound } from '../../apimachinery/status.ts';
import type { Namespace, NamespaceCondition } from '../../apis/types.ts';
import { type Client, type Component, type ComponentContext, watchResource } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';
import { allResources, type DeletableResource, watchEverything } from '../shared/resources.ts';

const apiServices = 'apiservices.apiregistration.k8s.io';
const finalizer = 'kubernetes';
/** Delay in milliseconds that lets all API servers observe that the Namespace is terminating. */
const deletionGracePeriodMs = 5000;

export const namespace: Component = {
  name: 'namespace-controller',
  credential: controllerCredential('namespace-controller'),
  watches: [
    { resource: 'namespaces' },
    // Requeue when an aggregated API may have recovered, or when a deleted object may have been the last one in its
    // Namespace.
    watchResource(apiServices, (_, { client }) =>
      client.list('namespaces').flatMap(({ metadata }) => (metadata.deletionTimestamp ? [metadata.name] : [])),
    ),
    ...watchEverything((change) =>
      change.type === 'DELETED' && change.object.metadata.namespace ? [change.object.metadata.namespace] : [],
    ),
  ],
  reconcile,
};

/** The remaining objects of one resource in the Namespace. */
interface RemainingObjects {
  at: DeletableResource;
  objects: readonly KubeObject[];
}

function reconcile(name: string, context: ComponentContext): RequeueAt {
  const { client } = context;
  const object = client.find('namespaces', name);
  if (!object?.metadata.deletionTimestamp || !object.spec?.finalizers?.includes(finalizer)) return undefined;

  const due = afterAwakeTime(context, parseTime(object.metadata.deletionTimestamp), deletionGracePeriodMs);
  if (context.now < due) return due;

  const failures = deleteAllContent(name, context);
  const left = listRemainingObjects(name, client);
  const hidden = listUnavailableGroupVersions(client);

  // Remaining content is not reported while Pods still exist.
  const counted = left.some(({ at }) => at.resource === 'pods') ? [] : left;
  const current = writeConditions(object, { left: counted, failures, hidden }, context);
  if (left.length > 0) {
    if (failures.length > 0) throw new Error(failures.join(', '));
    return undefined; // each deletion requeues the Namespace
  }

  // An unavailable aggregated API may still hold objects in this Namespace.
  if (hidden.length > 0) return undefined;
  const finalizers = current.spec.finalizers!.filter((f) => f !== finalizer);
  ignoreNotFound(() => client.replace('namespaces', { ...current, spec: { ...current.spec, finalizers } }, 'finalize'));
  return undefined;
}

/** Returns the group versions whose APIService is unavailable. */
const listUnavailableGroupVersions = (client: Client): string[] =>
  client
    .list(apiServices)
    .filter(
      ({ spec, status }) =>
        spec.service && !status?.conditions?.some((c) => c.type === 'Available' && c.status === 'True'),
    )
    .map(({ spec }) => `${spec.group}/${spec.version}`)
    .sort();

function discoveryCondition(hidden: readonly string[]): NamespaceCondition {
  const type = 'NamespaceDeletionDiscoveryFailure';
  if (hidden.length === 0)
    return condition(type, undefined, 'ResourcesDiscovered', 'All resources successfully discovered');
  const each = hidden.map((version) => `${version}: stale GroupVersion discovery: ${version}`).join(', ');
  return condition(
    type,
    `Discovery failed for some groups, ${hidden.length} failing: unable to retrieve the complete list of server APIs: ${each}`,
    'DiscoveryFailed',
    '',
  );
}

const listRemainingObjects = (name: string, client: Client): RemainingObjects[] =>
  allResources(client)
    .filter((at) => at.namespaced)
    .map((at) => ({ at, objects: client.list(at.resource, { namespace: name }) }))
    .filter(({ objects }) => objects.length > 0);

/** Deletes all objects in the Namespace, Pods first. Returns the API server's error messages. */
function deleteAllContent(name: string, context: ComponentContext): string[] {
  const { client } = context;
  const all = listRemainingObjects(name, client);
  const pods = all.filter(({ at }) => at.resource === 'pods');
  const failures = pods.flatMap((r) => deleteAll(r, context));
  if (client.list('pods', { namespace: name }).length > 0) return failures;
  return [...failures, ...all.filter(({ at }) => at.resource !== 'pods').flatMap((r) => deleteAll(r, context))];
}

function deleteAll({ at, objects }: RemainingObjects, { client, shouldYield }: ComponentContext): string[] {
  const failures: string[] = [];
  for (const { metadata } of objects) {
    if (metadata.deletionTimestamp) continue;
    if (shouldYield?.()) break;
    try {
      ignoreNotFound(() =>
        client.delete(at.resource, metadata.name, metadata.namespace, { propagationPolicy: 'Background' }),
      );
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      failures.push(error.message);
    }
  }
  return failures;
}

/** The reasons that a Namespace cannot be finalized yet. */
interface DeletionBlockers {
  left: readonly RemainingObjects[];
  failures: readonly string[];
  hidden: readonly string[];
}

function writeConditions(
  object: Namespace,
  { left, failures, hidden }: DeletionBlockers,
  { client, now }: ComponentContext,
): Namespace {
  const conditions = [
    discoveryCondition(hidden),
    condition(
      'NamespaceDeletionGroupVersionParsingFailure',
      undefined,
      'ParsedGroupVersions',
      'All legacy kube types successfully parsed',
    ),
    failures.length > 0
      ? condition(
          'NamespaceDeletionContentFailure',
          `Failed to delete all resource types, ${failures.length} remaining: ${[...failures].sort().join(', ')}`,
          'ContentDeletionFailed',
          '',
        )
      : condition(
          'NamespaceDeletionContentFailure',
          undefined,
          'ContentDeleted',
          'All content successfully deleted, may be waiting on finalization',
        ),
    ...buildRemainingConditions(left),
  ];
  const known = object.status?.conditions ?? [];
  const next = conditions.map((c) => {
    const before = known.find((k) => k.type === c.type);
    return before?.status === c.status
      ? { ...c, lastTransitionTime: before.lastTransitionTime }
      : { ...c, lastTransitionTime: formatTime(now) };
  });
  if (deepEqual(next, known)) return object;
  return client.updateStatus('namespaces', object, (draft) => {
    draft.status = { ...draft.status, phase: 'Terminating', conditions: next };
  });
}

/** Builds a condition that is True with the error as its message, or False if there is no error. */
const condition = (
  type: string,
  errorMessage: string | undefined,
  reason: string,
  okMessage: string,
): NamespaceCondition => ({
  type,
  status: errorMessage === undefined ? 'False' : 'True',
  reason,
  message: errorMessage ?? okMessage,
});

function buildRemainingConditions(left: readonly RemainingObjects[]): NamespaceCondition[] {
  const nameOf = (at: DeletableResource): string => `${at.plural}.${at.group}`;
  const counts = left.map(({ at, objects }) => `${nameOf(at)} has ${objects.length} resource instances`).sort();
  const finalizers = new Map<string, number>();
  for (const { objects } of left)
    for (const o of objects)
      for (const f of o.metadata.finalizers ?? []) finalizers.set(f, (finalizers.get(f) ?? 0) + 1);
  const remaining = [...finalizers].map(([f, n]) => `${f} in ${n} resource instances`).sort();
  return [
    counts.length > 0
      ? condition(
          'NamespaceContentRemaining',
          `Some resources are remaining: ${counts.join(', ')}`,
          'SomeResourcesRemain',
          '',
        )
      : condition('NamespaceContentRemaining', undefined, 'ContentRemoved', 'All content successfully removed'),
    remaining.length > 0
      ? condition(
          'NamespaceFinalizersRemaining',
          `Some content in the namespace has finalizers remaining: ${remaining.join(', ')}`,
          'SomeFinalizersRemain',
          '',
        )
      : condition(
          'NamespaceFinalizersRemaining',
          undefined,
          'ContentHasNoFinalizers',
          'All content-preserving finalizers finished',
        ),
  ];
}
