// kustomize's built-in transformers: namespace, name prefix and suffix, labels, annotations, replicas and images.

import { toCanonicalJson } from '#lib/formats/canonicalJson.ts';
import { isObject, type Json } from '#lib/json.ts';
import { CommandError } from '../errors.ts';
import {
  changeAt,
  changeFields,
  commonAnnotations,
  commonLabels,
  metadataLabels,
  replicaKinds,
  templateLabels,
} from './fieldSpecs.ts';
import type { FieldSpec, Image, Label, Replica } from './fields.ts';
import {
  idOf,
  isClusterScoped,
  type KustomizeResource,
  listSubjects,
  sameId,
  scalarText,
  storePreviousId,
} from './resource.ts';

const bindings = new Set(['RoleBinding', 'ClusterRoleBinding']);

function moveTo(resource: KustomizeResource, namespace: string): void {
  const { object } = resource;
  const id = idOf(resource);
  const put = (): string => namespace;
  storePreviousId(resource);
  if (id.kind === 'Namespace' && id.group === '') object.metadata.name = namespace;
  else if (!isClusterScoped(id)) object.metadata = { ...object.metadata, namespace };
  if (bindings.has(id.kind))
    for (const subject of listSubjects(resource))
      if (subject.kind === 'ServiceAccount' && subject.name === 'default') subject.namespace = namespace;
  if (id.kind === 'APIService') changeAt(object, ['spec', 'service', 'namespace'], false, put);
  if (id.kind === 'CustomResourceDefinition')
    changeAt(object, ['spec', 'conversion', 'webhook', 'clientConfig', 'service', 'namespace'], false, put);
}

export function setNamespace(resources: readonly KustomizeResource[], namespace: string): void {
  for (const resource of resources) moveTo(resource, namespace);
  for (const resource of resources) {
    const same = resources.filter((other) => sameId(idOf(other), idOf(resource)));
    if (same.length > 1)
      throw new CommandError(
        `namespace transformation produces ID conflict: [${same.map((one) => toCanonicalJson(withHistory(one))).join(' ')}]`,
      );
  }
}

/** Returns the object as upstream stores it during a build, with its previous IDs in annotations. */
function withHistory({ object, previous }: KustomizeResource): Json {
  const note = (name: string, values: string[]): [string, string] => [
    `internal.config.kubernetes.io/previous${name}`,
    values.join(','),
  ];
  const notes = [
    note(
      'Kinds',
      previous.map((id) => id.kind),
    ),
    note(
      'Names',
      previous.map((id) => id.name),
    ),
    note(
      'Namespaces',
      previous.map((id) => id.namespace || 'default'),
    ),
  ];
  const { annotations, ...metadata } = object.metadata;
  return { ...object, metadata: { annotations: { ...annotations, ...Object.fromEntries(notes) }, ...metadata } };
}

const keepName = new Set(['CustomResourceDefinition', 'APIService', 'Namespace']);

export function addAffix(resources: readonly KustomizeResource[], affix: string, side: 'prefix' | 'suffix'): void {
  const renamed = (name: Json): string =>
    side === 'prefix' ? `${affix}${scalarText(name)}` : `${scalarText(name)}${affix}`;
  for (const resource of resources) {
    const { metadata, kind } = resource.object;
    if (keepName.has(kind)) continue;
    storePreviousId(resource);
    resource[side === 'prefix' ? 'prefixes' : 'suffixes'].push(affix);
    metadata.name = renamed(metadata.name);
  }
}

const add =
  (pairs: Json): ((found: Json) => Json) =>
  (found) => ({ ...(isObject(found) ? found : {}), ...pairs });

export function addLabels(
  resources: readonly KustomizeResource[],
  { pairs, includeSelectors, includeTemplates, fields = [] }: Label,
): void {
  if (Object.keys(pairs ?? {}).length === 0) return;
  const own: FieldSpec[] = includeSelectors
    ? [...commonLabels]
    : includeTemplates
      ? [...metadataLabels, ...templateLabels]
      : [...metadataLabels];
  for (const resource of resources) changeFields(resource, [...fields, ...own], add(pairs));
}

export function addAnnotations(resources: readonly KustomizeResource[], pairs: Label['pairs']): void {
  for (const resource of resources) changeFields(resource, commonAnnotations, add(pairs));
}

export function setReplicas(resources: readonly KustomizeResource[], { name = '', count }: Replica): void {
  const found = resources.filter(
    (resource) =>
      replicaKinds.includes(resource.object.kind) &&
      [idOf(resource), ...resource.previous].some((id) => id.name === name),
  );
  if (found.length === 0) {
    throw new CommandError(
      `resource with name ${name} does not match a config with the following GVK [${replicaKinds.map((kind) => `${kind}.[noVer].[noGrp]`).join(' ')}]`,
    );
  }
  for (const { object } of found) changeAt(object, ['spec', 'replicas'], true, () => count ?? 0);
}

interface ImageName {
  name: string;
  tag: string;
  digest: string;
}

function splitImage(image: string): ImageName {
  const at = image.indexOf('@');
  const [rest, digest] = at < 0 ? [image, ''] : [image.slice(0, at), image.slice(at + 1)];
  const colon = rest.indexOf(':', rest.lastIndexOf('/') + 1);
  return colon < 0
    ? { name: rest, tag: '', digest }
    : { name: rest.slice(0, colon), tag: rest.slice(colon + 1), digest };
}

function renameImage(image: Json, { name = '', newName, newTag, tagSuffix, digest }: Image): Json {
  if (typeof image !== 'string') return image;
  const current = splitImage(image);

  // The name may include the tag and the digest.
  if (![current.name, `${current.name}:${current.tag}`, image].includes(name)) return image;
  const imageName = newName || current.name;
  if (newTag && digest) return `${imageName}:${newTag}@${digest}`;
  if (digest) return `${imageName}@${digest}`;
  if (newTag) return `${imageName}:${newTag}`;

  const tag = tagSuffix && current.tag ? `${current.tag}${tagSuffix}` : current.tag;
  return `${imageName}${tag ? `:${tag}` : ''}${current.digest ? `@${current.digest}` : ''}`;
}

/** Updates container images at any depth. */
function changeImages(value: Json, change: Image): void {
  if (Array.isArray(value)) {
    for (const item of value) changeImages(item, change);
    return;
  }
  if (!isObject(value)) return;
  for (const [field, child] of Object.entries(value)) {
    if ((field === 'containers' || field === 'initContainers') && Array.isArray(child)) {
      for (const container of child)
        if (isObject(container) && container.image !== undefined)
          container.image = renameImage(container.image, change);
    }
    changeImages(child, change);
  }
}

export function setImage(resources: readonly KustomizeResource[], image: Image): void {
  for (const { object } of resources) if (object.kind !== 'CustomResourceDefinition') changeImages(object, image);
}
