// Updates the references to objects that kustomize has renamed.
import { deepEqual, isObject, type Json } from '#lib/json.ts';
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

const hasBlankNamespace = ({ kind, namespace }: Json): boolean => kind === 'ServiceAccount' && namespace === null;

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

/** Whether one list of affixes ends with the other. An empty one matches any list only with `allowsEmpty`. */
function endsAlike(a: readonly string[], b: readonly string[], allowsEmpty: boolean): boolean {
  const length = Math.min(a.length, b.length);
  return length === 0 ? allowsEmpty || a.length === b.length : deepEqual(a.slice(-length), b.slice(-length));
}

/** Keeps the candidates from the referrer's base, which have its prefixes and suffixes. */
function selectSameBase(candidates: KustomizeResource[], referrer: KustomizeResource): KustomizeResource[] {
  return [true, false].reduce(
    (found, allowsEmpty) =>
      found.length < 2
        ? found
        : found.filter(
            ({ prefixes, suffixes }) =>
              endsAlike(prefixes, referrer.prefixes, allowsEmpty) &&
              endsAlike(suffixes, referrer.suffixes, allowsEmpty),
          ),
    candidates,
  );
}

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
  found = selectSameBase(found, referrer);

  // A subject also gets the namespace of its referent.
  const keys = found.map(idOf).map((id) => (reference.path === 'subjects' ? `${id.namespace}/${id.name}` : id.name));
  if (new Set(keys).size > 1) {
    const owner = formatResourceId(idOf(referrer));
    throw new CommandError(
      `updating name reference in '${reference.path}' field of '${owner}': considering field '${reference.path}' of object ${owner}: found multiple possible referrals: ${found.map((each) => formatResourceId(idOf(each))).join(', ')}`,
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
  reference.kind === object.kind &&
  (reference.path !== 'roleRef/name' || object.roleRef?.kind === reference.target.kind);

export function fixBackReferences(resources: readonly KustomizeResource[]): void {
  for (const referrer of resources) {
    if (referrer.object.kind === 'RoleBinding' && listSubjects(referrer).some(hasBlankNamespace))
      throw new CommandError(`Invalid Input: namespace is blank for resource "${formatResourceId(idOf(referrer))}"`);
    for (const reference of nameReferences) {
      if (appliesTo(reference, referrer))
        changeAt(referrer.object, splitFieldPath(reference.path), false, (value) =>
          updateReference(reference, referrer, resources, value),
        );
    }
  }
}
