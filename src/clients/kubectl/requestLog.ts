// Request logging for -v=6 and above. Mirrors client-go's debuggingRoundTripper and rest.Request.

import { fnv32a } from '#kubernetes/apimachinery/hash.ts';
import type { ApiRequest } from '#kubernetes/client/index.ts';
import { goQueryEscape, goQuote } from '#lib/go/goFormat.ts';
import { toCompactJson } from '#lib/go/json.ts';
import type { Json } from '#lib/json.ts';
import { clientCommit } from './grammar/commands.ts';
import { formatStructuredLog, logLine, statusLine } from './log.ts';

export interface LoggedExchange {
  request: ApiRequest;
  /** Scheme, host and port. */
  origin: string;
  clientVersion: string;
  code: number;
  body: Json;
  /** Discovery reads many documents in one request; their bodies are not logged. */
  isDiscovery?: boolean;
}

type Headers = Readonly<Record<string, string>>;

const roundTripper = 'round_trippers.go';
const table =
  'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json';
const discovery =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json';

export function buildRequestUrl(server: string, path: string, query: ApiRequest['query'] = {}): string {
  const pairs = Object.entries(query)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([key, value]) => [value].flat().map((each) => `${goQueryEscape(key)}=${goQueryEscape(each)}`));
  return `${server}${path}${pairs.length > 0 ? `?${pairs.join('&')}` : ''}`;
}

/** client-go's feature gates, logged at -v=1 and above before the first request. */
const featureGates = {
  AtomicFIFO: true,
  ClientsAllowCARotation: true,
  ClientsAllowCBOR: false,
  ClientsAllowTLSCacheGC: true,
  ClientsPreferCBOR: false,
  InOrderInformers: true,
  InOrderInformersBatchProcess: true,
  InformerResourceVersion: true,
  UnlockWhileProcessingFIFO: true,
  WatchListClient: true,
};

export const featureGateLines = (at: number): string =>
  Object.entries(featureGates)
    .map(([feature, enabled]) =>
      logLine('I', at, 'envvar.go:195', `"Feature gate default state" feature=${goQuote(feature)} enabled=${enabled}`),
    )
    .join('');

const requestUrl = ({ request, origin }: LoggedExchange): string =>
  buildRequestUrl(origin, request.path, request.query);

function requestHeaders({
  request: { headers, body, credential },
  isDiscovery,
  clientVersion,
}: LoggedExchange): Headers {
  const as = headers?.impersonate;
  return {
    Accept: isDiscovery ? discovery : headers?.accept === 'table' ? table : 'application/json',
    ...(credential.kind === 'token' ? { Authorization: 'Bearer <masked>' } : {}),
    ...(body === undefined ? {} : { 'Content-Type': headers?.contentType ?? 'application/json' }),
    ...(as?.groups.length ? { 'Impersonate-Group': as.groups.join(', ') } : {}),
    ...(as ? { 'Impersonate-User': as.user } : {}),
    'User-Agent': `kubectl/${clientVersion} (linux/amd64) kubernetes/${clientCommit.slice(0, 7)}`,
  };
}

function responseHeaders(logged: LoggedExchange, text: string, at: number): Headers {
  const hex = (part: number): string =>
    fnv32a(`${at}/${logged.request.method}/${logged.request.path}/${part}`).toString(16).padStart(8, '0');
  const id = [0, 1, 2, 3].map(hex).join('');
  return {
    'Audit-Id': `${id.slice(0, 8)}-${id.slice(8, 12)}-4${id.slice(13, 16)}-a${id.slice(17, 20)}-${id.slice(20)}`,
    'Cache-Control': 'no-cache, private',
    'Content-Length': String(Buffer.byteLength(text)),
    'Content-Type': 'application/json',
    Date: new Date(at).toUTCString(),
  };
}

const headerLines = (headers: Headers): string =>
  Object.entries(headers)
    .map(([name, value]) => `${name}: ${value}\n`)
    .join('');

function formatCurlCommand(logged: LoggedExchange): string {
  const headers = Object.entries(requestHeaders(logged)).map(([name, value]) => ` -H ${goQuote(`${name}: ${value}`)}`);
  return `curl -v -X${logged.request.method} ${headers.join('')} '${requestUrl(logged)}'\n`;
}

/** Truncates long bodies. The limit grows with the verbosity level. */
function truncateBody(text: string, level: number): string {
  const most = level >= 10 ? Number.POSITIVE_INFINITY : level === 9 ? 10_240 : 1024;
  return text.length <= most ? text : `${text.slice(0, most)} [truncated ${text.length - most} chars]`;
}

const textOf = (body: Json): string =>
  body === undefined ? '' : typeof body === 'string' ? body : `${toCompactJson(body, false)}\n`;

/** Formats the log lines for one request and its response. */
export function formatRequestLog(level: number, logged: LoggedExchange, at: number): string {
  if (level < 6) return '';
  const line = (where: string, message: string, pairs: Record<string, string | number>): string =>
    logLine('I', at, where, formatStructuredLog(message, pairs));
  const { code, body, request } = logged;
  const whole = { verb: request.method, url: requestUrl(logged) };
  const end = { milliseconds: 1 };
  if (level === 6) return line(`${roundTripper}:632`, 'Response', { ...whole, status: statusLine(code), ...end });

  const headers = headerLines(requestHeaders(logged));
  if (level === 7)
    return (
      line(`${roundTripper}:527`, 'Request', { ...whole, headers }) +
      line(`${roundTripper}:632`, 'Response', { status: statusLine(code), ...end })
    );

  const text = textOf(body);
  const responseFields = { status: statusLine(code), headers: headerLines(responseHeaders(logged, text, at)), ...end };
  const exchange =
    level === 8
      ? line(`${roundTripper}:527`, 'Request', { ...whole, headers }) +
        line(`${roundTripper}:632`, 'Response', responseFields)
      : line(`${roundTripper}:527`, 'Request', { curlCommand: formatCurlCommand(logged) }) +
        line(`${roundTripper}:632`, 'Response', {
          ...whole,
          ...responseFields,
          getConnectionMilliseconds: 0,
          serverProcessingMilliseconds: 1,
        });
  if (logged.isDiscovery) return exchange;

  const bodyLine = (subject: string, each: string): string =>
    line('request.go:1351', `${subject} Body`, { body: truncateBody(each, level) });
  // Only whole objects end with a newline; patches do not.
  const sent = textOf(request.body);
  return (
    bodyLine('Request', request.method === 'PATCH' ? sent.trimEnd() : sent) + exchange + bodyLine('Response', text)
  );
}
