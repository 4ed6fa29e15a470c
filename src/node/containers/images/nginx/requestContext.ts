// The state of a request while nginx processes it, and the nginx variables derived from it.
import { getOwn } from '#lib/json.ts';
import type { ContainerRequest, ContainerStartContext } from '../../program.ts';
import { headerOf } from '../../serving.ts';
import { formatAccessLogTime, formatIsoTime } from '../timestamps.ts';
import type { NginxConfiguration, NginxServer } from './configuration.ts';
import { compilePcre, type NginxDirective } from './syntax.ts';

export interface NginxRequestContext {
  start: ContainerStartContext;
  configuration: NginxConfiguration;
  server: NginxServer;
  port: number;
  at: number;
  version: string;
  request: ContainerRequest;
  /** The path after rewrites, without the query string. */
  uri: string;
  args: string;
  /** Variables defined by `set`. `captures` holds the groups of the last regular expression match. */
  set: Map<string, string>;
  captures: readonly string[];
  /** The blocks whose directives apply, innermost first. */
  levels: readonly (readonly NginxDirective[])[];
  /** Lines for the error log. */
  errors: string[];
  /** The errors of the resolver's own connection, which are logged without the request. */
  resolverErrors: string[];
  missingFile?: string;
  /** The outcome, for the access log. */
  status?: number;
  sent?: number;
  upstream?: string;
}

/** Returns a directive's arguments from the innermost block that has it. */
export function getSetting(
  { levels }: Pick<NginxRequestContext, 'levels'>,
  name: string,
): readonly string[] | undefined {
  for (const level of levels) {
    const found = level.findLast((each) => each.name === name);
    if (found) return found.args;
  }
  return undefined;
}

/** Returns all occurrences of a repeatable directive. A block that has any does not inherit those of outer blocks. */
export const getSettingList = ({ levels }: Pick<NginxRequestContext, 'levels'>, name: string): NginxDirective[] =>
  levels.map((level) => level.filter((each) => each.name === name)).find((found) => found.length > 0) ?? [];

export const hostOf = ({ request, server }: Pick<NginxRequestContext, 'request' | 'server'>): string =>
  (headerOf(request, 'host') ?? server.names[0] ?? '').replace(/:\d+$/, '').toLowerCase();

export const rootOf = (exchange: NginxRequestContext): string =>
  expandVariables(exchange, getSetting(exchange, 'root')?.[0] ?? 'html')
    .replace(/^(?!\/)/, '/etc/nginx/')
    .replace(/\/$/, '');

const variables: Readonly<Record<string, (exchange: NginxRequestContext) => string | number | undefined>> = {
  args: ({ args }) => args,
  query_string: ({ args }) => args,
  is_args: ({ args }) => (args ? '?' : ''),
  uri: ({ uri }) => uri,
  document_uri: ({ uri }) => uri,
  request_uri: ({ request }) => request.path,
  request_method: ({ request }) => request.method,
  request_body: ({ request }) => request.body,
  request_length: ({ request }) => request.path.length + 80,
  request: ({ request }) => `${request.method} ${request.path} ${request.protocol ?? 'HTTP/1.1'}`,
  request_time: () => '0.000',
  request_filename: (exchange) => rootOf(exchange) + exchange.uri,
  document_root: rootOf,
  host: hostOf,
  hostname: ({ start }) => start.hostname,
  scheme: ({ request }) => (request.tls ? 'https' : 'http'),
  https: ({ request }) => (request.tls ? 'on' : ''),
  server_name: ({ server }) => server.names[0],
  server_port: ({ port }) => port,
  server_addr: ({ start }) => start.ip,
  server_protocol: ({ request }) => request.protocol ?? 'HTTP/1.1',
  ssl_protocol: ({ request }) => (request.tls ? `TLSv${request.tlsVersion ?? '1.3'}`.replace('1.0', '1') : ''),
  remote_addr: ({ request }) => request.client,
  remote_port: ({ at }) => 32_768 + (at % 28_000),
  remote_user: () => '',
  status: ({ status }) => status,
  body_bytes_sent: ({ sent }) => sent,
  bytes_sent: ({ sent = 0 }) => sent + 238,
  time_local: ({ at }) => formatAccessLogTime(at),
  time_iso8601: ({ at }) => `${formatIsoTime(at).slice(0, 19)}+00:00`,
  msec: ({ at }) => (at / 1000).toFixed(3),
  connection: ({ start, at }) => getConnectionNumber(start.at, at),
  connection_requests: () => 1,
  pid: () => 29,
  nginx_version: ({ version }) => version,
  upstream_addr: ({ upstream }) => upstream,
  upstream_status: ({ upstream, status }) => (upstream ? status : undefined),
  upstream_response_time: ({ upstream }) => (upstream ? '0.001' : undefined),
  proxy_add_x_forwarded_for: ({ request }) =>
    [headerOf(request, 'x-forwarded-for'), request.client].filter(Boolean).join(', '),
};

