// RBAC subjects, written as `User:NAME` or `Group:NAME`, and the groups that authentication adds to them.
import type { Subject } from '#kubernetes/apis/types.ts';

/** A ServiceAccount is written as the user that it authenticates as. */
export const toSubjectKey = ({ kind, name, namespace }: Subject, bindingNamespace = ''): string =>
  kind === 'ServiceAccount' ? `User:system:serviceaccount:${namespace ?? bindingNamespace}:${name}` : `${kind}:${name}`;

/** The namespace of a ServiceAccount, or of the group of all ServiceAccounts in a namespace. */
export const namespaceOfSubject = (subject: string): string | undefined =>
  /^(?:User:system:serviceaccount:(?=[^:]+:[^:]+$)|Group:system:serviceaccounts:)([^:]+)/.exec(subject)?.[1];

/** The groups to which every user with this name, or every member of this group, belongs. */
export function impliedGroupsOf(subject: string): string[] {
  if (subject === 'User:system:anonymous' || subject === 'Group:system:unauthenticated')
    return ['system:unauthenticated'];
  const namespace = namespaceOfSubject(subject);
  return [
    ...(namespace === undefined ? [] : ['system:serviceaccounts', `system:serviceaccounts:${namespace}`]),
    'system:authenticated',
  ];
}

export const withImpliedGroups = (subjects: readonly string[]): Set<string> =>
  new Set(subjects.flatMap((subject) => [subject, ...impliedGroupsOf(subject).map((group) => `Group:${group}`)]));

/** Describes a subject, such as `ServiceAccount mill/robot` or `group ops`. */
export function describeSubject(subject: string): string {
  const account = /^User:system:serviceaccount:([^:]+):([^:]+)$/.exec(subject);
  if (account) return `ServiceAccount ${account[1]}/${account[2]}`;
  return subject.replace(/^(User|Group):/, (_, kind: string) => `${kind.toLowerCase()} `);
}
