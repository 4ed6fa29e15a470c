// Resolves the `scaleTargetRef` of a HorizontalPodAutoscaler to a resource.
import { builtInResources, formatGroupResource, splitGroupVersion } from '../../apis/resources.ts';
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
