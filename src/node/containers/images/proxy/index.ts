// The nginx reverse proxy that Ingress and Gateway controllers configure: it routes requests by hostname and path to
// upstream endpoints.

import { inNetwork } from '#lib/formats/ip.ts';
import { seededInt } from '#lib/sim/index.ts';
import type { Connection } from '#lib/wire/index.ts';
import type {
  HeaderChanges,
  PathRewrite,
  ProxyConfiguration,
  ProxyDecision,
  ProxyRoute,
  ProxyUpstream,
} from '#lib/wire/proxy.ts';
import { resolveContainerHostname } from '../../nameResolution.ts';
import type { ContainerProgram, ContainerRequest, ContainerResponse, ContainerStartContext } from '../../program.ts';
import { verifyBasicAuth } from '../htpasswd.ts';
import { buildNginxHeaders } from '../nginx/headers.ts';
import { renderStatusPage } from '../nginx/pages.ts';
import { getRequestHost, headerOf, matchesRoute, matchPath, selectVirtualServer } from './routeMatching.ts';

/** A request and its outcome, for logging. */
export interface ProxyRequestContext {
  start: ContainerStartContext;
  port: number;
  at: number;
  request: ContainerRequest;
  /** The selected upstream. `tried` lists its endpoints that were attempted. */
  upstream?: ProxyUpstream;
  tried: string[];
  /** Lines for the error log. */
  problems: string[];
  refusal?: ProxyDecision['refusal'];
}

/** The proxy behavior that differs between controllers. */
export interface ProxyBehavior {
  /** Returns the headers, other than Host, that describe the client to the upstream. */
  forwarded(context: ProxyRequestContext): Record<string, string>;
  /** Responses omit the `Server: nginx` header. */
  omitsServerHeader?: boolean;
  /** A TLS handshake fails unless its server name matches a server, as with `ssl_reject_handshake`. */
  rejectsUnknownNames?: boolean;
  access(context: ProxyRequestContext, answer: ContainerResponse): string;
  /** Replaces the error pages that the proxy generates itself, if it is not nginx. */
  ownError?(status: number): ContainerResponse;
}

const page = (status: number, reason?: string): ContainerResponse => ({
  status,
  body: renderStatusPage(status, 'nginx', reason) ?? '',
  headers: { 'Content-Type': 'text/html' },
});

/** Records why the proxy returns an error itself. */
function refuseRequest(
  context: ProxyRequestContext,
  refusal: ProxyDecision['refusal'],
  response: ContainerResponse,
): ContainerResponse {
  context.refusal = refusal;
  return response;
}

function checkAccess(
  context: ProxyRequestContext,
  { allowed, logins, largestBody }: ProxyRoute,
): ContainerResponse | undefined {
  const { request, problems } = context;
  if (allowed && !allowed.some((block) => inNetwork(request.client, block))) {
    problems.push('access forbidden by rule');
    return refuseRequest(context, 'clientDenied', page(403));
  }
  if (logins && !verifyBasicAuth(headerOf(request, 'authorization'), logins.file)) {
    const refused = refuseRequest(context, 'unauthenticated', page(401));
    return { ...refused, headers: { ...refused.headers, 'WWW-Authenticate': `Basic realm="${logins.realm}"` } };
  }
  const bytes = Buffer.byteLength(request.body ?? '');
  if (largestBody && bytes > largestBody) {
    problems.push(`client intended to send too large body: ${bytes} bytes`);
    return refuseRequest(context, 'tooLarge', page(413));
  }
  return undefined;
}

/** Returns the rewritten path, without the query string. */
function rewritePath(path: string, { fit }: ProxyRoute, change: PathRewrite | undefined): string {
  if (!change) return path;
  if ('whole' in change) return change.whole;
  if ('pattern' in change)
    return path.replace(new RegExp(`^(?:${fit.path?.value ?? ''}).*$`, 'i'), change.pattern) || '/';
  const rest = path.slice((matchPath(fit, path) ?? '').length);
  return `${change.prefix.replace(/\/$/, '')}${rest.startsWith('/') || rest === '' ? rest : `/${rest}`}` || '/';
}

