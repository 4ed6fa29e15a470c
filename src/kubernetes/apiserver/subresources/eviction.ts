// POST pods/NAME/eviction: deletes a Pod if its PodDisruptionBudget allows it. Mirrors
// pkg/registry/core/pod/storage/eviction.go.

import { deepCopy } from '#lib/json.ts';
import { isReady } from '../../apimachinery/conditions.ts';
import { fromLabelSelector } from '../../apimachinery/labels.ts';
import { formatTime, type KubeObject } from '../../apimachinery/object.ts';
import { createApiError, internalError, notFound } from '../../apimachinery/status.ts';
import type { ResourceContext } from '../context.ts';
import { decodeKind } from '../decodeBody.ts';
import { deleteObject } from '../handlers/delete.ts';
import { validateDeleteOptions } from '../writeOptions.ts';
import type { SubresourceHandlers } from './types.ts';

/** Evicting a Pod that is finished, Pending or already terminating is not a disruption. */
const canIgnoreBudget = (pod: KubeObject): boolean =>
  ['Succeeded', 'Failed', 'Pending'].includes(pod.status?.phase) || pod.metadata.deletionTimestamp !== undefined;

function budgetsOf(context: ResourceContext, pod: KubeObject): KubeObject[] {
  const resource = context.server.resourceNamed('poddisruptionbudgets.policy');
  if (!resource) return [];
  return context.server.storage
    .list(resource, pod.metadata.namespace)
    .filter((pdb) => fromLabelSelector(pdb.spec.selector).matches(pod.metadata.labels ?? {}));
}

function refuseDisruption(pdb: KubeObject): never {
  const { currentHealthy = 0, desiredHealthy = 0 } = pdb.status ?? {};
  const message = "Cannot evict pod as it would violate the pod's disruption budget.";
  const detail = `The disruption budget ${pdb.metadata.name} needs ${desiredHealthy} healthy pods and has ${currentHealthy} currently`;
  throw createApiError(429, 'TooManyRequests', message, { causes: [{ reason: 'DisruptionBudget', message: detail }] });
}

/** Decrements disruptionsAllowed. The disruption controller restores it once the Pod is replaced. */
function checkAndDecrementBudget(context: ResourceContext, pdb: KubeObject, pod: KubeObject): void {
  const { status } = pdb;
  if ((status?.observedGeneration ?? 0) < (pdb.metadata.generation ?? 0) || (status?.disruptionsAllowed ?? 0) <= 0)
    refuseDisruption(pdb);

  const resource = context.server.resourceNamed('poddisruptionbudgets.policy');
  if (!resource || context.dryRun) return;

  const draft = deepCopy(pdb);
  draft.status.disruptionsAllowed--;
  draft.status.disruptedPods = { ...draft.status.disruptedPods, [pod.metadata.name]: formatTime(context.now) };
  context.server.storage.replace(resource, draft, pdb);
}

/**
 * An unready Pod can be evicted if the budget is satisfied without it, or if unhealthyPodEvictionPolicy is AlwaysAllow.
 */
function canEvictUnreadyPod(pdb: KubeObject, pod: KubeObject): boolean {
  if (isReady(pod)) return false;
  if (pdb.spec.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true;
  return (
    (pdb.status?.currentHealthy ?? 0) >= (pdb.status?.desiredHealthy ?? 0) && (pdb.status?.desiredHealthy ?? 0) > 0
  );
}

export const eviction: SubresourceHandlers = {
  POST(request) {
    const body = decodeKind(request, { group: 'policy', version: 'v1', kind: 'Eviction' });
    const options = validateDeleteOptions(body.deleteOptions ?? {});

    // A dry run can be requested in the body too, and must not use up the budget.
    const context = options.dryRun?.includes('All') ? { ...request, dryRun: true } : request;
    const { server, resource, info } = context;
    const name = info.name as string;
    const pod = server.storage.get(resource, info.namespace, name);
    if (!pod) throw notFound(resource, name);

    const budgets = canIgnoreBudget(pod) ? [] : budgetsOf(context, pod);
    if (budgets.length > 1)
      throw internalError(
        'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
      );

    for (const pdb of budgets) if (!canEvictUnreadyPod(pdb, pod)) checkAndDecrementBudget(context, pdb, pod);
    deleteObject(context, server.storage.get(resource, info.namespace, name) as KubeObject, options);
    return { code: 201, body: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 } };
  },
};
