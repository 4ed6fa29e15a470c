// Queries the cluster on behalf of templates, for `.Capabilities` and `lookup`.

import { isNotFound } from '#kubernetes/apimachinery/index.ts';
import type { Json } from '#lib/json.ts';
import { NoKindMatch } from '../../kubectl/errors.ts';
import { buildResourcePath } from '../../kubectl/factory.ts';
import type { HelmKubeClient } from './client.ts';

/** Lists every served group version and kind, such as `apps/v1` and `apps/v1/Deployment`. */
export function discoverApiVersions({ factory }: HelmKubeClient): string[] {
  const found = new Set<string>();
  for (const root of ['/api', '/apis']) {
    const { items = [] } = factory.request('GET', root, { headers: { accept: 'aggregated' } });
    for (const { metadata, versions } of items) {
      for (const { version, resources = [] } of versions) {
        const groupVersion = metadata.name ? `${metadata.name}/${version}` : version;
        found.add(groupVersion);
        for (const { responseKind } of resources) found.add(`${groupVersion}/${responseKind.kind}`);
      }
    }
  }
  return [...found];
}

/** Returns the named object, a list of the kind if the name is empty, or an empty map if it is not found. */
export function lookupResource(
  { factory }: HelmKubeClient,
  apiVersion: string,
  kind: string,
  namespace: string,
  name: string,
): Json {
  try {
    return factory.request(
      'GET',
      buildResourcePath(factory.mapper().forKind(apiVersion, kind), namespace || undefined, name || undefined),
    );
  } catch (error) {
    if (isNotFound(error)) return {};
    if (!(error instanceof NoKindMatch)) throw error;
    const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion];
    throw new Error(
      `unable to get apiresource from unstructured: ${group}/${version}, Kind=${kind}: the server could not find the requested resource`,
    );
  }
}
