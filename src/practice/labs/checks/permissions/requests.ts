// Describes the API requests that RBAC rules allow as formulas, and finds and words an example of such a request.
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import type { PolicyRule } from '#kubernetes/apis/types.ts';
import type { ResourceType } from '../resourceTypes.ts';
import { allOf, anyOf, type Formula, isOneOf, not, startsWith, unlisted, type VariableValue } from '../sets/formula.ts';
import { findSetMember, type SetMember } from '../sets/solver.ts';

/** Rules that apply in one namespace, or cluster-wide. */
export interface ScopedRules {
  namespace?: string | undefined;
  rules: readonly PolicyRule[];
}

const isListed = (variable: string, values: readonly string[] = []): Formula =>
  values.includes('*') || isOneOf(variable, values);

function matchesResource(entry: string): Formula {
  if (entry === '*') return true;
  const [resource = '', ...path] = entry.split('/');
  const subresource = path.join('/');
  // RBAC has no wildcard for subresources, so `pods/*` matches no request.
  if (path.length > 0 && (subresource === '*' || subresource === '')) return false;
  return allOf(isListed('resource', [resource]), isOneOf('subresource', [subresource]));
}

const matchesUrl = (url: string): Formula =>
  url.endsWith('*') ? startsWith('url', url.slice(0, -1) || '/') : isOneOf('url', [url]);

const matchesRule = ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: PolicyRule): Formula =>
  allOf(
    isListed('verb', verbs),
    anyOf([
      allOf(
        isOneOf('url', [null]),
        isListed('group', apiGroups),
        anyOf((resources ?? []).map(matchesResource)),
        !resourceNames?.length || isOneOf('name', resourceNames),
      ),
      ...(nonResourceURLs ?? []).map(matchesUrl),
    ]),
  );

export const requestsAllowedBy = (grants: readonly ScopedRules[]): Formula =>
  anyOf(
    grants.map(({ namespace, rules }) =>
      allOf(namespace === undefined || isOneOf('namespace', [namespace]), anyOf(rules.map(matchesRule))),
    ),
  );

/**
 * Excludes requests that cannot occur: a URL or a cluster-scoped resource in a namespace, and a resource in the API
 * group of another one, as a rule for `pods` and `deployments` in the groups `""` and `apps` implies.
 */
export function possibleRequests(types: readonly ResourceType[]): Formula {
  const namesOf = (list: readonly ResourceType[]): string[] => [...new Set(list.map(({ resource }) => resource))];
  const isClusterWide = isOneOf('namespace', [null]);
  const isKnown = isOneOf('resource', namesOf(types));
  const impossible = [...new Set(['extensions', ...types.map(({ group }) => group)])].map((group) => {
    const served = types.filter((type) => type.group === group);
    // A request for a Namespace is authorized in that namespace.
    const clusterScoped = served.filter(({ namespaced, resource }) => !namespaced && resource !== 'namespaces');
    return allOf(
      isOneOf('group', [group]),
      anyOf([
        allOf(isKnown, not(isOneOf('resource', namesOf(served)))),
        allOf(isOneOf('resource', namesOf(clusterScoped)), not(isClusterWide)),
      ]),
    );
  });
  const isResource = isOneOf('url', [null]);
  return anyOf([allOf(isResource, not(anyOf(impossible))), allOf(not(isResource), isClusterWide)]);
}

const preferredValues: Readonly<Record<string, readonly VariableValue[]>> = {
  verb: ['delete', 'create', 'update', 'patch', 'get', 'list', 'watch', 'deletecollection'],
  group: ['', 'apps'],
  resource: ['secrets', 'pods', 'deployments'],
  subresource: [''],
};

export const findRequest = (requests: Formula): SetMember | undefined =>
  findSetMember(requests, (variable) => preferredValues[variable] ?? [null]);

/** Describes a request without its scope, such as `get deployments.apps/scale "web"`. */
export function describeAction(request: SetMember): string {
  const textOf = (variable: string, other: string): string => {
    const value = request.has(variable) ? request.get(variable) : preferredValues[variable]?.[0];
    return value === unlisted ? other : String(value ?? '');
  };
  const verb = textOf('verb', 'use any other verb on');
  if (request.get('url')) return `${verb} the URL ${textOf('url', '')}`;
  const resource = textOf('resource', '*');
  const subresource = textOf('subresource', '*');
  const name = textOf('name', '');
  return [
    `${verb} ${formatGroupResource({ group: textOf('group', ''), resource })}`,
    subresource && `/${subresource}`,
    name && ` "${name}"`,
    request.get('group') === unlisted ? ' of other API groups' : '',
  ].join('');
}

/** Describes a request, such as `delete services in namespace mill`. */
export function describeRequest(request: SetMember): string {
  const namespace = request.get('namespace');
  if (request.get('url')) return describeAction(request);
  return `${describeAction(request)} ${typeof namespace === 'string' ? `in namespace ${namespace}` : 'cluster-wide'}`;
}
