// Builds the nginx configuration of a Gateway: one server per hostname and port, with the rules of all attached routes.
import type { Json } from '#lib/json.ts';
import type {
  HeaderChanges,
  PathRewrite,
  ProxyConfiguration,
  ProxyRedirect,
  ProxyRoute,
  ProxyRouteMatch,
  VirtualServer,
} from '#lib/wire/proxy.ts';
import type { GatewayGraph, GraphGateway, GraphRoute } from './graph.ts';
import { sortByPrecedence } from './precedence.ts';

const pathTypes: Readonly<Record<string, NonNullable<ProxyRouteMatch['path']>['type']>> = {
  Exact: 'Exact',
  PathPrefix: 'Prefix',
  RegularExpression: 'Pattern',
};

const toNameValueMatches = (list: Json[] | undefined): ProxyRouteMatch['headers'] =>
  list?.map(({ name, value, type }) => ({
    name,
    value,
    ...(type === 'RegularExpression' ? { isPattern: true as const } : {}),
  }));

function toRequestMatch({ path = {}, method, headers, queryParams }: Json): ProxyRouteMatch {
  const { type = 'PathPrefix', value = '/' } = path;
  return {
    path: { type: pathTypes[type] ?? 'Prefix', value },
    ...(method ? { method } : {}),
    ...(headers ? { headers: toNameValueMatches(headers) } : {}),
    ...(queryParams ? { query: toNameValueMatches(queryParams) } : {}),
  };
}

const pathChange = (path: Json | undefined): { path?: PathRewrite } =>
  path
    ? { path: path.type === 'ReplaceFullPath' ? { whole: path.replaceFullPath } : { prefix: path.replacePrefixMatch } }
    : {};

const toRecord = (list: Json[] = []): Record<string, string> =>
  Object.fromEntries(list.map(({ name, value }) => [name, value]));

const headerChanges = ({ set, add, remove }: Json): HeaderChanges => ({
  set: toRecord(set),
  add: toRecord(add),
  ...(remove ? { remove } : {}),
});

const redirect = ({ scheme, hostname, port, statusCode = 302, path }: Json): ProxyRedirect => ({
  status: statusCode,
  ...(scheme ? { scheme } : {}),
  ...(hostname ? { host: hostname } : {}),
  ...(port ? { port } : {}),
  ...pathChange(path),
});

function mirroredShare({ percent, fraction }: Json): { percent?: number } {
  if (fraction) return { percent: (100 * fraction.numerator) / (fraction.denominator ?? 100) };
  return percent === undefined ? {} : { percent };
}

const filters: Readonly<Record<string, (filter: Json) => Partial<ProxyRoute>>> = {
  RequestHeaderModifier: ({ requestHeaderModifier }) => ({ request: headerChanges(requestHeaderModifier) }),
  ResponseHeaderModifier: ({ responseHeaderModifier }) => ({ response: headerChanges(responseHeaderModifier) }),
  RequestRedirect: ({ requestRedirect }) => ({ redirect: redirect(requestRedirect) }),
  URLRewrite: ({ urlRewrite: { hostname, path } }) => ({
    rewrite: { ...(hostname ? { host: hostname } : {}), ...pathChange(path) },
  }),
  // An unresolved filter must not be skipped, so its requests fail with 500.
  ExtensionRef: () => ({ answer: { status: 500 } }),
};

function buildProxyRoutes({ object, backends, mirrors }: GraphRoute): ProxyRoute[] {
  const { name, namespace } = object.metadata;
  return ((object.spec.rules ?? []) as Json[]).flatMap((rule, i) => {
    const filtered = ((rule.filters ?? []) as Json[]).map((filter) => filters[filter.type]?.(filter) ?? {});
    const mirrorFilters = ((rule.filters ?? []) as Json[]).filter(({ type }) => type === 'RequestMirror');
    const copies = (mirrors[i] ?? []).map(({ upstream }, j) => ({
      ...upstream,
      ...mirroredShare(mirrorFilters[j].requestMirror),
    }));
    const common = {
      name: `${namespace}__${name}_rule${i}`,
      upstreams: (backends[i] ?? []).map(({ upstream }) => upstream),
      ...(copies.length > 0 ? { mirrors: copies } : {}),
    };
    return ((rule.matches ?? [{}]) as Json[]).map(
      (match): ProxyRoute => Object.assign({ fit: toRequestMatch(match), ...common }, ...filtered),
    );
  });
}

const isHttpListener = ({ protocol }: Json): boolean => protocol === 'HTTP' || protocol === 'HTTPS';

/**
 * Builds the proxy configuration. If two listeners on a port match a hostname, the more specific one receives the
 * request.
 */
export function buildGatewayProxyConfiguration(gateway: GraphGateway, { routes }: GatewayGraph): ProxyConfiguration {
  const servers: VirtualServer[] = [];
  for (const listener of gateway.listeners.filter(({ isValid, spec }) => isValid && isHttpListener(spec))) {
    const { port, hostname } = listener.spec;
    const names = new Map<string, ProxyRoute[]>([[hostname ?? '', []]]);
    for (const route of routes) {
      const rules = buildProxyRoutes(route);
      const here = route.parents
        .filter((parent) => parent.gateway === gateway)
        .flatMap((parent) => parent.listeners.filter((each) => each.listener === listener));
      for (const name of new Set(here.flatMap(({ hostnames }) => hostnames)))
        names.getOrInsert(name, []).push(...rules);
    }
    for (const [host, rules] of names)
      servers.push({
        port,
        ...(host ? { host } : {}),
        ...(listener.certificate ? { certificate: listener.certificate } : {}),
        routes: sortByPrecedence(rules),
      });
  }
  return { servers };
}
