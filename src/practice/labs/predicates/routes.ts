// Predicates on what receives requests: EndpointSlices, Ingresses and HTTPRoutes.
import type { ObjectMeta } from '#kubernetes/apimachinery/object.ts';
import type { EndpointSlice, Ingress, IngressBackend } from '#kubernetes/apis/types.ts';

interface EndpointSummary {
  /** kube-proxy uses only the first address. */
  address: string;
  addresses: string[];
  ready: boolean;
  pod: string;
}

export const listEndpoints = (slices: EndpointSlice | readonly EndpointSlice[]): EndpointSummary[] =>
  [slices]
    .flat()
    .flatMap(({ endpoints }) => endpoints ?? [])
    .map(({ addresses, conditions, targetRef }) => ({
      address: addresses[0] ?? '',
      addresses,
      ready: conditions?.ready ?? true,
      pod: targetRef?.name ?? '',
    }));

/** The port is its number or its name. */
export const describeIngressBackend = ({ service }: IngressBackend): string =>
  service ? `${service.name}:${service.port?.number ?? service.port?.name}` : 'a resource';

export const listIngressPaths = ({ spec }: Ingress): Record<'host' | 'path' | 'pathType' | 'backend', string>[] =>
  (spec.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).map(({ path = '', pathType, backend }) => ({
      host,
      path,
      pathType,
      backend: describeIngressBackend(backend),
    })),
  );

/** One line for each path, such as `Prefix shop.example/cart to cart:80`. */
export const describeIngressRules = ({ spec }: Ingress): string[] =>
  (spec.rules ?? []).flatMap(
    ({ host = '*', http }) =>
      http?.paths.map(
        ({ path = '', pathType, backend }) => `${pathType} ${host}${path} to ${describeIngressBackend(backend)}`,
      ) ?? `${host} without paths`,
  );

export const listIngressTls = ({ spec }: Ingress): { secretName: string; hosts: string[] }[] =>
  (spec.tls ?? []).map(({ secretName = '', hosts = [] }) => ({ secretName, hosts }));

interface ValueMatch {
  name: string;
  type: string;
  value: string;
}

interface RouteMatch {
  path: { type: string; value: string };
  headers?: ValueMatch[];
  queryParams?: ValueMatch[];
  method?: string;
}

interface RouteFilter {
  type: string;
  urlRewrite?: { hostname?: string; path?: { replacePrefixMatch?: string; replaceFullPath?: string } };
}

interface RouteRule {
  matches?: RouteMatch[];
  filters?: RouteFilter[];
  backendRefs?: { name: string; namespace?: string; port: number; weight: number; filters?: RouteFilter[] }[];
}

interface ParentReference {
  name: string;
  namespace?: string;
  sectionName?: string;
  port?: number;
}

/** A stored HTTPRoute, which has the defaults of its schema. */
interface HttpRoute {
  metadata: ObjectMeta;
  spec: { parentRefs?: ParentReference[]; rules?: RouteRule[] };
  status?: { parents?: object[] };
}

export const listParentRefs = ({ metadata, spec }: HttpRoute): Required<ParentReference>[] =>
  (spec.parentRefs ?? []).map((ref) => ({ namespace: metadata.namespace ?? '', sectionName: '', port: 0, ...ref }));

export const listParentStatuses = ({ status }: HttpRoute): object[] => status?.parents ?? [];

export const listRouteRules = ({ spec }: HttpRoute): Required<RouteRule>[] =>
  (spec.rules ?? []).map((rule) => ({ matches: [], filters: [], backendRefs: [], ...rule }));

/** Whether a match applies to every request for its path. */
export const matchesOnlyPath = ({ headers = [], queryParams = [], method }: RouteMatch): boolean =>
  headers.length + queryParams.length === 0 && method === undefined;

function describeMatch({ path, headers = [], queryParams = [], method }: RouteMatch): string {
  const describe = (subject: string, { type, value }: ValueMatch): string =>
    `${subject}${type === 'Exact' ? '=' : ' matching '}${value}`;
  return [
    path.type,
    path.value,
    ...headers.map((header) => describe(`header ${header.name.toLowerCase()}`, header)),
    ...queryParams.map((parameter) => describe(`query parameter ${parameter.name}`, parameter)),
    ...(method ? [method] : []),
  ].join(' ');
}

function describeFilter({ type, urlRewrite }: RouteFilter): string {
  const prefix = urlRewrite?.path?.replacePrefixMatch?.replace(/\/+$/, '');
  const whole = urlRewrite?.path?.replaceFullPath;
  const path = prefix ? ` to the prefix ${prefix}` : whole ? ` to the full path ${whole}` : '';
  return ` with the filter ${type}${urlRewrite?.hostname ? ' for the hostname' : ''}${path}`;
}

/** One line for each match, such as `PathPrefix /cart header x-track=beta to cart:80`. */
export const describeRouteRules = (route: HttpRoute): string[] =>
  listRouteRules(route).flatMap(({ matches, filters, backendRefs }) => {
    const own = route.metadata.namespace;
    const backends = backendRefs
      .filter(({ weight }) => weight > 0)
      .map(({ name, namespace = own, port }) => `${name}${namespace === own ? '' : `.${namespace}`}:${port}`);
    const changes = [...filters, ...backendRefs.flatMap((backend) => backend.filters ?? [])].map(describeFilter);
    const action = `${backends.sort().join(' and ') || 'no backend'}${changes.join('')}`;
    return matches.map((match) => `${describeMatch(match)} to ${action}`);
  });
