// Implements HTTPRoute match precedence, which selects among several rules that match a request.
import type { ProxyRoute, ProxyRouteMatch } from '#lib/wire/proxy.ts';

const pathTypePrecedence: readonly NonNullable<ProxyRouteMatch['path']>['type'][] = ['Exact', 'Prefix', 'Pattern'];

/** Returns a sort key that is compared left to right. Larger values take precedence. */
function rank({ fit: { path, method, headers = [], query = [] } }: ProxyRoute): number[] {
  const { type = 'Prefix', value = '' } = path ?? {};
  return [-pathTypePrecedence.indexOf(type), value.length, method === undefined ? 0 : 1, headers.length, query.length];
}

/** Sorts routes by precedence. Ties keep the input order: oldest route first, then rule order. */
export function sortByPrecedence(routes: readonly ProxyRoute[]): ProxyRoute[] {
  const ranked = routes.map((route) => ({ route, rank: rank(route) }));
  ranked.sort((a, b) => {
    const i = a.rank.findIndex((value, position) => value !== b.rank[position]);
    return i < 0 ? 0 : (b.rank[i] as number) - (a.rank[i] as number);
  });
  return ranked.map(({ route }) => route);
}
