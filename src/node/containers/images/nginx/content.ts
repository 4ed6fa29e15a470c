// nginx's access checks and content handlers (static files and proxying), used when no `return` directive applies.
import { inNetwork } from '#lib/formats/ip.ts';
import type { LookupFailure } from '#linux/shell/index.ts';
import { resolveAtStartup, resolveFqdn } from '../../nameResolution.ts';
import type { ContainerResponse } from '../../program.ts';
import { headerOf } from '../../serving.ts';
import { getModifiedTimeAt, listDirectoryAt, readFileAt } from '../../shell/files.ts';
import { roundRobinOrder } from '../connections.ts';
import { isDirectory, mimeTypeOf } from '../files.ts';
import { verifyBasicAuth } from '../htpasswd.ts';
import { expandVariables, getSetting, getSettingList, type NginxRequestContext, rootOf } from './requestContext.ts';
import type { NginxDirective } from './syntax.ts';

/** A response, a status for which nginx generates the page, or a URI to redirect to internally. */
export type NginxContentResult =
  { answer: ContainerResponse } | { status: number; location?: string } | { uri: string };

const pathOf = (exchange: NginxRequestContext, uri: string, location: NginxDirective | undefined): string => {
  const alias = getSetting({ levels: [location?.block ?? []] }, 'alias')?.[0];
  const prefix = location?.args.at(-1) ?? '';
  const isPattern = location?.args[0]?.startsWith('~') && location.args.length === 2;
  if (alias === undefined) return rootOf(exchange) + uri;
  return isPattern ? expandVariables(exchange, alias) : expandVariables(exchange, alias) + uri.slice(prefix.length);
};

function page(exchange: NginxRequestContext, path: string, body: string): { answer: ContainerResponse } {
  const own = getSetting(exchange, 'default_type')?.[0] ?? 'text/plain';
  return { answer: { status: 200, body, headers: { 'Content-Type': mimeTypeOf(path) ?? own } } };
}

function renderAutoindex(exchange: NginxRequestContext, path: string): NginxContentResult {
  const { start, at, uri } = exchange;
  const names = (listDirectoryAt(start, path, at) ?? []).map((name) =>
    isDirectory(start, `${path}${name}`, at) ? `${name}/` : name,
  );
  const lines = names.map((name) => `<a href="${name}">${name}</a>${' '.repeat(Math.max(1, 51 - name.length))}-\n`);
  return page(
    exchange,
    '.html',
    `<html>\r\n<head><title>Index of ${uri}</title></head>\r\n<body>\r\n<h1>Index of ${uri}</h1><hr><pre><a href="../">../</a>\r\n${lines.join('')}</pre><hr></body>\r\n</html>\r\n`,
  );
}

/** Serves a file with its cache validators, Last-Modified and ETag. */
function serveFile(exchange: NginxRequestContext, path: string, body: string): NginxContentResult {
  const { answer } = page(exchange, path, body);
  const written = getModifiedTimeAt(exchange.start, path, exchange.at);
  const tag = [Math.floor(written / 1000), Buffer.byteLength(body)].map((number) => number.toString(16)).join('-');
  return {
    answer: {
      ...answer,
      headers: {
        ...answer.headers,
        'Last-Modified': new Date(written).toUTCString(),
        ETag: `"${tag}"`,
        'Accept-Ranges': 'bytes',
      },
    },
  };
}

/** A master process that runs as root starts its workers as another user, who cannot enter root's private volume. */
function isClosedToWorkers({ start, configuration }: NginxRequestContext, path: string): boolean {
  if (start.user?.uid || getSetting({ levels: [configuration.main] }, 'user')?.[0] === 'root') return false;
  return (start.mounts ?? []).some((mount) => mount.isRootOnly && path.startsWith(`${mount.path}/`));
}