/** Approximates the connection number from the elapsed time, because connections are not counted. */
export const getConnectionNumber = (since: number, at: number): number =>
  1 + Math.max(0, Math.floor((at - since) / 1000));

function evaluateMap(exchange: NginxRequestContext, name: string): string | undefined {
  const map = exchange.configuration.http.find((each) => each.name === 'map' && each.args[1] === `$${name}`);
  if (!map) return undefined;
  const value = expandVariables(exchange, map.args[0] as string);
  const lines = map.block ?? [];
  const fits = ({ name: key }: NginxDirective): boolean => {
    if (key.startsWith('~')) return compilePcre(key.replace(/^~\*?/, ''), key.startsWith('~*')).test(value);
    return key.replace(/^\\/, '').toLowerCase() === value.toLowerCase();
  };
  const found =
    lines.find((line) => line.name !== 'default' && fits(line)) ?? lines.find((line) => line.name === 'default');
  return expandVariables(exchange, found?.args[0] ?? '');
}

function valueFor(exchange: NginxRequestContext, name: string): string | undefined {
  if (/^\d$/.test(name)) return exchange.captures[Number(name)];
  const { request, args } = exchange;
  const own = exchange.set.get(name) ?? getOwn(variables, name)?.(exchange);
  if (own !== undefined) return String(own);
  if (name.startsWith('http_')) return headerOf(request, name.slice(5).replaceAll('_', '-'));
  if (name.startsWith('arg_')) return new URLSearchParams(args).get(name.slice(4)) ?? undefined;
  if (name.startsWith('cookie_'))
    return new RegExp(`(?:^|;\\s*)${name.slice(7)}=([^;]*)`).exec(headerOf(request, 'cookie') ?? '')?.[1];

  return evaluateMap(exchange, name);
}

/** Expands the variables in a string. `empty` replaces those without a value. */
export const expandVariables = (exchange: NginxRequestContext, text: string, empty = ''): string =>
  text.includes('$')
    ? text.replace(
        /\$(?:\{(\w+)\}|(\w+))/g,
        (_, braced?: string, bare?: string) => valueFor(exchange, braced ?? bare ?? '') || empty,
      )
    : text;

const builtinVariablePattern =
  /^(\d|(http|arg|cookie|sent_http|upstream|ssl|proxy|realip|limit|jwt|geoip|fastcgi|binary|tcpinfo|gzip|secure|request|invalid|memcached)_\w+|binary_remote_addr|content_(length|type)|pipe|host|realpath_root|limit_rate|uid_got|uid_set)$/;

/** The arguments of a directive in which variables are expanded, which excludes regular expressions. */
function expandedTextOf(name: string, args: readonly string[]): string {
  if ((name === 'location' && args.length > 1) || name === 'server_name') return '';
  if (name === 'if') return args.join(' ').replace(/ !?~\*? .*/s, '');
  return args.slice(name === 'rewrite' ? 1 : 0).join(' ');
}

/** Returns a variable that the configuration uses but that is not defined, if any. */
export function findUnknownVariable({ http }: NginxConfiguration): string | undefined {
  const defined = new Set<string>();
  const used = new Set<string>();
  const walk = (block: readonly NginxDirective[]): void => {
    for (const { name, args, block: inner } of block) {
      if (name === 'set') defined.add((args[0] as string).slice(1));
      if (name === 'map' || name === 'geo' || name === 'split_clients') defined.add((args.at(-1) as string).slice(1));
      for (const [group] of args.join(' ').matchAll(/(?<=\(\?P?<)\w+(?=>)/g)) defined.add(group);
      for (const [, ...names] of expandedTextOf(name, args).matchAll(/\$(?:\{(\w+)\}|([a-zA-Z_]\w*))/g))
        used.add(names.join(''));
      if (inner && !/^(map|geo|types|split_clients)$/.test(name)) walk(inner);
    }
  };
  walk(http);
  return [...used].find(
    (name) => !defined.has(name) && !Object.hasOwn(variables, name) && !builtinVariablePattern.test(name),
  );
}
