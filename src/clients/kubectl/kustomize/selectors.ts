// Matches objects against the selector of a patch or replacement.

import { parseSelector } from '#kubernetes/apimachinery/labels.ts';
import { goRegexp } from '#lib/go/goRegexp.ts';
import type { Selector } from './fields.ts';
import { idOf, type KustomizeResource } from './resource.ts';

const matchesPattern = (pattern: string | undefined, values: readonly string[]): boolean =>
  !pattern || values.some((value) => goRegexp(`^(?:${pattern})$`).test(value));

function hasLabels(selector: string | undefined, labels: Record<string, string> | undefined): boolean {
  return !selector || parseSelector(selector).matches(labels ?? {});
}

/** The name and namespace may match either the current ID or a previous one. */
export function matchesResourceSelector(
  { group, version, kind, name, namespace, labelSelector, annotationSelector }: Selector,
  resource: KustomizeResource,
): boolean {
  const current = idOf(resource);
  const ids = [current, ...resource.previous];
  const { labels, annotations } = resource.object.metadata ?? {};
  if (
    !matchesPattern(group, [current.group]) ||
    !matchesPattern(version, [current.version]) ||
    !matchesPattern(kind, [current.kind])
  )
    return false;
  if (!ids.some((id) => matchesPattern(name, [id.name]) && matchesPattern(namespace, [id.namespace]))) return false;
  return hasLabels(labelSelector, labels) && hasLabels(annotationSelector, annotations);
}
