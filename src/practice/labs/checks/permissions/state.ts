// Reads a cluster's roles and bindings in the compact form that comparisons use and baselines store.
import type { PolicyRule } from '#kubernetes/apis/types.ts';
import type { LabCluster } from '../../labCluster.ts';
import { listIfAvailable, listInOwnNamespaces, listOwnNamespaces } from '../scope.ts';
import { listPermissionSets, type PermissionSpec } from './spec.ts';
import { namespaceOfSubject, toSubjectKey } from './subjects.ts';

interface BindingSummary {
  /** Missing in the baseline of an earlier release. */
  name?: string;
  namespace?: string | undefined;
  /** A key of `RbacState.roles`. */
  role: string;
  subjects: string[];
  /** Whether Kubernetes or kubeadm installs the binding. */
  isDefault?: true;
}

export interface RbacState {
  /** The rules of the roles in use, by `NAMESPACE/NAME`, or `/NAME` for a ClusterRole. Aggregation is already applied. */
  roles: Record<string, PolicyRule[]>;
  bindings: BindingSummary[];
}

/** The subjects that a check names. */
const listNamedSubjects = (spec: PermissionSpec): string[] => [
  ...[spec, ...listPermissionSets(spec)].flatMap(({ user }) => (user ? [`User:${user}`] : [])),
  ...[...(spec.groups ?? []), ...listPermissionSets(spec).flatMap(({ group }) => group ?? [])].map(
    (group) => `Group:${group}`,
  ),
];

/** On a real cluster, covers only the bindings in the lab's namespaces and those of the lab's subjects. */
export function readRbacState(world: LabCluster, spec: PermissionSpec): RbacState {
  const own = listOwnNamespaces(world);
  const named = listNamedSubjects(spec);
  const isOwn = (namespace = ''): boolean => own?.includes(namespace) ?? true;
  const listEverywhere = <R extends `role${'s' | 'bindings'}.rbac.authorization.k8s.io`>(
    resource: Parameters<typeof listIfAvailable<R>>[1],
  ) => [
    ...listInOwnNamespaces<R>(world, resource),
    ...(own ? listIfAvailable<R>(world, resource).filter(({ metadata }) => !isOwn(metadata.namespace)) : []),
  ];
  const bindings = [
    ...listIfAvailable(world, 'clusterrolebindings.rbac.authorization.k8s.io'),
    ...listEverywhere<'rolebindings.rbac.authorization.k8s.io'>('rolebindings.rbac.authorization.k8s.io'),
  ]
    .map(
      ({ metadata: { name, namespace }, roleRef, subjects = [] }): BindingSummary => ({
        name,
        namespace,
        role: `${roleRef.kind === 'Role' ? namespace : ''}/${roleRef.name}`,
        subjects: subjects
          .map((subject) => toSubjectKey(subject, namespace))
          .filter((subject) => isOwn(namespace) || isOwn(namespaceOfSubject(subject)) || named.includes(subject)),
        ...(/^(system|kubeadm):/.test(name) ? { isDefault: true } : {}),
      }),
    )
    .filter(({ subjects }) => subjects.length > 0);
  const used = new Set([
    ...bindings.map(({ role }) => role),
    ...listPermissionSets(spec).map(({ clusterRole }) => `/${clusterRole}`),
  ]);
  const roles = [
    ...listIfAvailable(world, 'clusterroles.rbac.authorization.k8s.io'),
    ...listEverywhere<'roles.rbac.authorization.k8s.io'>('roles.rbac.authorization.k8s.io'),
  ].map(({ metadata: { namespace = '', name }, rules }): [string, PolicyRule[]] => [
    `${namespace}/${name}`,
    rules ?? [],
  ]);
  return { roles: Object.fromEntries(roles.filter(([key]) => used.has(key))), bindings };
}
