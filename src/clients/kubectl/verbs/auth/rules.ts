// Formats RBAC rules for `can-i --list` and `reconcile`.
import type { PolicyRule } from '#kubernetes/apis/types.ts';

export const formatList = (values: readonly string[] | undefined): string => `[${(values ?? []).join(' ')}]`;

/** Formats a rule as Go does: `{Verbs:[get] APIGroups:[] ...}`. */
export const formatPolicyRule = (rule: PolicyRule): string =>
  `{Verbs:${formatList(rule.verbs)} APIGroups:${formatList(rule.apiGroups)} Resources:${formatList(rule.resources)} ResourceNames:${formatList(rule.resourceNames)} NonResourceURLs:${formatList(rule.nonResourceURLs)}}`;
