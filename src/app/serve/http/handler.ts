// Handles one HTTP request: parses it, passes it to the API server and writes the response.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ApiError, createApiError } from '#kubernetes/apimachinery/status.ts';
import { builtInApiOf } from '#kubernetes/apis/resources.ts';
import { parseRequestInfo, queryFlag, type RequestInfo } from '#kubernetes/apiserver/route.ts';
import type { ApiRequest, ApiResponse, RequestHeaders } from '#kubernetes/client/index.ts';
import { newestRelease } from '#releases/index.ts';
import { ApiServerUnreachableError, requireTransport, type ServerContext } from '../serverContext.ts';
import { type DecodedRequestBody, decodeBody, readBody } from './body.ts';
import { type HttpRequestTarget, methodOf, parseImpersonationHeaders, parseRequestTarget } from './incoming.ts';
import { followLog } from './log.ts';
import { negotiateResponseFormat } from './negotiate.ts';
import { defaultResponseFormat, type HttpResponseContext, toErrorResponse, writeApiResponse } from './response.ts';
import { serveWatch } from './watch.ts';

const methodNotAllowed = () =>
  createApiError(405, 'MethodNotAllowed', 'the server does not allow this method on the requested resource', {});

/** Sends the response of Go's HTTP server to a request that it cannot parse. */
function sendBadRequest(response: ServerResponse): void {
  response.writeHead(400, { 'Content-Type': 'text/plain; charset=utf-8', Connection: 'close' });
  response.end('400 Bad Request');
}

export async function handleHttpRequest(
  serverContext: ServerContext,
  incoming: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const exchange: HttpResponseContext = {
    response,
    form: defaultResponseFormat,
    isHead: incoming.method === 'HEAD',
    acceptsGzip: /\bgzip\b/.test(String(incoming.headers['accept-encoding'] ?? '')),
  };
  const target = parseRequestTarget(incoming.url ?? '/');
  if (!target) return sendBadRequest(response);
  try {
    await serveRequest(serverContext, incoming, exchange, target);
  } catch (error) {
    const clientError = await resolveClientError(serverContext, incoming, error);
    if (clientError instanceof ApiServerUnreachableError) return serverContext.unreachable(incoming, response);
    const { code } = toErrorResponse(clientError);
    // Close the connection, because the rest of the body is not read.
    if (code === 413) response.setHeader('Connection', 'close');
    writeApiResponse(exchange, toErrorResponse(clientError));
  }
}

async function serveRequest(
  serverContext: ServerContext,
  incoming: IncomingMessage,
  exchange: HttpResponseContext,
  target: HttpRequestTarget,
): Promise<void> {
  const { headers } = incoming;
  const userAgent = headers['user-agent'] ?? 'unknown';
  const method = methodOf(incoming);
  const bare = { method: method ?? 'GET', path: target.path, query: target.query };
  const info = parseRequestInfo({ ...bare, credential: { kind: 'none' } });
  const impersonate = parseImpersonationHeaders(headers, incoming.rawHeaders);
  const common: RequestHeaders = { userAgent, ...(impersonate ? { impersonate } : {}) };
  if (!method) throw methodNotAllowed();

  const isWatch = info.isResource && info.verb === 'watch' && method === 'GET';
  exchange.form = negotiateResponseFormat({
    path: target.path.replace(/\/+$/, ''),
    accept: String(headers.accept ?? ''),
    userAgent,
    pretty: target.query.pretty?.at(-1),
    watch: isWatch,
  });

  // Aggregated discovery and OpenAPI documents are large and rarely change, so they support ETags.
  if (exchange.form.accept === 'aggregated' || /^\/openapi\/v[23](?:\/|$)/.test(target.path))
    exchange.known = String(headers['if-none-match'] ?? '');
  const requestHeaders: RequestHeaders = { ...common, accept: exchange.form.accept };
  const { body, strict } = await readDecodedBody(incoming, method, info, requestHeaders);
  const request = serverContext.sign(
    { ...bare, headers: requestHeaders, ...(body === undefined ? {} : { body }) },
    incoming,
  );
  if (isWatch) return serveWatch(serverContext, exchange, request);
  if (info.subresource === 'log' && method === 'GET' && queryFlag(target, 'follow'))
    return followLog(serverContext, exchange, request);

  const response = await serverContext.turns.enqueue((cluster) => {
    serverContext.turns.history.recordRequest(info);
    return sendToApiServer(serverContext, cluster, request, info, strict);
  });
  writeApiResponse(exchange, response);
}

/** Returns the error to report. An unauthenticated client gets 401 instead of any other error in its request. */
async function resolveClientError(
  serverContext: ServerContext,
  incoming: IncomingMessage,
  error: unknown,
): Promise<unknown> {
  try {
    const probe = serverContext.sign({ method: 'GET', path: '/version' }, incoming);
    const { code, body } = await serverContext.turns.enqueue((cluster) =>
      requireTransport(serverContext, cluster).request(probe),
    );
    return code === 401 ? new ApiError(body) : error;
  } catch (unreachable) {
    return unreachable;
  }
}

async function readDecodedBody(
  incoming: IncomingMessage,
  method: ApiRequest['method'],
  info: RequestInfo,
  headers: RequestHeaders,
): Promise<{ body: ApiRequest['body']; strict: readonly string[] }> {
  if (method === 'GET') return { body: undefined, strict: [] };
  const resource = info.isResource
    ? builtInApiOf(newestRelease).findByPath(info.group, info.version, info.resource)
    : undefined;
  const kind =
    method === 'DELETE'
      ? ''
      : ((info.subresource ? resource?.subresources.get(info.subresource)?.gvk.kind : resource?.kind) ?? '');
  const read: DecodedRequestBody = decodeBody(
    method,
    incoming.headers['content-type'] ?? '',
    await readBody(incoming),
    kind,
  );
  if (read.contentType) headers.contentType = read.contentType;
  return { body: read.value, strict: read.strict };
}

/**
 * Sends the request to the API server. Duplicate keys exist only in the raw text, which it never sees, so they are
 * reported here like other strict decoding errors.
 */
function sendToApiServer(
  serverContext: ServerContext,
  cluster: Parameters<ServerContext['transport']>[0],
  request: ApiRequest,
  { version, isResource }: RequestInfo,
  strict: readonly string[],
): ApiResponse {
  const validation = [request.query?.fieldValidation ?? 'Warn'].flat().at(-1);
  if (strict.length > 0 && isResource && validation === 'Strict') {
    const kind = request.body?.kind ?? '';
    throw createApiError(
      400,
      'BadRequest',
      `${kind} in version ${JSON.stringify(version)} cannot be handled as a ${kind}: strict decoding error: ${strict.join(', ')}`,
    );
  }
  const given = requireTransport(serverContext, cluster).request(request);
  return strict.length > 0 && validation === 'Warn' && given.code < 400
    ? { ...given, warnings: [...strict, ...given.warnings] }
    : given;
}
