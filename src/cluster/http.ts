// Serves the API over HTTP to programs in containers.

import { toWireFormat } from '#kubernetes/apis/fieldOrder.ts';
import { parseRequestBody, parseRequestHeaders } from '#kubernetes/client/httpRequest.ts';
import type { ApiRequest, ApiResponse, Transport } from '#kubernetes/client/index.ts';
import { RequestTimeoutError } from '#kubernetes/client/requestTimeout.ts';
import { stringifyJson } from '#lib/go/int64.ts';
import type { WebRequest, WebResponse } from '#lib/wire/index.ts';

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
    ...(body === undefined ? {} : { body: parseRequestBody(body) }),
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
