// Serves the API over HTTP to programs in containers.
import { toWireFormat } from '#kubernetes/apis/fieldOrder.ts';
import type { ApiRequest, ApiResponse, RequestHeaders, Transport } from '#kubernetes/client/index.ts';
import { RequestTimeoutError } from '#kubernetes/client/requestTimeout.ts';
import type { WebResponse, WebRequest } from '#lib/wire/index.ts';
import { parseJson, stringifyJson } from '#lib/go/int64.ts';

/** Parses the request headers other than the credentials. */
function parseRequestHeaders(given: WebRequest['headers']): RequestHeaders {
  const header = (name: string): string =>
    Object.entries(given).find(([each]) => each.toLowerCase() === name)?.[1] ?? '';
  const as = /as=(\w+)/.exec(header('accept'))?.[1] ?? '';
  const accept =
    (
      {
        Table: 'table',
        PartialObjectMetadata: 'partial',
        PartialObjectMetadataList: 'partial',
        APIGroupDiscoveryList: 'aggregated',
      } as const
    )[as] ?? 'json';
  const contentType = header('content-type').split(';')[0] as NonNullable<RequestHeaders['contentType']>;
  const user = header('impersonate-user');
  return {
    accept,
    ...(contentType.startsWith('application/') ? { contentType } : {}),
    ...(header('user-agent') ? { userAgent: header('user-agent') } : {}),
    ...(user ? { impersonate: { user, groups: header('impersonate-group').split(',').filter(Boolean) } } : {}),
  };
}

/** Sends a request, and converts a timeout into an immediate response because these callers cannot wait. */
function requestWithoutWaiting(server: Transport, request: ApiRequest): ApiResponse {
  try {
    return server.request(request);
  } catch (error) {
    if (!(error instanceof RequestTimeoutError)) throw error;
    return typeof error.outcome === 'string' ? { code: 504, body: `${error.outcome}\n`, warnings: [] } : error.outcome;
  }
}

export function handleApiHttpRequest(
  server: Transport,
  { method, path, headers, body, tls, certificate, isImagined }: WebRequest,
): WebResponse {
  if (!tls) return { status: 400, body: 'Client sent an HTTP request to an HTTPS server.\n' };
  const [pathname = '/', search = ''] = path.split('?');
  const token = /^Bearer (.+)$/.exec(
    Object.entries(headers).find(([name]) => name.toLowerCase() === 'authorization')?.[1] ?? '',
  )?.[1];
  const skipsDryRun = method === 'GET' || !isImagined;
  const query = { ...Object.fromEntries(new URLSearchParams(search)), ...(skipsDryRun ? {} : { dryRun: 'All' }) };
  const credential: ApiRequest['credential'] = token
    ? { kind: 'token', token }
    : certificate
      ? { kind: 'certificate', certificate }
      : { kind: 'none' };
  const response = requestWithoutWaiting(server, {
    method: method as ApiRequest['method'],
    path: pathname,
    query,
    credential,
    headers: parseRequestHeaders(headers),
    ...(body === undefined ? {} : { body: parseBody(body) }),
  });
  // A watch over HTTP returns the events so far, one per line.
  if (response.watch)
    return {
      status: 200,
      body: server
        .poll(response.watch)
        .events.map((event) => `${stringifyJson(event)}\n`)
        .join(''),
    };
  const warnings = response.warnings.map((text) => `299 - ${JSON.stringify(text)}`).join(', ');
  return {
    status: response.code,
    ...(warnings ? { headers: { Warning: warnings } } : {}),
    body: typeof response.body === 'string' ? response.body : stringifyJson(toWireFormat(response.body), 2),
  };
}

/** Invalid JSON is passed through as a string, for the API server to reject. */
function parseBody(text: string): ApiRequest['body'] {
  try {
    return parseJson(text);
  } catch {
    return text;
  }
}
