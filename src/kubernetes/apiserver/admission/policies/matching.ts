// Matches a request against a policy or webhook by operation, resource, object labels and namespace labels.
import { fromLabelSelector } from '../../../apimachinery/labels.ts';
import type { LabelSelector, MatchResources, NamedRuleWithOperations } from '../../../apis/types.ts';
import { type AdmissionRequest, createAdmissionReader } from '../types.ts';

const has = (list: readonly string[] | undefined, value: string): boolean =>
  list !== undefined && (list.includes('*') || list.includes(value));

// Matches resource patterns: a resource such as `pods`, optionally followed by a subresource. Either part can be a
// wildcard; a lone wildcard excludes subresources.
function hasResource(list: readonly string[], resource: string, subresource: string): boolean {
  return list.some((pattern) => {
    const [of = '', part = ''] = pattern.split('/');
    return (of === '*' || of === resource) && (part === '*' || part === subresource);
  });
}

function matchesRule(
  rule: NamedRuleWithOperations,
  { operation, resource, subresource, name }: AdmissionRequest,
): boolean {
  const { operations, apiGroups, apiVersions, resources = [], scope = '*', resourceNames } = rule;
  if (
    !has(operations, operation) ||
    !has(apiGroups, resource.group) ||
    !has(apiVersions, resource.version) ||
    !hasResource(resources, resource.resource, subresource)
  )
    return false;
  if (resourceNames?.length && !resourceNames.includes(name)) return false;
  return scope === '*' || (scope === 'Namespaced') === resource.namespaced;
}

function matchesNamespace(selector: LabelSelector | undefined, request: AdmissionRequest): boolean {
  if (!selector || (!selector.matchLabels && !selector.matchExpressions)) return true;
  const own = request.resourceText === 'namespaces' ? (request.object ?? request.old) : undefined;
  // A namespaceSelector never excludes cluster-scoped objects other than Namespaces.
  if (!own && request.namespace === undefined) return true;
  const namespace = own ?? createAdmissionReader(request).find('namespaces', request.namespace ?? '');
  return fromLabelSelector(selector).matches(namespace?.metadata.labels ?? {});
}

function matchesObject(selector: LabelSelector | undefined, { object, old }: AdmissionRequest): boolean {
  if (!selector || (!selector.matchLabels && !selector.matchExpressions)) return true;
  const requirements = fromLabelSelector(selector);
  return [object, old].some((candidate) => candidate && requirements.matches(candidate.metadata?.labels ?? {}));
}

/**
 * Matches the rules of a webhook or the constraints of a policy. If `rules` is omitted, only the exclusions and
 * selectors apply.
 */
export function matchesAdmissionRequest(
  match: {
    rules?: NamedRuleWithOperations[];
    excluded?: NamedRuleWithOperations[];
    namespaceSelector?: LabelSelector;
    objectSelector?: LabelSelector;
  },
  request: AdmissionRequest,
): boolean {
  const { rules, excluded = [], namespaceSelector, objectSelector } = match;
  if (rules && !rules.some((rule) => matchesRule(rule, request))) return false;
  if (excluded.some((rule) => matchesRule(rule, request))) return false;
  return matchesNamespace(namespaceSelector, request) && matchesObject(objectSelector, request);
}

/** Matches a MatchResources value. If it is unset, every request matches. */
export function matchesResources(match: MatchResources | undefined, request: AdmissionRequest): boolean {
  if (!match) return true;
  const { resourceRules, excludeResourceRules, namespaceSelector, objectSelector } = match;
  return matchesAdmissionRequest(
    {
      ...(resourceRules?.length ? { rules: resourceRules } : {}),
      excluded: excludeResourceRules ?? [],
      namespaceSelector,
      objectSelector,
    },
    request,
  );
}
