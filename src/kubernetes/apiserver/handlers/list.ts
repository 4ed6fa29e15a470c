// The list handler: returns the objects that match the selectors, at the latest or an earlier revision, optionally
// paginated.

import type { KubeObject } from '../../apimachinery/object.ts';
import { badRequest, expired } from '../../apimachinery/status.ts';
import { formatGroupVersion } from '../../apis/resources.ts';
import { CompactedError } from '../../etcd/index.ts';
import { type ApiHandlerResult, getQueryParam, type ResourceContext } from '../context.ts';
import { type ContinueToken, decodeContinue, encodeContinue, expiredContinueError } from '../continueToken.ts';
import {
  type ParsedListOptions,
  parseListOptions,
  parseResourceVersion,
  tooLargeRevisionError,
} from '../listOptions.ts';
import { registryHooksOf } from '../registry/index.ts';
import { buildSelectionPredicate } from '../selectors.ts';
import { toServed } from './read.ts';

/** Returns the exact revision to list at, or undefined for the latest. */
function exactRevision(
  context: ResourceContext,
  { match, resourceVersion, limit }: ParsedListOptions,
  token: ContinueToken | undefined,
): number | undefined {
  if (token) {
    if (resourceVersion && resourceVersion !== '0')
      throw badRequest('specifying resource version is not allowed when using continue');
    return token.revision > 0 ? token.revision : undefined;
  }
  const requestedRevision = parseResourceVersion(context, resourceVersion, 'list');
  const { revision } = context.server.storage.etcd;
  if (requestedRevision > revision) throw tooLargeRevisionError(requestedRevision, revision);
  // Legacy behavior from before resourceVersionMatch: with a limit, the revision is exact.
  const isExact = match === 'Exact' || (match === '' && limit > 0 && requestedRevision > 0);
  return isExact ? requestedRevision : undefined;
}

function objectsAt(context: ResourceContext, revision: number, token: ContinueToken | undefined): KubeObject[] {
  const { resource, info, server } = context;
  try {
    return server.storage.listAt(resource, info.namespace, revision);
  } catch (error) {
    if (!(error instanceof CompactedError)) throw error;
    throw token ? expiredContinueError(token) : expired('The resourceVersion for the provided list is too old.');
  }
}

/** Returns the objects to filter. If the field selector names a single object, it is fetched by key. */
function candidates(
  context: ResourceContext,
  revision: number | undefined,
  token: ContinueToken | undefined,
): KubeObject[] {
  const { resource, info, server, request } = context;
  if (revision !== undefined && revision !== server.storage.etcd.revision) return objectsAt(context, revision, token);
  const [, name] = /^metadata\.name=([^,=!\\]+)$/.exec(String(request.query?.fieldSelector ?? '')) ?? [];
  if (name === undefined || (resource.namespaced && info.namespace === undefined))
    return server.storage.list(resource, info.namespace);
  const found = server.storage.get(resource, info.namespace, name);
  return found ? [found] : [];
}

export function handleList(context: ResourceContext): ApiHandlerResult {
  const { resource, info, server } = context;
  const options = parseListOptions(context);
  const matches = buildSelectionPredicate(context);
  const token = options.continue ? decodeContinue(options.continue) : undefined;
  const revision = exactRevision(context, options, token);
  const all = registryHooksOf(resource).list?.(context) ?? candidates(context, revision, token);
  const keyOf = ({ metadata }: KubeObject): string =>
    resource.namespaced && info.namespace === undefined ? `${metadata.namespace}/${metadata.name}` : metadata.name;
  const found = all.filter((object) => matches(object) && (!token || keyOf(object) >= token.start));

  // A list served from the watch cache (resourceVersion=0) is not paginated.
  const isPaged = options.limit > 0 && !(options.resourceVersion === '0' && !token);
  const items = (isPaged ? found.slice(0, options.limit) : found).map((object) => toServed(resource, object));
  const listRevision = revision ?? server.storage.etcd.revision;
  const metadata: Record<string, unknown> = {};
  const last = items.at(-1);
  if (last && items.length < found.length) {
    metadata.continue = encodeContinue({ start: `${keyOf(last)}\u0000`, revision: listRevision });
    // With a selector, the number of remaining items is unknown without scanning them, so it is omitted.
    if (!getQueryParam(context, 'labelSelector') && !getQueryParam(context, 'fieldSelector'))
      metadata.remainingItemCount = found.length - items.length;
  }

  metadata.resourceVersion = String(listRevision);
  return {
    code: 200,
    body: { kind: `${resource.kind}List`, apiVersion: formatGroupVersion(resource), metadata, items },
  };
}
