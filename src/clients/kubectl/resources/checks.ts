// The checks that a decoded document must pass to be treated as an object.

import { DecodeError, decode } from '#kubernetes/apis/decode.ts';
import { getSchemaByName, specialTypeNames } from '#kubernetes/apis/schema.ts';
import { toCanonicalJson } from '#lib/formats/canonicalJson.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { isObject, type Json } from '#lib/json.ts';
import { hasLength } from '#lib/tuples.ts';
import { CommandError } from '../errors.ts';

const stopValidation = 'if you choose to ignore these errors, turn validation off with --validate=false';

/** Returns the errors in a document's `apiVersion` and `kind`. */
export function kindErrors(document: Json): string[] {
  if (!isObject(document)) return ['invalid object to validate'];
  const errors: string[] = [];
  for (const field of ['apiVersion', 'kind']) {
    if (document[field] === undefined || document[field] === null) errors.push(`${field} not set`);
    else if (typeof document[field] !== 'string') errors.push(`${field} isn't string type`);
  }
  if (errors.length === 0 && document.apiVersion.split('/').length > 2)
    errors.push(`unexpected GroupVersion string: ${document.apiVersion}`);
  return errors;
}

/** Throws the --validate error if there are any errors. */
export function throwValidationErrors(errors: readonly string[], source: string): void {
  if (errors.length > 0)
    throw validationError(source, hasLength(errors, 1) ? errors[0] : `[${[...new Set(errors)].join(', ')}]`);
}

export const validationError = (source: string, reason: string): CommandError =>
  new CommandError(`error validating ${goQuote(source)}: error validating data: ${reason}; ${stopValidation}`);

const mismatch = (value: Json, field: string, type: string): string =>
  `json: cannot unmarshal ${jsonKind(value)} into Go struct field ${field} of type ${type}`;

/** Only the metadata is decoded by type; validating the rest of the object is left to the server. */
function metadataError(metadata: Json): string | undefined {
  if (metadata === undefined || metadata === null) return undefined;
  if (!isObject(metadata)) return mismatch(metadata, 'metadataOnlyObject.metadata', 'v1.ObjectMeta');
  try {
    decode(metadata, specialTypeNames.objectMeta, getSchemaByName(specialTypeNames.objectMeta) ?? {}, 'metadata');
    return undefined;
  } catch (error) {
    if (error instanceof DecodeError) return error.message;
    throw error;
  }
}

/** Throws `unable to decode "x": ...` if the document is not a valid object. `json` is its source text. */
export function checkObject(document: Json, source: string, json?: string): void {
  const problem = kindError(document, json) ?? metadataError(document.metadata);
  if (problem) throw new CommandError(`unable to decode ${goQuote(source)}: ${problem}`);
}

/** Like `checkObject` for a list item, but checks only `apiVersion` and `kind`. */
export function checkItem(item: Json, source: string): void {
  const problem = kindError(item);
  if (problem) throw new CommandError(`unable to decode ${goQuote(source)}: ${problem}`);
}

function kindError(document: Json, json?: string): string | undefined {
  if (!isObject(document))
    return `json: cannot unmarshal ${jsonKind(document)} into Go value of type unstructured.detector`;
  for (const field of ['apiVersion', 'kind']) {
    const value = document[field];
    if (value !== undefined && value !== null && typeof value !== 'string')
      return mismatch(value, `metadataOnlyObject.${field}`, 'string');
  }
  return document.kind ? undefined : `Object 'Kind' is missing in '${json ?? toCanonicalJson(document)}'`;
}
