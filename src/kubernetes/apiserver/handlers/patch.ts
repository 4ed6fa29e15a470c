// The patch handler: applies one of the four patch types to the stored object and writes the result as an update.

import { byCodePoint, goValue } from '#lib/go/goFormat.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { toCompactJson } from '#lib/go/json.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { invalidValue } from '../../apimachinery/fieldErrors.ts';
import { mergePatch } from '../../apimachinery/jsonMerge.ts';
import { applyJsonPatch } from '../../apimachinery/jsonPatch.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { type ApiError, badRequest, createApiError, invalid } from '../../apimachinery/status.ts';
import { consumePatch, strategicMergePatch } from '../../apimachinery/strategicMerge.ts';
import { findConversionError } from '../../apis/conversion.ts';
import { inFieldOrder } from '../../apis/fieldOrder.ts';
import { formatGroupVersion } from '../../apis/resources.ts';
import { createPatchLookup, type OpenApiSchema } from '../../apis/schema.ts';
import { handleServerSideApply } from '../apply.ts';
import type { ApiHandlerResult, ResourceContext } from '../context.ts';
import { decodeObject } from '../decodeBody.ts';
import { checkWriteOptions } from '../writeOptions.ts';
import { getObject, toServed } from './read.ts';
import { ensureRequestNamespace, updateObject } from './write.ts';

/** The maximum number of operations in a JSON patch. */
const maxJsonPatchOperations = 10_000;

const strategic = 'application/strategic-merge-patch+json';

type Patcher = (object: KubeObject, patch: Json, context: ResourceContext) => Json;

const patchers: Readonly<Record<string, Patcher>> = {
  'application/json-patch+json': (object, patch) => jsonPatch(object, patch),
  'application/merge-patch+json': (object, patch) => {
    if (patch === null) throw badRequest('Invalid JSON Patch');
    return mergePatch(deepCopy(object), objectPatch(patch, 'error decoding patch: '));
  },
  'application/strategic-merge-patch+json': (object, patch, { resource }) => {
    // A patch cannot change apiVersion or kind.
    const result = {
      ...strategicMergePatch(deepCopy(object), objectPatch(patch ?? {}), createPatchLookup(resource.schema)),
      apiVersion: object.apiVersion,
      kind: object.kind,
    };
    checkTypes(result, patch, resource.schema);
    return result;
  },
};

/** Rejects the whole patch if it has a type mismatch. The error does not include a field path. */
function checkTypes(result: Json, patch: Json, schema: OpenApiSchema): void {
  const typeError = findConversionError(result, schema);
  if (typeError)
    throw invalid({ group: '', resource: '' }, '', [invalidValue('patch', goValue(consumePatch(patch)), typeError)]);
}

function objectPatch(patch: Json, before = ''): Json {
  if (jsonKind(patch) !== 'object')
    throw badRequest(
      `${before}json: cannot unmarshal ${jsonKind(patch)} into Go value of type map[string]interface {}`,
    );
  return patch;
}

function jsonPatch(object: KubeObject, patch: Json): Json {
  if (!Array.isArray(patch))
    throw badRequest(
      'error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp',
    );
  if (patch.length > maxJsonPatchOperations)
    throw createApiError(
      413,
      'RequestEntityTooLarge',
      `Request entity too large: The allowed maximum operations in a JSON patch is ${maxJsonPatchOperations}, got ${patch.length}`,
    );
  return applyJsonPatch(deepCopy(object), patch);
}

/** Errors for malformed strategic merge patches. Unrecognized strategic merge errors become a 500 response. */
const badForm = /^invalid patch format|^strategic merge patch format/;
const unprocessable = /^lists of lists|retainKeys list$/;

/** Converts an error from applying a patch to an API error. */
function toPatchApiError(error: unknown, type: string): unknown {
  if (!(error instanceof Error) || 'status' in error) return error;
  if (type === strategic && badForm.test(error.message)) return badRequest(error.message);
  if (type === strategic && !unprocessable.test(error.message)) return createApiError(500, '', error.message);
  return createApiError(422, 'Invalid', 'the server rejected our request due to an error in our request', {});
}

export function applyRequestPatch(context: ResourceContext, object: KubeObject): Json {
  const { resource, request } = context;
  const type = request.headers?.contentType ?? strategic;
  const patcher = patchers[type];
  if (!patcher || (type.includes('strategic') && resource.isCustom)) {
    const supported = Object.keys(patchers).filter((t) => !t.includes('strategic') || !resource.isCustom);
    throw createApiError(
      415,
      'UnsupportedMediaType',
      `the body of the request was in an unknown format - accepted media types include: ${[...supported, 'application/apply-patch+yaml'].join(', ')}`,
    );
  }
  try {
    const result = patcher(object, request.body, context);
    return {
      ...result,
      apiVersion: result.apiVersion ?? formatGroupVersion(resource),
      kind: result.kind ?? resource.kind,
    };
  } catch (error) {
    throw toPatchApiError(error, type);
  }
}

/** Returns the objects that a JSON patch descends into, in the shape of a merge patch. */
function touchedPaths(patch: readonly Json[]): Json {
  const parts: Json = Object.create(null);
  for (const { path, from } of patch)
    for (const pointer of [path, from]) {
      const fields = String(pointer ?? '')
        .split('/')
        .slice(1, -1);
      fields.reduce((part, field) => {
        part[field] ??= Object.create(null);
        return part[field];
      }, parts);
    }
  return parts;
}

/**
 * Sorts the keys of the objects that the patch touched, because Go has decoded them as maps. The rest keeps its order.
 */
function sortTouchedKeys(value: Json, patch: Json): Json {
  if (jsonKind(value) !== 'object' || jsonKind(patch) !== 'object') return value;
  const fields = Object.keys(value).sort(byCodePoint);
  return Object.fromEntries(fields.map((field) => [field, sortTouchedKeys(value[field], patch[field])]));
}

/**
 * Builds the error for a result that does not match its type. It shows the patch for a strategic merge patch, and the
 * patched object otherwise.
 */
function invalidPatchError({ request }: ResourceContext, result: Json, reason: string): ApiError {
  const { body, headers } = request;
  const isStrategic = (headers?.contentType ?? strategic) === strategic;
  const prefix = isStrategic && reason.startsWith('illegal base64') ? 'error decoding from json: ' : '';
  const text = (): string =>
    toCompactJson(sortTouchedKeys(inFieldOrder(result), Array.isArray(body) ? touchedPaths(body) : body), false);
  return invalid({ group: '', resource: '' }, '', [
    invalidValue('patch', isStrategic ? goValue(consumePatch(body)) : text(), `${prefix}${reason}`),
  ]);
}

export function handlePatch(context: ResourceContext): ApiHandlerResult {
  checkWriteOptions(context, 'PatchOptions');
  if (context.request.headers?.contentType === 'application/apply-patch+yaml') return handleServerSideApply(context);

  const stored = getObject(context);
  const old = toServed(context.resource, stored);
  const result = applyRequestPatch(context, old);
  const draft = decodeObject(context, result, (reason) => invalidPatchError(context, result, reason));
  ensureRequestNamespace(context, draft);
  if (draft.metadata.name !== old.metadata.name)
    throw badRequest(
      `the name of the object (${draft.metadata.name}) does not match the name on the URL (${old.metadata.name})`,
    );

  // A patch without a resourceVersion applies to the current version.
  return { code: 200, body: toServed(context.resource, updateObject(context, draft, stored)) };
}
