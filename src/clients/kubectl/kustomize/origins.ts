// `buildMetadata`: annotates built objects with their origin and the transformers that modified them.
import { join } from '../kubeconfig/paths.ts';
import type { KustomizeResource, ResourceOrigin } from './resource.ts';

/** The path of a file or directory relative to the build root. */
export const originPath = (from: string, entry: string): string => join(from || '.', entry);

function formatOrigin({ path, configuredIn, configuredBy }: ResourceOrigin): string {
  const lines = Object.entries({ path, configuredIn }).flatMap(([key, value]) => (value ? [`${key}: ${value}`] : []));
  if (configuredBy)
    lines.push(
      'configuredBy:',
      ...Object.entries(configuredBy).flatMap(([key, value]) => (value ? [`  ${key}: ${value}`] : [])),
    );
  return lines.join('\n');
}

/** Records that a plugin ran: as the origin of resources that have none yet, and as a transformation of all others. */
export function recordTransformer(resources: readonly KustomizeResource[], by: ResourceOrigin): void {
  for (const resource of resources) {
    if (resource.origin) resource.transformations = [...(resource.transformations ?? []), by];
    else resource.origin = by;
  }
}

/** Adds the origin and transformer annotations that `buildMetadata` requests. */
export function annotateOrigins(resources: readonly KustomizeResource[], buildMetadata: readonly string[]): void {
  for (const { object, origin, transformations = [] } of resources) {
    const notes: Record<string, string> = {};
    if (origin && buildMetadata.includes('originAnnotations'))
      notes['config.kubernetes.io/origin'] = `${formatOrigin(origin)}\n`;
    if (transformations.length > 0 && buildMetadata.includes('transformerAnnotations')) {
      notes['alpha.config.kubernetes.io/transformations'] = transformations
        .map((each) => `- ${formatOrigin(each).replaceAll('\n', '\n  ')}\n`)
        .join('');
    }
    if (Object.keys(notes).length > 0) object.metadata.annotations = { ...object.metadata.annotations, ...notes };
  }
}
