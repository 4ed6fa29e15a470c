// An object during a kustomize build, with its previous names and pending work.

import { findBuiltInByKind, splitGroupVersion } from '#kubernetes/apis/resources.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { deepCopy, isObject, type Json } from '#lib/json.ts';

/** Identifies an object in a build by group, version, kind, name and namespace. */
export interface ResourceId {
  group: string;
  version: string;
  kind: string;
  name: string;
  namespace: string;
}

export interface KustomizeResource {
  object: Json;
  /** The IDs the object had before it was renamed, oldest first. */
  previous: ResourceId[];
  prefixes: string[];
  suffixes: string[];
  /** Set on generated objects whose name gets a content hash suffix. */
  needsHash?: boolean;
  /** The errors about repeated keys in its file. */
  keyErrors?: readonly string[];
}

export const newResource = (object: Json): KustomizeResource => ({
  object: deepCopy(object),
  previous: [],
  prefixes: [],
  suffixes: [],
});

/** kustomize reads a map, a list or null as an empty string where it expects a scalar. */
export const scalarText = (value: unknown): string => (typeof value === 'object' ? '' : String(value ?? ''));

/** Returns the subjects of a RoleBinding or ClusterRoleBinding. */
export const listSubjects = ({ object }: KustomizeResource): Json[] =>
  Array.isArray(object.subjects) ? object.subjects.filter(isObject) : [];

export function idOf({ object }: KustomizeResource): ResourceId {
  const { group, version } = splitGroupVersion(scalarText(object.apiVersion));
  return {
    group,
    version,
    kind: scalarText(object.kind),
    name: scalarText(object.metadata?.name),
    namespace: scalarText(object.metadata?.namespace),
  };
}

export const originalId = (resource: KustomizeResource): ResourceId => resource.previous[0] ?? idOf(resource);

/** Records the current ID. Call before renaming the resource. */
export const storePreviousId = (resource: KustomizeResource): number => resource.previous.push(idOf(resource));

/** Kustomize has the schema of Kubernetes v1.21, and takes any later kind for a namespaced one. */
const laterKinds =
  /^((Validating|Mutating)AdmissionPolicy(Binding)?|ClusterTrustBundle|DeviceClass|IPAddress|ResourceSlice|ServiceCIDR|VolumeAttributesClass)$/;

export const isClusterScoped = ({ group, version, kind }: Pick<ResourceId, 'group' | 'version' | 'kind'>): boolean =>
  kind === 'CustomResourceDefinition' ||
  (!laterKinds.test(kind) &&
    findBuiltInByKind({ group, version: version === 'v1beta1' ? 'v1' : version, kind })?.namespaced === false);

const sameKind = (a: ResourceId, b: ResourceId): boolean =>
  a.group === b.group && a.version === b.version && a.kind === b.kind;
export const effectiveNamespace = (namespace: string): string => namespace || 'default';
const sameNamespace = (a: ResourceId, b: ResourceId): boolean =>
  isClusterScoped(a) || effectiveNamespace(a.namespace) === effectiveNamespace(b.namespace);
export const sameId = (a: ResourceId, b: ResourceId): boolean =>
  sameKind(a, b) && a.name === b.name && sameNamespace(a, b);

const formatGvk = ({ group, version, kind }: Pick<ResourceId, 'group' | 'version' | 'kind'>): string =>
  `${kind || '[noKind]'}.${version || '[noVer]'}.${group || '[noGrp]'}`;

/** `Deployment.v1.apps/web.[noNs]` */
export const formatResourceId = (id: ResourceId): string =>
  `${formatGvk(id)}/${id.name || '[noName]'}.${id.namespace || '[noNs]'}`;

/** Formats an ID as Go's `%#v` does: `resid.ResId{...}`. */
export const formatGoResourceId = ({ group, version, kind, name, namespace }: ResourceId): string =>
  `resid.ResId{Gvk:resid.Gvk{Group:${goQuote(group)}, Version:${goQuote(version)}, Kind:${goQuote(kind)}, isClusterScoped:${isClusterScoped({ group, version, kind })}}, Name:${goQuote(name)}, Namespace:${goQuote(namespace)}}`;
