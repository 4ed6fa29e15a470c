// Matches a request to a virtual server and to one of its routes.
import type { ProxyConfiguration, ProxyRoute, ProxyRouteMatch, VirtualServer } from '#lib/wire/proxy.ts';
import type { ContainerRequest } from '../../program.ts';
import { headerOf } from '../../serving.ts';

type ValueMatcher = NonNullable<ProxyRouteMatch['headers']>[number];

export { headerOf };

/** Returns the hostname from the Host header, in lowercase and without the port. */
export const getRequestHost = (request: ContainerRequest): string =>
  (headerOf(request, 'host') ?? '').replace(/:\d+$/, '').toLowerCase();

/**
 * Scores a hostname match: an exact name beats a wildcard, and a longer wildcard beats a shorter one. Returns -1 for no
 * match.
 */
function scoreHostMatch({ host }: VirtualServer, name: string): number {
  if (host === undefined) return 0;
  if (!host.startsWith('*.')) return host === name ? Number.POSITIVE_INFINITY : -1;
  return name.endsWith(host.slice(1)) && name.length > host.length - 1 ? host.length : -1;
}

export function selectVirtualServer(
  { servers }: ProxyConfiguration,
  port: number,
  name: string,
): VirtualServer | undefined {
  const near = servers.filter((each) => each.port === port && scoreHostMatch(each, name) >= 0);
  return near.reduce<VirtualServer | undefined>(
    (best, each) => (best && scoreHostMatch(best, name) >= scoreHostMatch(each, name) ? best : each),
    undefined,
  );
}

/** Returns the matched part of the path, or undefined if it does not match. */
export function matchPath({ path: wanted }: ProxyRouteMatch, path: string): string | undefined {
  if (!wanted) return '';
  const { type, value } = wanted;
  if (type === 'Exact') return path === value ? value : undefined;
  if (type === 'Pattern') return new RegExp(`^(?:${value})`, 'i').exec(path)?.[0];
  if (type === 'Start') return path.toLowerCase().startsWith(value.toLowerCase()) ? value : undefined;
  const elements = value.replace(/\/$/, '');
  return path === elements || path.startsWith(`${elements}/`) ? elements : undefined;
}

const matchesValue = (found: string | null | undefined, { value, isPattern }: ValueMatcher): boolean =>
  typeof found === 'string' && (isPattern ? new RegExp(`^(?:${value})$`).test(found) : found === value);

const getCookie = (request: ContainerRequest, name: string): string | undefined =>
  (headerOf(request, 'cookie') ?? '')
    .split(/;\s*/)
    .find((each) => each.startsWith(`${name}=`))
    ?.slice(name.length + 1);

export function matchesRoute({ fit }: ProxyRoute, request: ContainerRequest): boolean {
  const [path = '/', search = ''] = request.path.split('?');
  const query = new URLSearchParams(search);
  return (
    matchPath(fit, path) !== undefined &&
    (fit.method === undefined || fit.method === request.method) &&
    (fit.headers ?? []).every((each) => matchesValue(headerOf(request, each.name), each)) &&
    (fit.query ?? []).every((each) => matchesValue(query.get(each.name), each)) &&
    (fit.cookies ?? []).every((each) => matchesValue(getCookie(request, each.name), each))
  );
}
