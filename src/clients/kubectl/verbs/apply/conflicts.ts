// kubectl apply --overwrite=false: fails instead of reverting changes that others made since the last apply.

import { patchesConflict } from '#kubernetes/apimachinery/strategicConflicts.ts';
import { createTwoWayMergePatch } from '#kubernetes/apimachinery/strategicDiff.ts';
import { patchDirectives, type SchemaLookup } from '#kubernetes/apimachinery/strategicMerge.ts';
import { isObject, type Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { CommandError, type KubectlCall } from '../../call.ts';
import { sortedKeys } from '../../printers/index.ts';
import { compactJson, lastAppliedAnnotation, lastAppliedOf } from '../lastApplied.ts';

/** Removes the element order directives from a patch. */
function withoutOrderDirectives(patch: Json): Json {
  if (Array.isArray(patch)) return patch.map(withoutOrderDirectives);
  if (!isObject(patch)) return patch;
  const entries = Object.entries(patch).filter(([key]) => !key.startsWith(patchDirectives.elementOrder));
  return Object.fromEntries(entries.map(([key, value]) => [key, withoutOrderDirectives(value)]));
}

export function assertNoApplyConflicts(
  call: KubectlCall,
  patch: Json,
  modified: Json,
  current: Json,
  schema: SchemaLookup,
): void {
  const changes = withoutOrderDirectives(createTwoWayMergePatch(lastAppliedOf(current) ?? {}, current, schema));
  if (!patchesConflict(patch, changes, schema)) return;
  const message = `patch:\n${toYaml(sortedKeys(patch))}\nconflicts with changes made from original to current:\n${toYaml(sortedKeys(changes))}\n`;
  // Upstream tries OpenAPI v3, then OpenAPI v2, then its compiled-in types, and warns about the first two failures.
  for (const document of ['openapi v3', 'openapi'])
    call.printError(`warning: error calculating patch from ${document} spec: ${message}\n`);
  const original = current.metadata.annotations?.[lastAppliedAnnotation] ?? '';
  const [desired, live] = [modified, current].map((object) => `${compactJson(sortedKeys(object))}\n`);
  throw new CommandError(
    `creating patch with:\noriginal:\n${original}\nmodified:\n${desired}\ncurrent:\n${live}\nfor: ${message}`,
  );
}
