// Resolves the `scaleTargetRef` of a HorizontalPodAutoscaler to a resource.

import { fromLabelSelector } from '../../apimachinery/labels.ts';
import { ApiError } from '../../apimachinery/status.ts';
import { builtInResources, formatGroupResource, splitGroupVersion } from '../../apis/resources.ts';
import type { HorizontalPodAutoscaler } from '../../apis/types.ts';
import type { Client } from '../../client/index.ts';
import { allResources, resourceOfKind } from '../shared/resources.ts';

/** Like the REST mapper, also accepts a kind in lowercase. `isScalable` is false without a `scale` subresource. */
export function findScaleTarget(
  client: Client,
  { apiVersion = 'v1', kind }: { apiVersion?: string; kind: string },
): { resource: string; isScalable: boolean } | undefined {
  const { group } = splitGroupVersion(apiVersion);
  const { resource } =
    resourceOfKind(client, { apiVersion, kind }) ??
    allResources(client).find((each) => each.group === group && each.kind.toLowerCase() === kind) ??
    {};
  if (resource === undefined) return undefined;
  const builtIn = builtInResources.find((each) => each.group === group && formatGroupResource(each) === resource);
  if (builtIn) return { resource, isScalable: builtIn.subresources.has('scale') };
  const { versions } = client.get('customresourcedefinitions.apiextensions.k8s.io', resource).spec;
  return { resource, isScalable: versions.some(({ subresources }) => subresources?.scale) };
}

/** Returns the names of the Pods that the target selects, or none if the target cannot be read. */
function listTargetPods(client: Client, { metadata: { namespace }, spec }: HorizontalPodAutoscaler): string[] {
  try {
    const at = findScaleTarget(client, spec.scaleTargetRef);
    const target = at?.isScalable ? client.find(at.resource, spec.scaleTargetRef.name, namespace) : undefined;
    if (!target?.spec?.selector) return [];

    const selector = fromLabelSelector(target.spec.selector);
    return client
      .list('pods', { namespace })
      .flatMap(({ metadata }) => (selector.matches(metadata.labels) ? metadata.name : []));
  } catch (error) {
    if (error instanceof ApiError) return [];
    throw error;
  }
}

/** Lists the other HPAs whose targets select one of the Pods of this HPA's target. */
export function listRivalAutoscalers(client: Client, hpa: HorizontalPodAutoscaler): HorizontalPodAutoscaler[] {
  const { name, namespace } = hpa.metadata;
  const others = client
    .list('horizontalpodautoscalers.autoscaling', { namespace })
    .filter(({ metadata }) => metadata.name !== name);
  if (others.length === 0) return [];

  const pods = new Set(listTargetPods(client, hpa));
  return others.filter((other) => listTargetPods(client, other).some((pod) => pods.has(pod)));
}
