// Derives the verb and target resource from a request's method and path. Mirrors RequestInfo in
// k8s.io/apiserver/pkg/endpoints/request.

import { hasAtLeast } from '#lib/tuples.ts';
import type { ApiRequest } from '../client/index.ts';

export type RequestVerb = 'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'delete' | 'deletecollection';

export interface RequestInfo {
  isResource: boolean;
  verb: RequestVerb;
  path: string;
  group: string;
  version: string;
  resource: string;
  subresource: string;
  namespace: string | undefined;
  name: string | undefined;
  /** The path after the subresource, such as `a/b` in `pods/x/proxy/a/b`. */
  rest: string;
}

const methodVerbs: Record<ApiRequest['method'], RequestVerb> = {
  GET: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
};

type Query = Pick<ApiRequest, 'query'>;

/** Returns a query parameter's value, or the first value if it is repeated. */
export function queryValue(request: Query, name: string): string | undefined {
  const value = request.query?.[name];
  return typeof value === 'string' || value === undefined ? value : value[0];
}

/** A boolean parameter is true when present, unless its value is "false" or "0". */
export function queryFlag(request: Query, name: string): boolean {
  const value = queryValue(request, name);
  return value !== undefined && !['false', '0'].includes(value.toLowerCase());
}

export function parseRequestInfo(request: ApiRequest): RequestInfo {
  const parts: string[] = [];
  for (const part of request.path.split('/'))
    if (part !== '') parts.push(part.includes('%') ? decodeURIComponent(part) : part);

  const info: RequestInfo = {
    isResource: false,
    verb: methodVerbs[request.method],
    path: request.path,
    group: '',
    version: '',
    resource: '',
    subresource: '',
    namespace: undefined,
    name: undefined,
    rest: '',
  };
  const prefix = parts.shift();
  const isCore = prefix === 'api' && parts.length >= 2;
  const isGroup = prefix === 'apis' && parts.length >= 3;
  if (!isCore && !isGroup) return info;

  info.isResource = true;
  if (isGroup) info.group = parts.shift() as string;
  info.version = parts.shift() as string;
  if (parts[0] === 'watch') {
    parts.shift();
    info.verb = 'watch';
  }

  // /namespaces/NAME is the Namespace itself. /namespaces/NAME/RESOURCE is a namespaced resource, except for the
  // Namespace's status and finalize subresources.
  if (parts[0] === 'namespaces' && hasAtLeast(parts, 3) && !['status', 'finalize'].includes(parts[2])) {
    info.namespace = parts[1];
    parts.splice(0, 2);
  }

  info.resource = parts[0] ?? '';
  info.name = parts[1];
  info.subresource = parts[2] ?? '';
  if (parts.length > 3) info.rest = parts.slice(3).join('/');
  if (info.resource === 'namespaces' && info.group === '' && info.name !== undefined) info.namespace = info.name;
  refineVerb(info, request);
  return info;
}

function refineVerb(info: RequestInfo, request: ApiRequest): void {
  if (info.name === undefined && info.verb === 'get') info.verb = 'list';
  if (info.name === undefined && info.verb === 'delete') info.verb = 'deletecollection';
  if (info.verb === 'list' && queryFlag(request, 'watch')) info.verb = 'watch';
}
