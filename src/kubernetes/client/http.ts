// A Transport over HTTP: encodes API requests and decodes responses, independent of the underlying network.
import { parseJson, stringifyJson } from '#lib/go/int64.ts';
import type { ApiRequest, ApiResponse, ClientWatchEvent, RequestHeaders, Transport, WatchCursor } from './types.ts';

export interface ApiHttpRequest {
  method: ApiRequest['method'];
  /** Includes the query string. */
  path: string;
  headers: Record<string, string>;
  body?: string;
}

export interface ApiHttpResponse {
  status: number;
  headers?: Readonly<Record<string, string>>;
  body: string;
}

const group = 'g=meta.k8s.io;v=v1';
const accepts: Readonly<Record<NonNullable<RequestHeaders['accept']>, string>> = {
  json: 'application/json',
  table: `application/json;as=Table;${group}`,
  partial: `application/json;as=PartialObjectMetadataList;${group}`,
  aggregated: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList',
};

function toHttpRequest({ method, path, query = {}, headers = {}, body, credential }: ApiRequest): ApiHttpRequest {
  const search = new URLSearchParams(
    Object.entries(query).flatMap(([name, value]) =>
      [value].flat().map((each): [string, string] => [name, String(each)]),
    ),
  ).toString();
  const { accept = 'json', contentType = 'application/json', impersonate, userAgent = 'kubectl' } = headers;
  return {
    method,
    path: search ? `${path}?${search}` : path,
    headers: {
      Accept: accepts[accept],
      'User-Agent': userAgent,
      ...(credential.kind === 'token' ? { Authorization: `Bearer ${credential.token}` } : {}),
      ...(body === undefined ? {} : { 'Content-Type': contentType }),
      ...(impersonate
        ? {
            'Impersonate-User': impersonate.user,
            ...(impersonate.groups.length > 0 ? { 'Impersonate-Group': impersonate.groups.join(',') } : {}),
          }
        : {}),
    },
    ...(body === undefined ? {} : { body: typeof body === 'string' ? body : stringifyJson(body) }),
  };
}

/** Extracts the messages from a `Warning: 299 - "text"` header. */
const parseWarnings = (header = ''): string[] =>
  [...header.matchAll(/299 - "((?:[^"\\]|\\.)*)"/g)].map(([, text = '']) => text.replace(/\\(.)/g, '$1'));

const isWatch = ({ query }: ApiRequest): boolean => ['true', '1'].includes(String(query?.watch));

const bodyOf = (text: string): ApiResponse['body'] => (/^\s*[{["]/.test(text) ? parseJson(text) : text);

/**
 * `send` delivers a request to the server with the given credential. A watch response contains the events so far, one
 * per line.
 */
export function createHttpTransport(
  send: (request: ApiHttpRequest, from: ApiRequest['credential']) => ApiHttpResponse,
): Transport {
  const roundTrip = (request: ApiRequest): ApiHttpResponse => send(toHttpRequest(request), request.credential);
  return {
    request(request) {
      const { status, headers, body } = roundTrip(request);
      const watch =
        isWatch(request) && status < 400
          ? { watch: { request, resourceVersion: String(request.query?.resourceVersion ?? '') } }
          : undefined;
      return {
        code: status,
        body: watch ? undefined : bodyOf(body),
        warnings: parseWarnings(headers?.Warning),
        ...watch,
      };
    },
    poll(cursor: WatchCursor) {
      const { body } = roundTrip({
        ...cursor.request,
        query: { ...cursor.request.query, resourceVersion: cursor.resourceVersion },
      });
      const events = body
        .split('\n')
        .filter(Boolean)
        .map((line) => parseJson(line) as ClientWatchEvent);
      const seen = events.map(({ object }) => Number(object?.metadata?.resourceVersion ?? 0));
      return {
        events,
        cursor: { ...cursor, resourceVersion: String(Math.max(Number(cursor.resourceVersion), ...seen) || '') },
      };
    },
  };
}
