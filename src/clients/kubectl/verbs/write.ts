// Helpers for commands that write objects: request paths, and the query parameters for --dry-run, --field-manager and
// --validate.

import { isReason } from '#kubernetes/apimachinery/status.ts';
import { type PatchType, patchContentTypes } from '#kubernetes/client/patchTypes.ts';
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { CommandError, type KubectlCall } from '../call.ts';
import { buildResourcePath, type RestMapping } from '../factory.ts';
import { getDryRunStrategy } from '../printers/index.ts';
import { normalizeObjectResponse, type ResourceInfo } from '../resources/index.ts';

/** The API path of the object or of one of its subresources. */
export function pathOfInfo(info: Pick<ResourceInfo, 'mapping' | 'namespace' | 'name'>, subresource?: string): string {
  if (!info.name) throw new CommandError('resource name may not be empty');
  return buildResourcePath(info.mapping, info.namespace || undefined, info.name, subresource);
}

export const collectionPath = (mapping: RestMapping, namespace: string): string =>
  buildResourcePath(mapping, namespace || undefined);

/** Converts --validate to the server's fieldValidation parameter. Mirrors cmdutil.GetValidationDirective. */
export function fieldValidation(value: string): string {
  const known: Record<string, string> = {
    true: 'Strict',
    strict: 'Strict',
    warn: 'Warn',
    false: 'Ignore',
    ignore: 'Ignore',
  };
  const found = getOwn(known, value.toLowerCase());
  if (!found)
    throw new CommandError(
      `invalid - validate option ${goQuote(value)}; must be one of: strict (or true), warn, ignore (or false)`,
    );
  return found;
}

/** The query parameters for every write request of this command. */
export function writeQuery({ flags }: Pick<KubectlCall, 'flags'>): Record<string, string> {
  const query: Record<string, string> = {};
  if (flags.has('field-manager') && flags.string('field-manager')) query.fieldManager = flags.string('field-manager');
  if (flags.has('validate')) query.fieldValidation = fieldValidation(flags.string('validate'));
  if (flags.has('dry-run') && getDryRunStrategy({ flags }) === 'server') query.dryRun = 'All';
  return query;
}

/** Creates the object. Drops resourceVersion, because the manifest may have been exported from an existing object. */
export function createInfo(call: KubectlCall, info: ResourceInfo, body: Json, query = writeQuery(call)): Json {
  const { resourceVersion: _, ...metadata } = body.metadata ?? {};
  return call.factory.request('POST', collectionPath(info.mapping, info.namespace), {
    body: { ...body, metadata },
    query,
  });
}

/** A body without a resourceVersion gets the live object's, because custom resources allow no unconditional update. */
export function replaceInfo(
  call: KubectlCall,
  info: ResourceInfo,
  body: Json,
  subresource?: string,
  query = writeQuery(call),
): Json {
  const path = pathOfInfo(info, subresource);
  const live = body.metadata?.resourceVersion ? undefined : call.factory.response('GET', path);
  const resourceVersion = live?.code === 200 ? live.body.metadata?.resourceVersion : undefined;
  const sent = resourceVersion ? { ...body, metadata: { ...body.metadata, resourceVersion } } : body;
  return call.factory.request('PUT', path, { body: sent, query });
}

export function patchInfo(
  call: KubectlCall,
  info: ResourceInfo,
  type: PatchType,
  body: Json,
  options: { subresource?: string; query?: Record<string, string> } = {},
): Json {
  const contentType = patchContentTypes[type];
  try {
    return normalizeObjectResponse(
      call.factory.request('PATCH', pathOfInfo(info, options.subresource), {
        body,
        query: options.query ?? writeQuery(call),
        headers: { contentType },
      }),
    );
  } catch (error) {
    if (!isReason(error, 'UnsupportedMediaType')) throw error;
    const { group, version, kind } = info.mapping;
    throw new CommandError(
      `${contentType} is not supported by ${group ? `${group}/` : ''}${version}, Kind=${kind}: ${errorMessage(error)}`,
    );
  }
}
