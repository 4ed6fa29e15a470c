// Serves the API server's non-resource paths: version, group and resource discovery, health checks, metrics and OpenAPI
// documents.
import type { Json } from '#lib/json.ts';
import { noSuchResource } from '../apimachinery/status.ts';
import { splitGroupVersion } from '../apis/resources.ts';
import type { ApiHandlerResult, RequestContext } from './context.ts';
import { buildAggregatedDiscovery, getApiResourceList, listServedGroups, toApiGroup } from './discovery/groups.ts';
import { handleHealthCheck } from './discovery/health.ts';
import { renderApiServerMetrics } from './discovery/metrics.ts';
import { buildOpenApiIndex, buildOpenApiV2, buildOpenApiV3 } from './discovery/openapi.ts';
import { getServerVersionInfo } from './discovery/versions.ts';

const rootPaths = [
  '/api',
  '/api/v1',
  '/apis',
  '/healthz',
  '/livez',
  '/metrics',
  '/openapi/v2',
  '/openapi/v3',
  '/readyz',
  '/version',
];

const legacy: Readonly<Record<'/api' | '/apis', (context: RequestContext) => Json>> = {
  '/api': () => ({
    kind: 'APIVersions',
    versions: ['v1'],
    serverAddressByClientCIDRs: [{ clientCIDR: '0.0.0.0/0', serverAddress: '172.30.1.2:6443' }],
  }),
  '/apis': (context) => ({ kind: 'APIGroupList', apiVersion: 'v1', groups: listServedGroups(context).map(toApiGroup) }),
};

const documents: Readonly<Record<string, (context: RequestContext) => Json>> = {
  '/': (context) => ({
    paths: [
      ...rootPaths,
      ...listServedGroups(context).flatMap((g) => [
        `/apis/${g.name}`,
        ...g.versions.map((v) => `/apis/${g.name}/${v}`),
      ]),
    ].sort(),
  }),
  '/version': ({ server }) => getServerVersionInfo(server.options.flags()),
  '/metrics': renderApiServerMetrics,
  '/openapi/v2': buildOpenApiV2,
  '/openapi/v3': buildOpenApiIndex,
  '/api/v1': (context) => getApiResourceList(context, '', 'v1'),
};

/** Handles a request for a non-resource path. Throws NotFound for unknown paths. */
export function handleNonResourceRequest(context: RequestContext): ApiHandlerResult {
  const path = context.info.path.replace(/\/+$/, '') || '/';
  return (
    handleHealthCheck({ ...context.request, path }, context.server.options.isHealthy('etcd-0')) ?? {
      code: 200,
      body: documentAt(context, path),
    }
  );
}

function documentAt(context: RequestContext, path: string): Json {
  if (path === '/api' || path === '/apis')
    return context.request.headers?.accept === 'aggregated'
      ? buildAggregatedDiscovery(context, path)
      : legacy[path](context);

  const document = Object.hasOwn(documents, path) ? documents[path]?.(context) : undefined;
  if (document !== undefined) return document;

  const described = /^\/openapi\/v3\/(?:api|apis)\/(.+)$/.exec(path)?.[1];
  if (described) {
    const { group, version: v } = splitGroupVersion(described);
    return buildOpenApiV3(context, group, v);
  }

  const [, group, v, rest] = /^\/apis\/([^/]+)(?:\/([^/]+))?(\/.*)?$/.exec(path) ?? [];
  if (!group || rest) throw noSuchResource();
  if (v) return getApiResourceList(context, group, v);

  const found = listServedGroups(context).find((g) => g.name === group);
  if (!found) throw noSuchResource();

  return { kind: 'APIGroup', apiVersion: 'v1', ...toApiGroup(found) };
}
