// Retries requests and interprets responses as client-go does (upstream: rest/with_retry.go and rest/request.go).

import type { ApiHttpRequest, ApiHttpResponse } from '#kubernetes/client/http.ts';
import { tryOr } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { isObject } from '#lib/json.ts';
import { SessionError } from '#practice/session/index.ts';
import type { NetworkFailure } from './syncHttpClient.ts';

const maxRetries = 10;
const longestText = 2048;

/** Returns the seconds to wait before the next attempt, or undefined if the result is final. */
function retryDelay(method: ApiHttpRequest['method'], reply: ApiHttpResponse | NetworkFailure): number | undefined {
  // Other methods are not repeated after a lost connection, because the server may have processed the request.
  if (!('status' in reply)) return method === 'GET' && ['ECONNRESET', 'EPIPE'].includes(reply.code) ? 1 : undefined;
  const retryAfter = reply.headers?.['Retry-After'] ?? '';
  return (reply.status === 429 || reply.status >= 500) && /^\d+$/.test(retryAfter) ? Number(retryAfter) : undefined;
}

export function sendWithRetries(
  method: ApiHttpRequest['method'],
  send: () => ApiHttpResponse | NetworkFailure,
  sleep: (milliseconds: number) => void,
): ApiHttpResponse | NetworkFailure {
  for (let retries = 0; ; retries++) {
    const reply = send();
    const seconds = retries < maxRetries ? retryDelay(method, reply) : undefined;
    if (seconds === undefined) return reply;
    sleep(seconds * 1000);
  }
}

/** Upstream: NewGenericServerResponse. Where there is no message, the text of the response is used. */
const genericFailures: Readonly<Record<number, readonly [reason: string, message?: string]>> = {
  400: ['BadRequest', 'the server rejected our request for an unknown reason'],
  401: ['Unauthorized', 'the server has asked for the client to provide credentials'],
  403: ['Forbidden'],
  404: ['NotFound', 'the server could not find the requested resource'],
  405: ['MethodNotAllowed', 'the server does not allow this method on the requested resource'],
  406: ['NotAcceptable'],
  409: ['Conflict', 'the server reported a conflict'],
  415: ['UnsupportedMediaType'],
  422: ['Invalid', 'the server rejected our request due to an error in our request'],
  429: ['TooManyRequests', 'the server has received too many requests and has asked us to try again later'],
  503: ['ServiceUnavailable', 'the server is currently unable to handle the request'],
  504: [
    'Timeout',
    'the server was unable to return a response in the time allotted, but may still be processing the request',
  ],
};

function toStatus({ status: code, body }: ApiHttpResponse, contentType: string): string {
  const text = contentType === '' || contentType.startsWith('text/') ? body.slice(0, longestText).trim() : 'unknown';
  const fallback =
    code >= 500
      ? ['InternalError', `an error on the server (${goQuote(text)}) has prevented the request from succeeding`]
      : ['', `the server responded with the status code ${code} but did not return more information`];
  const [reason, message = text] = genericFailures[code] ?? fallback;
  return JSON.stringify({ kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason, code });
}

function parseObject(text: string): Record<string, unknown> | undefined {
  const value = tryOr(() => JSON.parse(text), undefined);
  return isObject(value) ? value : undefined;
}

/** Logs, proxied requests, watches and health checks do not return a single JSON object. */
const returnsObject = (path: string): boolean =>
  /^\/(?:apis?|version)(?:[/?]|$)/.test(path) &&
  !/\/(?:pods|services|nodes)\/[^/]+\/(?:log|proxy)(?:[/?]|$)|[?&]watch=(?:true|1)\b/.test(path);

/**
 * Turns every failure into a Status. Throws if a successful response did not come from an API server, such as a login
 * page.
 */
export function checkResponse(server: string, path: string, reply: ApiHttpResponse): ApiHttpResponse {
  const contentType = reply.headers?.['Content-Type'] ?? '';
  const object = parseObject(reply.body);
  if (reply.status >= 400) return object?.kind === 'Status' ? reply : { ...reply, body: toStatus(reply, contentType) };
  const isRedirect = reply.status >= 300;
  if (!isRedirect && (!returnsObject(path) || object?.kind !== undefined || (object && path.startsWith('/version'))))
    return reply;
  const received = isRedirect
    ? `a redirect to ${reply.headers?.Location}`
    : contentType.split(';')[0] || 'no content type';
  throw new SessionError(
    `The response from ${server} is not a Kubernetes API response (status ${reply.status}, ${received}). Check the server address, and whether a login page or proxy is in front of the API server.`,
  );
}