function buildRedirect({ request, port }: ProxyRequestContext, route: ProxyRoute): ContainerResponse | undefined {
  const { redirect } = route;
  if (!redirect) return undefined;

  const [path = '/', search] = request.path.split('?');
  const scheme = redirect.scheme ?? (request.tls ? 'https' : 'http');
  const defaultPort = { http: 80, https: 443 }[scheme];
  const to = redirect.port ?? (redirect.scheme === undefined ? port : defaultPort);
  const target = rewritePath(path, route, redirect.path);
  const query =
    search === undefined || (redirect.path && 'whole' in redirect.path && redirect.path.whole.includes('?'))
      ? ''
      : `?${search}`;
  const answer = page(redirect.status);
  return {
    ...answer,
    headers: {
      ...answer.headers,
      Location: /^https?:/.test(target)
        ? target
        : `${scheme}://${redirect.host ?? getRequestHost(request)}${to === defaultPort ? '' : `:${to}`}${target}${query}`,
    },
  };
}

function applyHeaderChanges(
  headers: Readonly<Record<string, string>>,
  { set = {}, add = {}, remove = [] }: HeaderChanges = {},
): Record<string, string> {
  const gone = [...remove, ...Object.keys(set)].map((name) => name.toLowerCase());
  const left = Object.fromEntries(Object.entries(headers).filter(([name]) => !gone.includes(name.toLowerCase())));
  for (const [name, value] of Object.entries(add)) {
    const known = Object.keys(left).find((each) => each.toLowerCase() === name.toLowerCase());
    left[known ?? name] = known ? `${left[known]},${value}` : value;
  }
  return { ...left, ...set };
}

/** Picks an upstream for this request by weighted, seeded random choice. */
function pickUpstream(
  { start, at }: ProxyRequestContext,
  upstreams: readonly ProxyUpstream[],
): ProxyUpstream | undefined {
  const all = upstreams.reduce((sum, { weight }) => sum + weight, 0);
  if (all === 0) return undefined;
  let place = seededInt(all, ...start.key, 'upstream', at, start.served ?? 0);
  return upstreams.find(({ weight }) => {
    place -= weight;
    return place < 0;
  });
}

const connectErrors = {
  refused: 'connect() failed (111: Connection refused) while connecting to upstream',
  timeout: 'upstream timed out (110: Operation timed out) while connecting to upstream',
  unreachable: 'connect() failed (113: No route to host) while connecting to upstream',
} as const;

const handshakeError =
  'SSL_do_handshake() failed (SSL: error:0A00010B:SSL routines::wrong version number) while SSL handshaking to upstream';

/** A server whose certificate is not simulated uses TLS on the conventional ports, such as 443 and 8443. */
function acceptsTls({ listener, port }: Extract<Connection, { outcome: 'open' }>, client: string): boolean {
  const hello = listener.converse?.({ method: 'tls', path: '', headers: {}, tls: true, client });
  return hello ? hello.status !== 0 : port % 1000 === 443;
}

/** Sends the request to the upstream, failing over to the next endpoint if a connection fails. */
function sendToUpstream(
  context: ProxyRequestContext,
  { endpoints, tls, fault }: ProxyUpstream,
  request: Omit<ContainerRequest, 'tls'>,
): ContainerResponse {
  const { start, at, tried, problems } = context;
  if (fault !== undefined) return refuseRequest(context, 'badBackend', page(fault));
  if (endpoints.length === 0) return refuseRequest(context, 'noBackend', page(503));
  const first = seededInt(endpoints.length, ...start.key, 'endpoint', at, start.served ?? 0);
  let status = 502;
  for (const endpoint of [...endpoints.slice(first), ...endpoints.slice(0, first)]) {
    const [host = '', port] = endpoint.split(':');
    const ip = resolveContainerHostname(start, host, at);
    if (ip === undefined) {
      problems.push(`failed to query the DNS server for ${host}`);
      return refuseRequest(context, 'noBackendAddress', page(502));
    }
    tried.push(`${ip}:${port}`);
    const connection = start.network?.connect(ip, Number(port), at) ?? { outcome: 'refused' };
    if (connection.outcome === 'open' && tls && !acceptsTls(connection, start.ip)) {
      connection.listener.abort?.({ reason: 'noTls' });
      problems.push(handshakeError);
      status = 502;
      continue;
    }
    if (connection.outcome === 'open') {
      const answer = connection.listener.respond?.({ ...request, tls: tls === true });
      if (answer) return answer;
      problems.push('upstream prematurely closed connection while reading response header from upstream');
      return page(502);
    }
    problems.push(connectErrors[connection.outcome]);
    status = connection.outcome === 'timeout' ? 504 : 502;
  }
  return page(status);
}

