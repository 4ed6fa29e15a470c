// Produces nginx's response to a request, along with its access and error log lines.

import type { ContainerRequest, ContainerResponse, ContainerStartContext } from '../../program.ts';
import { formatGoLogTime } from '../timestamps.ts';
import type { NginxConfiguration } from './configuration.ts';
import {
  isAuthenticated,
  isClientAllowed,
  type NginxContentResult,
  proxyPass,
  serveStatic,
  tryFiles,
} from './content.ts';
import { buildNginxHeaders } from './headers.ts';
import { findNamedLocation, selectLocation, selectServer } from './locations.ts';
import { defaultAccessLog, defaultErrorLog, resolveLog } from './logFiles.ts';
import { renderStatusPage } from './pages.ts';
import {
  expandVariables,
  getConnectionNumber,
  getSetting,
  getSettingList,
  hostOf,
  type NginxRequestContext,
} from './requestContext.ts';
import { isRedirect, type NginxRewriteResult, runRewriteDirectives } from './rewrite.ts';
import type { NginxDirective } from './syntax.ts';

/** After this many internal redirects, the request is treated as a redirection cycle. */
const maxInternalRedirects = 10;

function buildStatusPage(status: number, { version, ...exchange }: NginxRequestContext): ContainerResponse {
  const body = renderStatusPage(
    status,
    getSetting(exchange, 'server_tokens')?.[0] === 'off' ? 'nginx' : `nginx/${version}`,
  );
  return body === undefined ? { status, body: '' } : { status, body, headers: { 'Content-Type': 'text/html' } };
}

/** Makes a redirect's Location an absolute URL. */
const toAbsoluteUrl = (exchange: NginxRequestContext, location: string): string => {
  if (!location.startsWith('/')) return location;
  const port = exchange.port === (exchange.request.tls ? 443 : 80) ? '' : `:${exchange.port}`;
  return `http${exchange.request.tls ? 's' : ''}://${hostOf(exchange)}${port}${location}`;
};

function handleReturn(
  exchange: NginxRequestContext,
  { status, text }: Extract<NginxRewriteResult, { sort: 'return' }>,
): NginxContentResult {
  if (isRedirect(status)) return { status, location: text ?? '' };
  if (text === undefined) return { status };
  return {
    answer: {
      status,
      body: text,
      headers: { 'Content-Type': getSetting(exchange, 'default_type')?.[0] ?? 'text/plain' },
    },
  };
}

function generateContent(exchange: NginxRequestContext, location: NginxDirective | undefined): NginxContentResult {
  if (!isClientAllowed(exchange)) return { status: 403 };
  if (!isAuthenticated(exchange)) return { status: 401 };

  const files = getSetting({ levels: exchange.levels.slice(0, -1) }, 'try_files');
  const elsewhere = files && tryFiles(exchange, files, location);
  if (elsewhere) return elsewhere;

  const inner = { levels: location ? exchange.levels.slice(0, -2) : [] };
  const target = getSetting(inner, 'proxy_pass') ?? getSetting(inner, 'grpc_pass');
  if (target) return proxyPass(exchange, target[0] as string, location);

  const other = getSetting(inner, 'fastcgi_pass') ?? getSetting(inner, 'uwsgi_pass');
  if (other) return proxyPass(exchange, `fastcgi://${other[0]}`, location);
  if (getSetting(inner, 'stub_status'))
    return {
      answer: {
        status: 200,
        body: 'Active connections: 1 \nserver accepts handled requests\n 1 1 1 \nReading: 0 Writing: 1 Waiting: 0 \n',
        headers: { 'Content-Type': 'text/plain' },
      },
    };

  return exchange.request.method === 'POST' ? { status: 405 } : serveStatic(exchange, location);
}

/** Processes one location: first its rewrite directives, then its content. */
function processLocation(
  exchange: NginxRequestContext,
  location: NginxDirective | undefined,
): NginxContentResult | 'again' {
  const { server, configuration } = exchange;
  exchange.levels = [...(location ? [location.block ?? []] : []), server.block, configuration.http];
  const turn = location ? runRewriteDirectives(exchange, location.block ?? []) : ({ sort: 'stay' } as const);
  if (turn.sort === 'again') return 'again';
  return turn.sort === 'return' ? handleReturn(exchange, turn) : generateContent(exchange, location);
}

function resolveRequest(
  exchange: NginxRequestContext,
  first?: NginxDirective,
): Exclude<NginxContentResult, { uri: string }> {
  let location = first;
  for (let i = 0; i < maxInternalRedirects; i++) {
    const found = processLocation(exchange, location ?? selectLocation(exchange, exchange.server.block));
    location = undefined;
    if (found === 'again') continue;
    if (!('uri' in found)) return found;
    if (found.uri.startsWith('@')) location = findNamedLocation(exchange, found.uri);
    else [exchange.uri = '', exchange.args = exchange.args] = found.uri.split('?');
  }
  exchange.errors.push(`rewrite or internal redirection cycle while processing "${exchange.uri}"`);
  return { status: 500 };
}

/** Returns the response that `error_page` configures for a status, applying any `=code` override. */
function resolveErrorPage(exchange: NginxRequestContext, status: number): ContainerResponse | undefined {
  const { args } =
    getSettingList(exchange, 'error_page').find((each) => each.args.slice(0, -1).includes(String(status))) ?? {};
  if (!args) return undefined;

  const given = args.find((word) => word.startsWith('='));
  const uri = expandVariables(exchange, args.at(-1) as string);
  if (/^https?:/.test(uri)) return { ...buildStatusPage(302, exchange), headers: { Location: uri } };

  const named = uri.startsWith('@') ? findNamedLocation(exchange, uri) : undefined;
  if (!named) exchange.uri = uri;

  const { errors } = exchange;
  exchange.errors = [];

  const found = resolveRequest(exchange, named);
  exchange.errors = [...errors, ...exchange.errors];
  if (!('answer' in found)) return undefined;

  return { ...found.answer, status: given === undefined ? status : Number(given.slice(1)) || found.answer.status };
}