/** Serves the file for the request URI, or the index of a directory. */
export function serveStatic(exchange: NginxRequestContext, location: NginxDirective | undefined): NginxContentResult {
  const { start, at, uri, errors } = exchange;
  const path = pathOf(exchange, uri, location);
  const indexes = getSetting(exchange, 'index') ?? ['index.html'];
  if (isClosedToWorkers(exchange, path)) {
    const failure = uri.endsWith('/') ? `"${path}${indexes[0]}" is forbidden` : `open() "${path}" failed`;
    errors.push(`${failure} (13: Permission denied)`);
    return { status: 403 };
  }

  if (!uri.endsWith('/')) {
    const body = readFileAt(start, path, at);
    if (body !== undefined) return serveFile(exchange, path, body);
    if (isDirectory(start, path, at)) return { status: 301, location: `${uri}/` };
    if (getSetting(exchange, 'log_not_found')?.[0] !== 'off')
      errors.push(`open() "${path}" failed (2: No such file or directory)`);
    exchange.missingFile ??= path;
    return { status: 404 };
  }

  for (const index of indexes) {
    const name = expandVariables(exchange, index);
    if (name.startsWith('/')) return { uri: name };
    const body = readFileAt(start, path + name, at);
    if (body !== undefined) return serveFile(exchange, path + name, body);
  }

  const directoryExists = isDirectory(start, path.replace(/\/$/, ''), at);
  if (directoryExists && getSetting(exchange, 'autoindex')?.[0] === 'on') return renderAutoindex(exchange, path);

  exchange.missingFile ??= path + indexes[0];
  errors.push(
    directoryExists
      ? `directory index of "${path}" is forbidden`
      : `"${path}index.html" is not found (2: No such file or directory)`,
  );

  return { status: directoryExists ? 403 : 404 };
}

/** Evaluates `try_files $uri $uri/ /index.html`. The last argument may also be `=404` or a named location. */
export function tryFiles(
  exchange: NginxRequestContext,
  words: readonly string[],
  location: NginxDirective | undefined,
): NginxContentResult | undefined {
  const { start, at } = exchange;
  for (const word of words.slice(0, -1)) {
    const uri = expandVariables(exchange, word);
    const path = pathOf(exchange, uri, location);
    if (
      uri.endsWith('/') ? isDirectory(start, path.replace(/\/$/, ''), at) : readFileAt(start, path, at) !== undefined
    ) {
      exchange.uri = uri;
      return undefined;
    }
  }
  const last = expandVariables(exchange, words.at(-1) as string);
  return last.startsWith('=') ? { status: Number(last.slice(1)) } : { uri: last };
}

interface ProxyTarget {
  /** The servers to try, in failover order. */
  servers: readonly { host: string; port: number }[];
  path: string | undefined;
  tls: boolean;
}

function parseProxyTarget({ configuration, start }: NginxRequestContext, url: string): ProxyTarget | undefined {
  const [, scheme, name = '', given, path] =
    /^(https?|grpcs?|fastcgi|uwsgi):\/\/([^/:]+)(?::(\d+))?(\/.*)?$/.exec(url) ?? [];
  if (!scheme) return undefined;
  const servers = roundRobinOrder(start, configuration.upstreams.get(name) ?? [name]).map((server) => {
    const [host = '', port = given] = server.split(':');
    return { host, port: Number(port ?? (scheme === 'https' ? 443 : 80)) };
  });
  return { servers, path, tls: scheme === 'https' };
}

/** Without a response, nginx waits for its timeout, even if the port is closed. */
const resolverStatuses: Partial<Record<LookupFailure, string>> = {
  notFound: '3: Host not found',
  serverFailure: '2: Server failure',
};

/** Hostnames from variables are looked up verbatim through `resolver`; others use the system resolver. */
function resolveBackend(exchange: NginxRequestContext, host: string, isVariable: boolean): string | undefined {
  const { start, at, errors } = exchange;
  if (!isVariable || /^[\d.]+$/.test(host)) return resolveAtStartup(start, host);
  const [server] = getSetting(exchange, 'resolver') ?? [];
  if (server === undefined) {
    errors.push(`no resolver defined to resolve ${host}`);
    return undefined;
  }
  const resolver = resolveAtStartup(start, server.replace(/:\d+$/, ''));
  const { address, failure = 'notFound' } = resolveFqdn(start, host, at, resolver ? [resolver] : []);
  if (address !== undefined) return address;

  if (failure === 'refused')
    exchange.resolverErrors.push(
      `recv() failed (111: Connection refused) while resolving, resolver: ${resolver ?? server}:53`,
    );
  errors.push(`${host} could not be resolved (${resolverStatuses[failure] ?? '110: Operation timed out'})`);
  return undefined;
}