const hiddenResponseHeaders = ['server', 'date', 'content-length', 'connection'];

function forwardRequest(context: ProxyRequestContext, route: ProxyRoute, behavior: ProxyBehavior): ContainerResponse {
  const { request, start } = context;
  const [path = '/', search] = request.path.split('?');
  const { host, path: change } = route.rewrite ?? {};
  const forwarded = applyHeaderChanges(request.headers, {
    set: { Host: host ?? headerOf(request, 'host') ?? '', ...behavior.forwarded(context) },
    remove: ['connection'],
  });
  const sent = {
    method: request.method,
    path: rewritePath(path, route, change) + (search === undefined ? '' : `?${search}`),
    headers: applyHeaderChanges(forwarded, route.request),
    client: start.ip,
    ...(request.body === undefined ? {} : { body: request.body }),
  };
  for (const { percent = 100, ...mirror } of route.mirrors ?? [])
    if (seededInt(10_000, ...start.key, 'mirror', mirror.name, context.at, start.served ?? 0) < percent * 100)
      sendToUpstream({ ...context, tried: [], problems: [] }, mirror, sent);

  const upstream = pickUpstream(context, route.upstreams ?? []);
  if (!upstream) return refuseRequest(context, 'badBackend', page(500));

  context.upstream = upstream;
  const { status, body, headers = {} } = sendToUpstream(context, upstream, sent);
  const kept = Object.fromEntries(
    Object.entries(headers).filter(([name]) => !hiddenResponseHeaders.includes(name.toLowerCase())),
  );
  return { status, body, headers: applyHeaderChanges(kept, route.response) };
}

function handleRequest(
  context: ProxyRequestContext,
  configuration: ProxyConfiguration,
  behavior: ProxyBehavior,
): ContainerResponse {
  const { port, request } = context;
  const isSecure = configuration.servers.some((each) => each.port === port && each.certificate !== undefined);
  if (isSecure && !request.tls)
    return refuseRequest(context, 'plainHttp', page(400, 'The plain HTTP request was sent to HTTPS port'));

  const route = selectVirtualServer(configuration, port, getRequestHost(request))?.routes.find((each) =>
    matchesRoute(each, request),
  );
  if (!route) return refuseRequest(context, 'noRule', page(404));

  const { answer } = route;
  const early = checkAccess(context, route) ?? buildRedirect(context, route);
  if (early) return early;
  if (!answer) return forwardRequest(context, route, behavior);

  const fixed = { ...page(answer.status), ...answer };
  return answer.status >= 500 ? refuseRequest(context, 'badRule', fixed) : fixed;
}

/** Returns the certificate for an SNI name. A port without any certificate does not use TLS. */
function selectCertificate(
  configuration: ProxyConfiguration,
  { rejectsUnknownNames }: ProxyBehavior,
  port: number,
  name: string,
): ContainerResponse {
  const server = selectVirtualServer(configuration, port, name.toLowerCase());
  const certificate =
    server?.certificate ??
    configuration.servers.find((each) => each.port === port && each.certificate !== undefined)?.certificate;

  if (certificate === undefined) return { status: 0, body: '' };
  return !server && rejectsUnknownNames
    ? { status: 0, body: '', isNameRejected: true }
    : { status: 200, body: certificate };
}

/** Creates the `ContainerProgram` handlers that proxy requests according to `configuration`. */
export function createProxyHandlers(
  start: ContainerStartContext,
  configuration: ProxyConfiguration,
  behavior: ProxyBehavior,
): Required<Pick<ContainerProgram, 'respond' | 'converse'>> {
  return {
    respond(port, _, at, request) {
      const context: ProxyRequestContext = { start, port, at, request, tried: [], problems: [] };
      const result = handleRequest(context, configuration, behavior);
      const isOwnError = result.status >= 400 && context.tried.length <= context.problems.length;
      const answer = (isOwnError && behavior.ownError?.(result.status)) || result;
      const whole = {
        ...answer,
        headers: buildNginxHeaders(request, {
          ...(behavior.omitsServerHeader ? {} : { Server: 'nginx' }),
          ...answer.headers,
        }),
      };
      const routing = { service: context.upstream?.service, refusal: context.refusal };
      return { ...whole, routing, logs: [{ text: behavior.access(context, whole), stream: 'stdout' }] };
    },
    converse: (port, _, { method, path }) =>
      method === 'tls' ? selectCertificate(configuration, behavior, port, path) : { status: 0, body: '' },
  };
}