function buildResponse(exchange: NginxRequestContext): ContainerResponse {
  const turn = runRewriteDirectives(exchange, exchange.server.block);
  const found = turn.sort === 'return' ? handleReturn(exchange, turn) : resolveRequest(exchange);
  if ('answer' in found && (found.answer.status < 400 || getSetting(exchange, 'proxy_intercept_errors')?.[0] !== 'on'))
    return found.answer;

  const status = 'answer' in found ? found.answer.status : (found as { status: number }).status;
  const page = buildStatusPage(status, exchange);
  if ('location' in found && found.location !== undefined)
    return { ...page, headers: { ...page.headers, Location: toAbsoluteUrl(exchange, found.location) } };

  const realm: Record<string, string> =
    status === 401 ? { 'WWW-Authenticate': `Basic realm="${getSetting(exchange, 'auth_basic')?.[0] ?? ''}"` } : {};
  const own = resolveErrorPage(exchange, status) ?? page;
  return { ...own, headers: { ...own.headers, ...realm } };
}

/** `add_header` applies only to success and redirect responses, unless it specifies `always`. */
function withHeaders(exchange: NginxRequestContext, { headers = {}, ...answer }: ContainerResponse): ContainerResponse {
  const { version } = exchange;
  const isSuccess = [200, 201, 204, 206, 301, 302, 303, 304, 307, 308].includes(answer.status);
  const added = getSettingList(exchange, 'add_header').filter(({ args }) => isSuccess || args[2] === 'always');
  const name = getSetting(exchange, 'server_tokens')?.[0] === 'off' ? 'nginx' : `nginx/${version}`;
  return {
    ...answer,
    headers: buildNginxHeaders(exchange.request, {
      Server: name,
      ...headers,
      ...Object.fromEntries(
        added
          .map(({ args }) => [args[0] as string, expandVariables(exchange, args[1] as string)])
          .filter(([, value]) => value !== ''),
      ),
    }),
  };
}

const combined =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';

const levels = ['debug', 'info', 'notice', 'warn', 'error', 'crit', 'alert', 'emerg'];

function buildLogLines(exchange: NginxRequestContext): Pick<ContainerResponse, 'logs' | 'appends'> {
  const { configuration, start, at, request, server, errors } = exchange;
  const [errorPath = defaultErrorLog, least = 'error'] =
    getSetting({ levels: [...exchange.levels, configuration.main] }, 'error_log') ?? [];
  const about = `client: ${request.client}, server: ${server.names[0]}, request: "${request.method} ${request.path} ${request.protocol ?? 'HTTP/1.1'}"`;
  const prefix = `${formatGoLogTime(at)} [error] 29#29:`;
  const requestLines = errors.map((problem) => {
    const [what, upstream] = problem.split(/@(?=upstream: )/);
    return `${prefix} *${getConnectionNumber(start.at, at)} ${what}, ${about}${upstream ? `, ${upstream}` : ''}, host: "${request.headers.Host ?? ''}"`;
  });
  const isSilent = levels.indexOf(least) > levels.indexOf('error');
  const lines = isSilent ? [] : [...exchange.resolverErrors.map((error) => `${prefix} ${error}`), ...requestLines];

  const logs = getSettingList(exchange, 'access_log');
  const accessed = (logs.length > 0 ? logs.map(({ args }) => args) : [[defaultAccessLog]]).map(
    ([path = '', format]) => {
      const given = configuration.http
        .find(({ name, args }) => name === 'log_format' && args[0] === format)
        ?.args.filter((word, i) => i > 0 && !word.startsWith('escape='));
      return { text: expandVariables(exchange, given?.join('') ?? combined, '-'), ...resolveLog(start, path) };
    },
  );

  const all = [...lines.map((text) => ({ text, ...resolveLog(start, errorPath) })), ...accessed];
  return {
    logs: all.flatMap(({ text, stream }) => (stream ? { text, stream } : [])),
    appends: all.flatMap(({ text, file }) => (file ? { path: file, text: `${text}\n` } : [])),
  };
}

export function handleNginxRequest(
  start: ContainerStartContext,
  configuration: NginxConfiguration,
  version: string,
  port: number,
  at: number,
  request: ContainerRequest,
): ContainerResponse {
  const server = selectServer(
    configuration,
    port,
    hostOf({ request, server: { names: [''], listens: [], block: [] } }),
  );
  if (!server) return { status: 404, body: '' };

  const [path = '/', args = ''] = request.path.split('?');
  const exchange: NginxRequestContext = {
    start,
    configuration,
    server,
    port,
    at,
    version,
    request,
    uri: decodePath(path),
    args,
    set: new Map(),
    captures: [],
    levels: [server.block, configuration.http],
    errors: [],
    resolverErrors: [],
  };
  const found = withHeaders(exchange, buildResponse(exchange));
  exchange.status = found.status;
  exchange.sent = request.method === 'HEAD' ? 0 : Buffer.byteLength(found.body);

  const { missingFile } = exchange;
  return { ...found, ...(missingFile ? { missingFile } : {}), ...buildLogLines(exchange) };
}

function decodePath(path: string): string {
  try {
    return decodeURIComponent(path).replace(/\/{2,}/g, '/');
  } catch {
    return path;
  }
}