function buildProxyHeaders(exchange: NginxRequestContext, authority: string): Record<string, string> {
  const headers: Record<string, string> = { ...exchange.request.headers, Host: authority };
  delete headers.Connection;
  for (const { args } of getSettingList(exchange, 'proxy_set_header')) {
    const [name = '', value = ''] = args;
    const known = Object.keys(headers).find((each) => each.toLowerCase() === name.toLowerCase());
    if (known) delete headers[known];
    const filled = expandVariables(exchange, value);
    if (filled) headers[name] = filled;
  }
  return headers;
}

const failures = {
  refused: 'connect() failed (111: Connection refused)',
  timeout: 'upstream timed out (110: Connection timed out)',
  unreachable: 'connect() failed (113: Host is unreachable)',
};

/** Proxies the request to the `proxy_pass` target, failing over to the next server of its `upstream`. */
export function proxyPass(
  exchange: NginxRequestContext,
  url: string,
  location: NginxDirective | undefined,
): NginxContentResult {
  const { start, at, request, uri, args, errors } = exchange;
  const isVariable = url.includes('$');
  const target = parseProxyTarget(exchange, expandVariables(exchange, url));
  if (!target) return { status: 502 };

  const { tls } = target;
  const query = args ? `?${args}` : '';

  // If the URL contains a variable, its path replaces the whole request URI; otherwise it replaces only the location
  // prefix.
  const path =
    target.path === undefined
      ? uri + query
      : isVariable
        ? target.path
        : target.path + uri.slice((location?.args.at(-1) ?? '').length) + query;
  const [, authority = ''] = /:\/\/([^/]+)/.exec(expandVariables(exchange, url)) ?? [];
  const sent = {
    method: request.method,
    path,
    headers: buildProxyHeaders(exchange, authority.replace(tls ? /:443$/ : /:80$/, '')),
    tls,
    client: start.ip,
  };
  const tried: string[] = [];
  let status = 502;
  for (const { host, port } of target.servers) {
    const ip = resolveBackend(exchange, host, isVariable);
    if (!ip) return { status: 502 };
    tried.push(`${ip}:${port}`);
    exchange.upstream = tried.join(', ');
    const connection = start.network?.connect(ip, port, at) ?? { outcome: 'refused' };
    const answer =
      connection.outcome === 'open'
        ? connection.listener.respond?.({ ...sent, ...(request.body === undefined ? {} : { body: request.body }) })
        : undefined;
    if (answer)
      return { answer: { status: answer.status, body: answer.body, headers: filterUpstreamHeaders(exchange, answer) } };
    const reason =
      connection.outcome === 'open'
        ? 'upstream prematurely closed connection while reading response header from'
        : `${failures[connection.outcome]} while connecting to`;
    errors.push(`${reason} upstream@upstream: "http${tls ? 's' : ''}://${ip}:${port}${path}"`);
    status = connection.outcome === 'timeout' ? 504 : 502;
  }

  return { status };
}

function filterUpstreamHeaders(
  exchange: NginxRequestContext,
  { headers = {} }: ContainerResponse,
): Record<string, string> {
  const hidden = [
    'server',
    'date',
    'content-length',
    'connection',
    ...getSettingList(exchange, 'proxy_hide_header').map(({ args }) => args[0]?.toLowerCase()),
  ];
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !hidden.includes(name.toLowerCase())));
}

/** Whether the `allow` and `deny` rules admit the client. */
export function isClientAllowed(exchange: NginxRequestContext): boolean {
  const fits = (rule: string): boolean => rule === 'all' || inNetwork(exchange.request.client, rule);
  const level = exchange.levels.find((each) => each.some(({ name }) => name === 'allow' || name === 'deny')) ?? [];
  const rule = level.find(({ name, args }) => (name === 'allow' || name === 'deny') && args.some(fits));
  if (rule?.name !== 'deny') return true;
  exchange.errors.push('access forbidden by rule');
  return false;
}

/** Whether the client passes basic authentication, if `auth_basic` requires it. */
export function isAuthenticated(exchange: NginxRequestContext): boolean {
  const realm = getSetting(exchange, 'auth_basic')?.[0] ?? 'off';
  if (realm === 'off') return true;
  const file = expandVariables(exchange, getSetting(exchange, 'auth_basic_user_file')?.[0] ?? '');
  const path = file.startsWith('/') ? file : `/etc/nginx/${file}`;
  return verifyBasicAuth(
    headerOf(exchange.request, 'authorization'),
    readFileAt(exchange.start, path, exchange.at) ?? '',
  );
}
