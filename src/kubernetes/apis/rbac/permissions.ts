// Splits RBAC rules into single permissions, merges them again, and finds those that other rules do not cover.
import type { PolicyRule } from '../types.ts';

/** Splits a rule into one rule per group, resource, verb and name, followed by those for non-resource URLs. */
export function breakDownRule(rule: PolicyRule): PolicyRule[] {
  const { apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule;
  // `verbs` is null in a rule from a file that has no verbs.
  const verbs = rule.verbs ?? [];

  const permissions: PolicyRule[] = [];
  for (const apiGroup of apiGroups) {
    for (const resource of resources) {
      for (const verb of verbs) {
        const permission = { verbs: [verb], apiGroups: [apiGroup], resources: [resource] };
        if (resourceNames.length === 0) permissions.push(permission);
        for (const name of resourceNames) permissions.push({ ...permission, resourceNames: [name] });
      }
    }
  }
  for (const url of nonResourceURLs)
    for (const verb of verbs) permissions.push({ verbs: [verb], nonResourceURLs: [url] });
  return permissions;
}

/** Merges permissions for the same resource into one rule with several verbs. Those for URLs stay separate. */
export function compactPermissions(permissions: readonly PolicyRule[]): PolicyRule[] {
  const merged = new Map<string, PolicyRule>();
  for (const permission of permissions.filter(({ nonResourceURLs }) => !nonResourceURLs)) {
    const key = JSON.stringify([permission.apiGroups, permission.resources, permission.resourceNames]);
    const verbs = new Set([...(merged.get(key)?.verbs ?? []), ...permission.verbs]);
    merged.set(key, { ...permission, verbs: [...verbs] });
  }
  return [...permissions.filter(({ nonResourceURLs }) => nonResourceURLs), ...merged.values()];
}

const coversAll = (granted: readonly string[] | undefined, required: readonly string[] = []): boolean =>
  required.every((item) => granted?.includes('*') || granted?.includes(item));

const coversResource = (granted: readonly string[] = [], required: string): boolean => {
  const slash = required.indexOf('/');
  return coversAll(granted, [required]) || (slash >= 0 && granted.includes(`*${required.slice(slash)}`));
};

const coversUrl = (granted: readonly string[] = [], required: string): boolean =>
  granted.some((url) => url === required || (url.endsWith('*') && required.startsWith(url.slice(0, -1))));

function coversPermission(granted: PolicyRule, permission: PolicyRule): boolean {
  const [name] = permission.resourceNames ?? [];
  return (
    coversAll(granted.verbs, permission.verbs) &&
    coversAll(granted.apiGroups, permission.apiGroups) &&
    (permission.resources ?? []).every((resource) => coversResource(granted.resources, resource)) &&
    (permission.nonResourceURLs ?? []).every((url) => coversUrl(granted.nonResourceURLs, url)) &&
    // In this list, `*` is an ordinary name.
    (!granted.resourceNames?.length || (name !== undefined && granted.resourceNames.includes(name)))
  );
}

/** Returns the single permissions in `required` that `granted` does not include. */
export const findUncoveredPermissions = (
  granted: readonly PolicyRule[],
  required: readonly PolicyRule[],
): PolicyRule[] =>
  required.flatMap(breakDownRule).filter((permission) => !granted.some((rule) => coversPermission(rule, permission)));
