// Describes the rules of RBAC roles and the subjects of role bindings.
import { byCodePoint, goValue } from '#lib/go/goFormat.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import type { ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding } from '../types.ts';
import type { DescribeWriter } from './describeWriter.ts';
import { writeLabelsAndAnnotations } from './metadata.ts';

/** A single resource or non-resource URL with the verbs allowed on it. */
interface Rule {
  verbs: string[];
  apiGroups: readonly string[];
  resources: readonly string[];
  resourceNames: readonly string[];
  nonResourceURLs: readonly string[];
}

/** Expands a PolicyRule into one rule per API group, resource and (if any) resource name. */
function resourceRules({ apiGroups = [], resources = [], resourceNames = [], verbs = [] }: PolicyRule): Rule[] {
  const names: string[][] = resourceNames.length > 0 ? resourceNames.map((name) => [name]) : [[]];
  return apiGroups.flatMap((group) =>
    resources.flatMap((resource) =>
      names.map((own) => ({
        verbs: [...verbs],
        apiGroups: [group],
        resources: [resource],
        resourceNames: own,
        nonResourceURLs: [],
      })),
    ),
  );
}

const urlRules = ({ nonResourceURLs = [], verbs = [] }: PolicyRule): Rule[] =>
  nonResourceURLs.flatMap((url) =>
    verbs.map((verb) => ({
      verbs: [verb],
      apiGroups: [],
      resources: [],
      resourceNames: [],
      nonResourceURLs: [url],
    })),
  );

/** Merges the verbs of rules for the same resource. Non-resource URL rules are not merged. */
function mergeRules(rules: readonly Rule[]): Rule[] {
  const byResource = new Map<string, Rule>();
  for (const rule of rules) {
    const key = JSON.stringify([rule.apiGroups, rule.resources, rule.resourceNames]);
    const known = byResource.get(key);
    const verbs = [...new Set([...(known?.verbs ?? []), ...rule.verbs])];
    if (verbs.length > 0) byResource.set(key, { ...rule, verbs });
  }
  return [...byResource.values()];
}

/** The string that upstream sorts rules by, which starts with the verbs. */
const sortKeyOf = ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: Rule): string =>
  `&PolicyRule{Verbs:${goValue(verbs)},APIGroups:${goValue(apiGroups)},Resources:${goValue(resources)},ResourceNames:${goValue(resourceNames)},NonResourceURLs:${goValue(nonResourceURLs)},}`;

/** Formats the resource as `deployments.apps/scale`. */
function formatRuleResource({ resources: [resource], apiGroups: [group] }: Rule): string {
  if (resource === undefined) return '';
  const slash = resource.indexOf('/');
  const name = slash < 0 ? resource : resource.slice(0, slash);
  return `${name}${group ? `.${group}` : ''}${slash < 0 ? '' : resource.slice(slash)}`;
}

function writeHead(out: DescribeWriter, object: KubeObject): void {
  out.field('Name', object.metadata.name);
  writeLabelsAndAnnotations(out, object);
}

export function writeRole(out: DescribeWriter, role: Role | ClusterRole): void {
  const rules: PolicyRule[] = role.rules ?? [];
  const simple = [...rules.flatMap(urlRules), ...mergeRules(rules.flatMap(resourceRules))];
  writeHead(out, role);
  out.heading('PolicyRule');
  out.titles(1, 'Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs');
  for (const rule of simple.sort((a, b) => byCodePoint(sortKeyOf(a), sortKeyOf(b)))) {
    out.row(
      1,
      formatRuleResource(rule),
      goValue(rule.nonResourceURLs),
      goValue(rule.resourceNames),
      goValue(rule.verbs),
    );
  }
}

export function writeBinding(out: DescribeWriter, binding: RoleBinding | ClusterRoleBinding): void {
  writeHead(out, binding);
  out.heading('Role');
  out.field('Kind', binding.roleRef.kind, 1);
  out.field('Name', binding.roleRef.name, 1);
  out.heading('Subjects');
  out.titles(1, 'Kind', 'Name', 'Namespace');
  for (const { kind, name, namespace = '' } of binding.subjects ?? []) out.row(1, kind, name, namespace);
}
