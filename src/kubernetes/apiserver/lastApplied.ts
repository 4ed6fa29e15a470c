// Keeps the last-applied-configuration annotation up to date during kubectl's server-side apply, so that users can
// switch back to client-side apply.

import { parseJson } from '#lib/go/int64.ts';
import { toCompactJson } from '#lib/go/json.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import type { OpenApiSchema } from '../apis/schema.ts';
import { getFieldManager, type ResourceContext } from './context.ts';
import { changedFields, type FieldSet, subtractFieldSet, toFieldSet } from './fieldSets.ts';

const annotation = 'kubectl.kubernetes.io/last-applied-configuration';

/** The maximum total size of an object's annotations. */
const maxAnnotationsSize = 256 * 1024;

/** The annotation is maintained only for the field manager `kubectl`. */
export const isKubectlFieldManager = (context: ResourceContext): boolean => getFieldManager(context) === 'kubectl';

/** Returns the fields from the last client-side apply that still have the same values. */
export function fieldsOfLastApplied(live: KubeObject, schema: OpenApiSchema): FieldSet | undefined {
  const text = live.metadata.annotations?.[annotation];
  if (!text) return undefined;
  try {
    const last = parseJson(text);
    return subtractFieldSet(toFieldSet(last, schema), changedFields(last, live, schema));
  } catch {
    // An annotation that cannot be parsed is ignored.
    return undefined;
  }
}

/** Updates an existing annotation with the applied configuration. Removes it if it would exceed the size limit. */
export function updateLastAppliedAnnotation(draft: KubeObject, applied: Json): void {
  const { annotations } = draft.metadata;
  if (!annotations?.[annotation]) return;

  const configuration = deepCopy(applied);
  delete configuration.metadata?.annotations?.[annotation];
  delete configuration.metadata?.managedFields;

  const text = `${toCompactJson(configuration)}\n`;
  const others = Object.entries(annotations).reduce(
    (sum, [name, value]) => sum + (name === annotation ? 0 : name.length + String(value).length),
    0,
  );
  const { [annotation]: _, ...without } = annotations;
  draft.metadata.annotations =
    others + annotation.length + text.length > maxAnnotationsSize ? without : { ...annotations, [annotation]: text };
}
