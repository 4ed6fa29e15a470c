// Applies --overrides to a generated object according to --override-type, then converts the result back to the object's
// Go type.

import { mergePatch } from '#kubernetes/apimachinery/jsonMerge.ts';
import { applyJsonPatch } from '#kubernetes/apimachinery/jsonPatch.ts';
import { strategicMergePatch } from '#kubernetes/apimachinery/strategicMerge.ts';
import { patchLookupForKind } from '#kubernetes/apis/schema.ts';
import { checkJson } from '#lib/go/goJson.ts';
import { parseJson } from '#lib/go/int64.ts';
import { getOwn, isObject, type Json } from '#lib/json.ts';
import { CommandError, type KubectlCall } from '../call.ts';
import { clientReleaseOf } from '../environment.ts';
import { typedCopy } from '../typedObjects.ts';

type PatchFunction = (object: Json, patch: Json) => Json;

/** Applies a merge patch. An array replaces the object; any other non-object is invalid. */
function applyMergeOverride(object: Json, patch: Json): Json {
  if (isObject(patch)) return mergePatch(object, patch);
  if (Array.isArray(patch)) return patch;
  throw new CommandError('Invalid JSON Patch');
}

function applyStrategicOverride(object: Json, patch: Json): Json {
  if (patch === null) return object;
  if (!isObject(patch)) throw new CommandError('invalid JSON document');
  return strategicMergePatch(object, patch, patchLookupForKind(object.apiVersion, object.kind));
}

const overrideTypes: Readonly<Record<string, { apply: PatchFunction; isNoJson(error: string): string }>> = {
  json: { apply: applyJsonPatch, isNoJson: (error) => error },
  merge: { apply: applyMergeOverride, isNoJson: () => 'Invalid JSON Patch' },
  strategic: { apply: applyStrategicOverride, isNoJson: () => 'invalid JSON document' },
};

const noObject = (found: string): string =>
  `couldn't get version/kind; json parse error: json: cannot unmarshal ${found} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`;

export function applyOverridesFlag(call: KubectlCall, object: Json): Json {
  const text = call.flags.string('overrides');
  if (text === '') return object;

  const type = call.flags.string('override-type');
  const strategy = getOwn(overrideTypes, type);
  if (!strategy) throw new CommandError(`invalid override type: ${type}`);

  const checked = checkJson(text);
  if (checked && 'error' in checked) throw new CommandError(strategy.isNoJson(checked.error));

  const patched = strategy.apply(object, parseJson(text));
  if (!isObject(patched)) throw new CommandError(noObject('array'));

  return typedCopy(patched, clientReleaseOf(call.environment));
}
