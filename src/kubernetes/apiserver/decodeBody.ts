// Decodes a request body into an object of the resource's kind: checks the kind and the fields, and applies defaults.

import { deepCopy, type Json } from '#lib/json.ts';
import { type ApiError, badRequest } from '../apimachinery/status.ts';
import { applySchemaDefaults, DecodeError, type DecodeResult, decode } from '../apis/decode.ts';
import { formatGroupVersion, type GroupVersionKind } from '../apis/resources.ts';
import { getSchemaByName, type OpenApiSchema, typeOfKind } from '../apis/schema.ts';
import { checkBodyKind } from './bodyKind.ts';
import { getQueryParam, type RequestContext, type ResourceContext } from './context.ts';

interface Target extends GroupVersionKind {
  typeName: string;
  schema: OpenApiSchema;
  read?(value: Json): DecodeResult;
}

/** Builds the error for a body that does not match its type. */
type DecodeErrorFactory = (reason: string) => ApiError;

const defaultErrorFactory =
  ({ kind, version }: Target): DecodeErrorFactory =>
  (reason) =>
    badRequest(`${kind} in version ${JSON.stringify(version)} cannot be handled as a ${kind}: ${reason}`);

/**
 * Decodes a body. The fieldValidation query parameter determines whether unknown fields cause an error, cause a warning
 * or are ignored.
 */
export function decodeAs(
  context: RequestContext,
  given: Json,
  target: Target,
  createPatchError?: DecodeErrorFactory,
): Json {
  const createError = createPatchError ?? defaultErrorFactory(target);
  // Go decodes null as an empty object.
  const body = given ?? {};
  checkBodyKind(body, target, target.read !== undefined, createPatchError);

  let decoded: DecodeResult;
  try {
    decoded = target.read?.(deepCopy(body)) ?? decode(body, target.typeName, target.schema);
  } catch (error) {
    if (error instanceof DecodeError || error instanceof Error) throw createError(error.message);
    throw error;
  }

  const validation = getQueryParam(context, 'fieldValidation') || 'Warn';
  if (decoded.strict.length > 0 && validation === 'Strict')
    throw createError(`strict decoding error: ${decoded.strict.join(', ')}`);

  if (validation === 'Warn') for (const text of decoded.strict) context.warn(text);
  const object = decoded.value;
  object.apiVersion = formatGroupVersion(target);
  object.kind = target.kind;
  object.metadata ??= {};
  return object;
}

/** Applies the defaults of the schema and the kind, in place. */
export function applyResourceDefaults(context: ResourceContext, object: Json): void {
  if (!context.resource.isCustom) applySchemaDefaults(object, context.resource.schema, context.resource.typeName);
  context.resource.logic.applyDefaults?.(object);
}

/** Decodes the body and applies defaults. Returns a copy that the caller may modify. */
export function decodeObject(
  context: ResourceContext,
  body: Json = context.request.body,
  createError?: DecodeErrorFactory,
): Json {
  const object = decodeAs(context, body, context.resource, createError);
  applyResourceDefaults(context, object);
  return object;
}

/**
 * Decodes the body of an update. A component sends back the stored spec and managedFields with a status update. They
 * were decoded when they were stored, so only the rest is decoded.
 */
export function decodeUpdate(context: ResourceContext): Json {
  const { request, resource, info, server } = context;
  const { body } = request;
  const stored =
    info.subresource === 'status' && request.credential.kind === 'component' && !resource.isCustom
      ? server.storage.get(resource, info.namespace, info.name ?? '')
      : undefined;
  if (!stored?.spec || body?.spec !== stored.spec || body.metadata?.managedFields !== stored.metadata.managedFields)
    return decodeObject(context);

  const object = decodeAs(
    context,
    { ...body, metadata: { ...body.metadata, managedFields: null }, spec: null },
    resource,
  );
  const { apiVersion, kind, metadata, status = {} } = object;
  applySchemaDefaults(status, resource.schema.properties?.status ?? {});
  if (resource.logic.defaultsOnlySpec) return { apiVersion, kind, metadata, spec: stored.spec, status };

  // The defaults of a kind read the spec and assign to it.
  const whole = { apiVersion, kind, metadata, spec: deepCopy(stored.spec), status };
  resource.logic.applyDefaults?.(whole);
  return whole;
}

/** Decodes the body of a subresource that has a separate kind (Binding, Eviction, Scale, TokenRequest). */
export function decodeKind(context: RequestContext, gvk: GroupVersionKind): Json {
  const release = context.server.release();
  const typeName = typeOfKind(gvk.group, gvk.version, gvk.kind, release) ?? '';
  const schema = getSchemaByName(typeName, release) ?? { type: 'object' };
  const object = decodeAs(context, context.request.body, { ...gvk, typeName, schema });
  applySchemaDefaults(object, schema, typeName);
  return object;
}
