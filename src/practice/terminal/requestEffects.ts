// Reports the write requests of a user's command to its log.
import { findBuiltInByName, formatGroupResource } from '#kubernetes/apis/resources.ts';
import { parseRequestInfo } from '#kubernetes/apiserver/route.ts';
import type { ApiRequest, ApiResponse } from '#kubernetes/client/index.ts';
import type { EffectLog, WriteRequest } from '#lib/effects.ts';

const verbs = { POST: 'create', PUT: 'update', PATCH: 'patch', DELETE: 'delete' } as const;

/** These requests are POSTs that store nothing. */
const reviewGroups = ['authentication.k8s.io', 'authorization.k8s.io'];
const transientSubresources = ['token', 'portforward', 'proxy'];

const findText = (...values: unknown[]): string | undefined =>
  values.find((value): value is string => typeof value === 'string' && value !== '');

function describeWrite(request: ApiRequest, { code, body }: ApiResponse): WriteRequest | undefined {
  // The server has refused a path that it cannot decode.
  if (request.method === 'GET' || (code >= 400 && request.path.includes('%'))) return undefined;
  const info = parseRequestInfo(request);
  if (!info.isResource || reviewGroups.includes(info.group) || transientSubresources.includes(info.subresource))
    return undefined;

  const resource = formatGroupResource(info);
  const stored = body?.kind === 'Status' || info.subresource ? undefined : body;
  const sent = request.method === 'DELETE' || info.subresource ? undefined : request.body;
  const isDryRun = request.query?.dryRun ?? (request.body?.deleteOptions ?? request.body)?.dryRun;
  return {
    verb: verbs[request.method],
    kind: findText(findBuiltInByName(resource)?.kind, stored?.kind, sent?.kind) ?? resource,
    resource,
    subresource: info.subresource || undefined,
    namespace: resource === 'namespaces' ? undefined : info.namespace,
    name: findText(info.name, stored?.metadata?.name, sent?.metadata?.name),
    outcome: code >= 400 ? 'refused' : isDryRun ? 'dryRun' : 'accepted',
  };
}

export function logRequest(effects: EffectLog, request: ApiRequest, response: ApiResponse): void {
  if (/\/pods\/[^/]+\/(exec|attach|log)$/.test(request.path)) effects.noteContainerOutput();
  else {
    const write = describeWrite(request, response);
    if (write) effects.addWrite(write);
  }
}
