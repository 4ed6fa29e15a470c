// Updates the references to objects that kustomize has renamed.
import { deepEqual, isObject, type Json } from '#lib/json.ts';
import { hasAtLeast } from '#lib/tuples.ts';
import { CommandError } from '../errors.ts';
import { changeAt, splitFieldPath } from './fieldSpecs.ts';
import { type NameReference, nameReferences } from './nameReferences.ts';
import {
  effectiveNamespace,
  formatResourceId,
  idOf,
  isClusterScoped,
  type KustomizeResource,
  listSubjects,
  originalId,
} from './resource.ts';

/** Returns the namespaces of the ServiceAccount subjects of a RoleBinding or ClusterRoleBinding. */
const subjectNamespaces = (resource: KustomizeResource): string[] =>
  resource.object.kind === 'RoleBinding' || resource.object.kind === 'ClusterRoleBinding'
    ? listSubjects(resource).flatMap((subject) =>
        subject.kind === 'ServiceAccount' && subject.namespace ? [subject.namespace] : [],
      )
    : [];

function canReference(referrer: KustomizeResource, candidate: KustomizeResource): boolean {
  const from = idOf(referrer);
  const to = idOf(candidate);
  if (
    isClusterScoped(from) ||
    isClusterScoped(to) ||
    effectiveNamespace(from.namespace) === effectiveNamespace(to.namespace)
  )
    return true;
  return subjectNamespaces(referrer).includes(originalId(candidate).namespace || to.namespace);
}

/** Candidates from the referrer's base are preferred. They are recognized by having the same prefixes and suffixes. */
const sameAffixes = (a: KustomizeResource, b: KustomizeResource): boolean =>
  deepEqual(a.prefixes, b.prefixes) && deepEqual(a.suffixes, b.suffixes);

function selectReferent(
  reference: NameReference,
  referrer: KustomizeResource,
  resources: readonly KustomizeResource[],
  name: string,
  namespace: string | undefined,
): KustomizeResource | undefined {
  const { kind, group } = reference.target;
  let found = resources.filter((candidate) => {
    const fits = (id: { kind: string; group: string; name: string; namespace: string }): boolean =>
      id.kind === kind &&
      (group === undefined || id.group === group) &&
      id.name === name &&
      (namespace === undefined || effectiveNamespace(id.namespace) === effectiveNamespace(namespace));
    return candidate.previous.some(fits) && canReference(referrer, candidate);
  });
  if (found.length > 1 && referrer.object.roleRef && reference.path === 'roleRef/name')
    found = found.filter((c) => c.object.kind === referrer.object.roleRef.kind);
  if (found.length > 1) {
    const sameBase = found.filter((candidate) => sameAffixes(candidate, referrer));
    if (sameBase.length > 0) found = sameBase;
  }
  if (hasAtLeast(found, 2) && !found.every((candidate) => idOf(candidate).name === idOf(found[0]).name)) {
    throw new CommandError(
      `multiple matches for ${formatResourceId({ ...idOf(found[0]), name })}:\n  ${found.map((c) => formatResourceId(idOf(c))).join('\n  ')}`,
    );
  }
  return found[0];
}

function updateReference(
  reference: NameReference,
  referrer: KustomizeResource,
  resources: readonly KustomizeResource[],
  value: Json,
): Json {
  const find = (name: string, namespace?: string): KustomizeResource | undefined =>
    selectReferent(reference, referrer, resources, name, namespace);
  if (typeof value === 'string') return find(value)?.object.metadata.name ?? value;
  if (Array.isArray(value)) return value.map((item) => updateReference(reference, referrer, resources, item));
  if (!isObject(value) || typeof value.name !== 'string') return value;
  if (value.kind !== undefined && value.kind !== reference.target.kind) return value;

  const referent = find(value.name, value.namespace);
  if (!referent) return value;

  const { name, namespace } = referent.object.metadata;
  return { ...value, name, ...(namespace ? { namespace } : {}) };
}

/** Whether a reference rule applies to an object. A roleRef matches only the target kind that it names. */
const appliesTo = (reference: NameReference, { object }: KustomizeResource): boolean =>
  (reference.kind === '' || reference.kind === object.kind) &&
  (reference.path !== 'roleRef/name' || object.roleRef?.kind === reference.target.kind);

export function fixBackReferences(resources: readonly KustomizeResource[], more: readonly NameReference[] = []): void {
  for (const referrer of resources) {
    for (const reference of [...nameReferences, ...more]) {
      if (appliesTo(reference, referrer))
        changeAt(referrer.object, splitFieldPath(reference.path), false, (value) =>
          updateReference(reference, referrer, resources, value),
        );
    }
  }
}
