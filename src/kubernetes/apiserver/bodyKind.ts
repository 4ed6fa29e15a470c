// Checks the apiVersion and kind of a request body: omitted values default to those of the URL, and specified values
// must match it. Mirrors endpoints/handlers/rest.go.

import { jsonKind } from '#lib/go/goJson.ts';
import type { Json } from '#lib/json.ts';
import { invalidValue } from '../apimachinery/fieldErrors.ts';
import { type ApiError, badRequest, invalid } from '../apimachinery/status.ts';
import { formatGroupVersion, type GroupVersionKind } from '../apis/resources.ts';
import { typeOfKind } from '../apis/schema.ts';

const shownBytes = 30;

/** Returns the start of an undecodable body, as the API server shows it in errors. */
function summarizeBody(bytes: Buffer): string {
  if (bytes.length === 0) return '<empty>';
  const encoding = bytes[0] === 0x7b ? 'utf8' : 'hex';
  return bytes.length > shownBytes ? `${bytes.toString(encoding, 0, shownBytes)} ...` : bytes.toString(encoding);
}

/** Builds the BadRequest error for a body whose type cannot be determined. */
export const unrecognizedBodyError = (kind: string, reason: string, bytes: Buffer): ApiError =>
  badRequest(`the object provided is unrecognized (must be of type ${kind}): ${reason} (${summarizeBody(bytes)})`);

const typeMeta =
  'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }';

/** Returns the reason why apiVersion and kind cannot be decoded, or undefined if they can. */
function findTypeMetaError(body: Json): string | undefined {
  if (jsonKind(body) !== 'object') return `json: cannot unmarshal ${jsonKind(body)} into Go value of type ${typeMeta}`;
  const wrong = ['apiVersion', 'kind'].find(
    (field) => body[field] !== undefined && body[field] !== null && typeof body[field] !== 'string',
  );
  return wrong && `json: cannot unmarshal ${jsonKind(body[wrong])} into Go struct field .${wrong} of type string`;
}

const versionMismatchError = (given: string, target: GroupVersionKind): ApiError =>
  badRequest(
    `the API version in the data (${given}) does not match the expected API version (${formatGroupVersion(target)})`,
  );

/** Custom resources must specify their apiVersion and kind. */
function checkCustom(body: Json, target: GroupVersionKind): void {
  const { apiVersion = '', kind, metadata } = body;
  if (!kind) {
    const text = JSON.stringify(body);
    throw unrecognizedBodyError(target.kind, `Object 'Kind' is missing in '${text}'`, Buffer.from(text));
  }
  if (apiVersion !== formatGroupVersion(target)) throw versionMismatchError(apiVersion, target);
  if (kind !== target.kind)
    throw invalid({ group: target.group, resource: kind }, metadata?.name ?? '', [
      invalidValue('kind', kind, `must be ${target.kind}`),
    ]);
}

/** Returns the name of the Go package for a group's types. */
const packageOf = (group: string): string => group.split('.')[0] || 'core';

/** Alpha and beta versions, which the API server can decode but no longer serves. */
const isOldVersion = (version: string): boolean => /^v\d+(?:alpha|beta)\d+$/.test(version);

function checkBuiltIn(body: Json, target: GroupVersionKind, refuse?: (reason: string) => ApiError): void {
  const expected = formatGroupVersion(target);
  const apiVersion = body.apiVersion || expected;
  const kind = body.kind || target.kind;
  if (apiVersion === expected && kind === target.kind) return;

  const parts = apiVersion.split('/');
  if (parts.length > 2)
    throw unrecognizedBodyError(
      target.kind,
      `unexpected GroupVersion string: ${apiVersion}`,
      Buffer.from(JSON.stringify(body)),
    );

  const [version, group = ''] = parts.reverse();
  const isKnown = typeOfKind(group, version, kind) !== undefined;
  if (kind === target.kind && (isKnown || isOldVersion(version))) throw versionMismatchError(apiVersion, target);

  const reason = isKnown
    ? `converting (${version}.${kind}) to (${packageOf(target.group)}.${target.kind}): unknown conversion`
    : `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/api/legacyscheme/scheme.go:30"`;
  throw (
    refuse?.(reason) ??
    badRequest(`${kind} in version ${JSON.stringify(version)} cannot be handled as a ${target.kind}: ${reason}`)
  );
}

/**
 * Rejects a body that is not of the target kind. The last parameter builds the error if the body is the result of a
 * patch.
 */
export function checkBodyKind(
  body: Json,
  target: GroupVersionKind,
  isCustom: boolean,
  refuse?: (reason: string) => ApiError,
): void {
  const reason = findTypeMetaError(body);
  if (reason)
    throw unrecognizedBodyError(
      target.kind,
      `couldn't get version/kind; json parse error: ${reason}`,
      Buffer.from(JSON.stringify(body)),
    );
  if (isCustom) checkCustom(body, target);
  else checkBuiltIn(body, target, refuse);
}
