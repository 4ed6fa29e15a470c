// Describes the rules of RBAC roles and the subjects of role bindings.

import { byCodePoint, goValue } from '#lib/go/goFormat.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { breakDownRule, compactPermissions } from '../rbac/permissions.ts';
import type { ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding } from '../types.ts';
import type { DescribeWriter } from './describeWriter.ts';
import { writeLabelsAndAnnotations } from './metadata.ts';

/** The string that upstream sorts rules by, which starts with the verbs. */
const sortKeyOf = ({
  verbs,
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
}: PolicyRule): string =>
  `&PolicyRule{Verbs:${goValue(verbs)},APIGroups:${goValue(apiGroups)},Resources:${goValue(resources)},ResourceNames:${goValue(resourceNames)},NonResourceURLs:${goValue(nonResourceURLs)},}`;

/** Formats the resource as `deployments.apps/scale`. */
function formatRuleResource({ resources: [resource] = [], apiGroups: [group] = [] }: PolicyRule): string {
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
  const simple = compactPermissions((role.rules ?? []).flatMap(breakDownRule));
  writeHead(out, role);
  out.heading('PolicyRule');
  out.titles(1, 'Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs');
  for (const rule of simple.sort((a, b) => byCodePoint(sortKeyOf(a), sortKeyOf(b)))) {
    out.row(
      1,
      formatRuleResource(rule),
      goValue(rule.nonResourceURLs ?? []),
      goValue(rule.resourceNames ?? []),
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
