// Lazy sources of resource infos: documents in files, named objects and selector queries.

import { ApiError, isNotFound } from '#kubernetes/apimachinery/status.ts';
import { toError } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { buildResourcePath, type RestMapping } from '../discovery/mapping.ts';
import type { KubectlRequestOptions } from '../factoryTypes.ts';
import { readManifestText } from '../textFiles.ts';
import { readDocumentInfos } from './documents.ts';
import type { ResourceBuilderContext, ResourceSourceItem } from './infos.ts';
import { normalizeObjectResponse } from './lists.ts';
import type { ResourceBuilderOptions, ResourceInfo } from './types.ts';

/** One file, stream, name or selector. More items may follow an error. */
export type ResourceSource = () => Iterable<ResourceSourceItem>;

/** Yields the documents of the text that `read` returns, or the error that it throws. */
export function lazyTextSource(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  read: () => string,
  source: string,
): ResourceSource {
  return function* () {
    let text: string;
    try {
      text = read();
    } catch (error) {
      yield { error: toError(error) };
      return;
    }
    yield* readDocumentInfos(context, options, text, source);
  };
}

/** Yields the documents of a file. */
export const fileSource = (
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  path: string,
): ResourceSource => lazyTextSource(context, options, () => readManifestText(context.environment, path), path);

/** Yields the documents of text that has already been read: stdin, a URL or a kustomization. */
export const textSource =
  (context: ResourceBuilderContext, options: ResourceBuilderOptions, text: string, source: string): ResourceSource =>
  () =>
    readDocumentInfos(context, options, text, source);

/** Yields a named object, which is fetched later if at all. */
export const nameSource =
  (mapping: RestMapping, namespace: string, name: string): ResourceSource =>
  () => [
    {
      info: {
        mapping,
        namespace: mapping.namespaced ? namespace : '',
        name,
        object: undefined,
        source: '',
      },
    },
  ];

function requestOptions(options: ResourceBuilderOptions, query: Record<string, string> = {}): KubectlRequestOptions {
  const fullQuery = options.wholeObjects ? { ...query, includeObject: 'Object' } : query;
  return { query: fullQuery, ...(options.accept ? { headers: { accept: options.accept } } : {}) };
}

/**
 * Fetches the object that an info names. If its namespace does not exist, reports the namespace as not found instead.
 */
export function fetchObject(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  info: ResourceInfo,
): Json {
  try {
    return normalizeObjectResponse(
      context.factory.request(
        'GET',
        buildResourcePath(info.mapping, info.namespace, info.name, options.subresource),
        requestOptions(options),
      ),
    );
  } catch (error) {
    if (isNotFound(error) && info.namespace && info.namespace !== 'default') {
      const response = context.factory.response('GET', `/api/v1/namespaces/${info.namespace}`);
      if (response.code === 404) throw new ApiError(response.body);
    }
    throw error;
  }
}

function selectorFailure(error: unknown, options: ResourceBuilderOptions, mapping: RestMapping): Error {
  if (!(error instanceof ApiError) || (error.reason !== 'BadRequest' && error.reason !== 'NotFound'))
    return toError(error);
  const resource = goQuote(`${mapping.group}/${mapping.version}, Resource=${mapping.resource}`);
  const { labelSelector = '', fieldSelector = '' } = options;
  const subject =
    labelSelector || fieldSelector
      ? `find ${resource} that match label selector ${goQuote(labelSelector)}, field selector ${goQuote(fieldSelector)}`
      : `list ${resource}`;
  return new ApiError({ ...error.status, message: `Unable to ${subject}: ${error.message}` });
}

/** Yields the pages of a list request with the selectors. */
export function selectorSource(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  mapping: RestMapping,
  namespace: string,
): ResourceSource {
  return function* () {
    const query: Record<string, string> = {};
    if (options.labelSelector) query.labelSelector = options.labelSelector;
    if (options.fieldSelector) query.fieldSelector = options.fieldSelector;
    if (options.chunkSize) query.limit = String(options.chunkSize);
    for (;;) {
      let list: Json;
      try {
        list = context.factory.request('GET', buildResourcePath(mapping, namespace), requestOptions(options, query));
      } catch (error) {
        yield { error: selectorFailure(error, options, mapping) };
        return;
      }
      yield { info: { mapping, namespace: mapping.namespaced ? namespace : '', name: '', object: list, source: '' } };
      if (!list.metadata?.continue) return;
      query.continue = list.metadata.continue;
    }
  };
}

/** Returns a copy of the object with its namespace set, or removed if `namespace` is empty. */
export function withNamespace(object: Json, namespace: string): Json {
  // Leaves lists, unfetched objects and null metadata unchanged.
  if (object === undefined || object.metadata === null || Array.isArray(object.items)) return object;
  const copy = deepCopy(object);
  copy.metadata = { ...copy.metadata };
  if (namespace) copy.metadata.namespace = namespace;
  else delete copy.metadata.namespace;
  return copy;
}
