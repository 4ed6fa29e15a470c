// Splits, merges and compares RBAC rules, for `can-i --list` and `reconcile`.
export interface AuthPolicyRule {
  verbs?: readonly string[];
  apiGroups?: readonly string[];
  resources?: readonly string[];
  resourceNames?: readonly string[];
  nonResourceURLs?: readonly string[];
}

const list = (values: readonly string[] | undefined): string => `[${(values ?? []).join(' ')}]`;

/** Formats a rule as Go does: `{Verbs:[get] APIGroups:[] ...}`. */
export const formatPolicyRule = (rule: AuthPolicyRule): string =>
  `{Verbs:${list(rule.verbs)} APIGroups:${list(rule.apiGroups)} Resources:${list(rule.resources)} ResourceNames:${list(rule.resourceNames)} NonResourceURLs:${list(rule.nonResourceURLs)}}`;

/** Splits a rule into one rule per group, resource, verb and name, followed by those for non-resource URLs. */
export function breakdownRule({
  verbs: allowed,
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
}: AuthPolicyRule): AuthPolicyRule[] {
  // `verbs` is null in a rule from a file that has no verbs.
  const verbs = allowed ?? [];
  const each = apiGroups.flatMap((group) =>
    resources.flatMap((resource) =>
      verbs.map((verb): AuthPolicyRule => ({ verbs: [verb], apiGroups: [group], resources: [resource] })),
    ),
  );
  const named =
    resourceNames.length > 0
      ? each.flatMap((rule) => resourceNames.map((name): AuthPolicyRule => ({ ...rule, resourceNames: [name] })))
      : each;
  return [
    ...named,
    ...nonResourceURLs.flatMap((url) =>
      verbs.map((verb): AuthPolicyRule => ({ verbs: [verb], nonResourceURLs: [url] })),
    ),
  ];
}

/** Merges rules for the same resource by combining their verbs. */
export function compactRules(rules: readonly AuthPolicyRule[]): AuthPolicyRule[] {
  const out: AuthPolicyRule[] = [];
  const known = new Map<string, { verbs: string[] }>();
  for (const rule of rules) {
    const simple =
      rule.resources?.length === 1 &&
      rule.apiGroups?.length === 1 &&
      (rule.resourceNames?.length ?? 0) <= 1 &&
      !rule.nonResourceURLs?.length;
    const key = JSON.stringify([rule.apiGroups, rule.resources, rule.resourceNames]);
    const same = simple ? known.get(key) : undefined;
    if (same) {
      for (const verb of rule.verbs ?? []) if (!same.verbs.includes(verb)) same.verbs.push(verb);
      continue;
    }
    const copy = { ...rule, verbs: [...(rule.verbs ?? [])] };
    if (simple) known.set(key, copy);
    out.push(copy);
  }
  return out;
}

const has = (values: readonly string[] | undefined, value: string | undefined): boolean =>
  value !== undefined && (values ?? []).some((each) => each === '*' || each === value);

const pathCovers = (owned: readonly string[], url: string): boolean =>
  owned.some((o) => o === '*' || o === url || (o.endsWith('*') && url.startsWith(o.slice(0, -1))));

function coversOne(owner: AuthPolicyRule, part: AuthPolicyRule): boolean {
  if (!has(owner.verbs, part.verbs?.[0])) return false;
  const [url] = part.nonResourceURLs ?? [];
  if (url !== undefined) return pathCovers(owner.nonResourceURLs ?? [], url);
  const [name] = part.resourceNames ?? [];
  const named = !owner.resourceNames?.length || (name !== undefined && owner.resourceNames.includes(name));
  return has(owner.apiGroups, part.apiGroups?.[0]) && has(owner.resources, part.resources?.[0]) && named;
}

/** Returns the permissions that `wanted` grants and `owned` does not. */
export const findUncoveredRules = (
  owned: readonly AuthPolicyRule[],
  requested: readonly AuthPolicyRule[],
): AuthPolicyRule[] =>
  requested.flatMap(breakdownRule).filter((part) => !owned.some((owner) => coversOne(owner, part)));
