// Checks whether one set of RBAC rules covers another: splits the rules into single permissions and merges the
// uncovered ones back into rules.
import type { RbacRule } from './rbac.ts';

const coversAll = (granted: readonly string[] = [], required: readonly string[] = []): boolean =>
  granted.includes('*') || required.every((item) => granted.includes(item));

const coversResource = (granted: readonly string[] = [], required: string): boolean => {
  const slash = required.indexOf('/');
  return (
    granted.includes('*') || granted.includes(required) || (slash >= 0 && granted.includes(`*${required.slice(slash)}`))
  );
};

const coversUrl = (granted: readonly string[] = [], required: string): boolean =>
  granted.some((url) => url === required || (url.endsWith('*') && required.startsWith(url.slice(0, -1))));

function coversPermission(granted: RbacRule, permission: RbacRule): boolean {
  const names =
    !granted.resourceNames?.length ||
    (permission.resourceNames?.length ? coversAll(granted.resourceNames, permission.resourceNames) : false);
  const resources = (permission.resources ?? []).every((resource) => coversResource(granted.resources, resource));
  const urls = (permission.nonResourceURLs ?? []).every((url) => coversUrl(granted.nonResourceURLs, url));
  return (
    coversAll(granted.verbs, permission.verbs) &&
    coversAll(granted.apiGroups, permission.apiGroups) &&
    resources &&
    urls &&
    names
  );
}

/** Splits a rule into single permissions: one verb on one resource, and on one name if the rule lists names. */
function breakDownRule({
  apiGroups = [],
  resources = [],
  verbs,
  resourceNames = [],
  nonResourceURLs = [],
}: RbacRule): RbacRule[] {
  const permissions: RbacRule[] = [];
  for (const apiGroup of apiGroups) {
    for (const resource of resources) {
      for (const verb of verbs) {
        const permission = { apiGroups: [apiGroup], resources: [resource], verbs: [verb] };
        if (resourceNames.length === 0) permissions.push(permission);
        for (const name of resourceNames) permissions.push({ ...permission, resourceNames: [name] });
      }
    }
  }
  for (const url of nonResourceURLs)
    for (const verb of verbs) permissions.push({ nonResourceURLs: [url], verbs: [verb] });
  return permissions;
}

/** Merges permissions for the same resource into one rule with several verbs. */
function compact(permissions: readonly RbacRule[]): RbacRule[] {
  const merged = new Map<string, RbacRule>();
  const others: RbacRule[] = [];
  for (const permission of permissions) {
    if (permission.nonResourceURLs) {
      others.push(permission);
      continue;
    }
    const key = JSON.stringify([permission.apiGroups, permission.resources, permission.resourceNames]);
    const known = merged.get(key);
    if (!known) merged.set(key, { ...permission, verbs: [...permission.verbs] });
    else if (!known.verbs.includes(permission.verbs[0] as string)) known.verbs.push(permission.verbs[0] as string);
  }
  return [...others, ...merged.values()];
}

/** Returns the permissions in `wanted` that `held` does not grant. */
export function findUncoveredRules(granted: readonly RbacRule[], required: readonly RbacRule[]): RbacRule[] {
  return compact(
    required.flatMap(breakDownRule).filter((permission) => !granted.some((rule) => coversPermission(rule, permission))),
  );
}

/** Formats a rule as `{APIGroups:[""], Resources:["pods"], Verbs:["get" "list"]}`. */
export function formatPolicyRule({ apiGroups, resources, nonResourceURLs, resourceNames, verbs }: RbacRule): string {
  const parts: [string, readonly string[] | undefined][] = [
    ['APIGroups', apiGroups],
    ['Resources', resources],
    ['NonResourceURLs', nonResourceURLs],
    ['ResourceNames', resourceNames],
    ['Verbs', verbs],
  ];
  const displayed = parts
    .filter(([, list]) => list?.length)
    .map(([name, list]) => `${name}:[${list?.map((item) => JSON.stringify(item)).join(' ')}]`);
  return `{${displayed.join(', ')}}`;
}
