// Content negotiation: returns objects in full, as a Table, or as PartialObjectMetadata.
import type { Json } from '#lib/json.ts';
import { isObjectList } from '../apimachinery/object.ts';
import type { ClientWatchEvent } from '../client/index.ts';
import { type ApiHandlerResult, getQueryParam, type ResourceContext } from './context.ts';
import { convertToTable, scaleTable } from './tables.ts';

const meta = 'meta.k8s.io/v1';

const partialOf = (object: Json): Json => ({
  kind: 'PartialObjectMetadata',
  apiVersion: meta,
  metadata: object.metadata,
});

function toPartialMetadata(body: Json): Json {
  return isObjectList(body)
    ? { kind: 'PartialObjectMetadataList', apiVersion: meta, metadata: body.metadata, items: body.items.map(partialOf) }
    : partialOf(body);
}

function table(context: ResourceContext, body: Json): Json {
  const { resource, now, info } = context;
  const columns = info.subresource === 'scale' ? scaleTable : resource;
  return convertToTable(columns, body, now, getQueryParam(context, 'includeObject'));
}

/**
 * Whether the request can be rendered as a Table: the object itself, its status subresource, or the scale subresource
 * of a built-in kind.
 */
const supportsTable = ({ resource, info: { subresource } }: ResourceContext): boolean =>
  subresource === '' || subresource === 'status' || (subresource === 'scale' && !resource.isCustom);

type ResponseTransformer = (context: ResourceContext, body: Json) => Json;
const transformers: Readonly<Record<string, ResponseTransformer>> = {
  table,
  partial: (_, body) => toPartialMetadata(body),
};

const tableVerbs = new Set(['get', 'list']);

/** Converts a response to the representation named in the Accept header. A Status is returned unchanged. */
export function transformResponseForAccept(context: ResourceContext, response: ApiHandlerResult): ApiHandlerResult {
  const accept = context.request.headers?.accept ?? 'json';
  const shape = transformers[accept];
  const isObject = response.body?.metadata && response.body.kind !== 'Status';
  if (!shape || !isObject || !supportsTable(context) || (accept === 'table' && !tableVerbs.has(context.info.verb)))
    return response;
  return { code: response.code, body: shape(context, response.body) };
}

export function transformWatchEventForAccept(
  context: ResourceContext,
  { type, object }: ClientWatchEvent,
): ClientWatchEvent {
  const shape = transformers[context.request.headers?.accept ?? 'json'];
  return shape && type !== 'ERROR' ? { type, object: shape(context, object) } : { type, object };
}
