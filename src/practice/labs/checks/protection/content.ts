// Separates what a user wrote in an object from what the cluster maintains.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { toCanonicalJson } from '#lib/formats/canonicalJson.ts';
import { deepCopy, isObject, type Json, withoutNulls } from '#lib/json.ts';
import { fnv32 } from '#lib/sim/index.ts';
import { isSystemAnnotation } from '../systemAnnotations.ts';
import type { ProtectedSelection } from './spec.ts';

/** Visits the fields at a path, in which `*` matches every key or index, `name=web` an item, and a key may contain dots. */
function visitPath(value: Json, path: string, visit: (parent: Json, key: string) => void): void {
  if (typeof value !== 'object' || value === null) return;
  for (const key of Object.keys(value)) {
    const literal = Array.isArray(value) && path.startsWith('name=') ? `name=${value[Number(key)]?.name}` : key;
    const step = path === '*' || path.startsWith('*.') ? '*' : literal;
    if (path === step) visit(value, key);
    else if (path.startsWith(`${step}.`)) visitPath(value[key], path.slice(step.length + 1), visit);
  }
}

/** Removes matching entries from the map or list at a path, and then the field itself if it is empty. */
function removeEntries(object: Json, path: string, isRemoved: (key: string, value: Json) => boolean): void {
  visitPath(object, path, (parent, key) => {
    const kept = Object.entries(parent[key] ?? {}).filter(([name, value]) => !isRemoved(name, value));
    if (kept.length === 0) delete parent[key];
    else parent[key] = Array.isArray(parent[key]) ? kept.map(([, value]) => value) : Object.fromEntries(kept);
  });
}

/** The paths that the cluster may still fill in, given the object at the start. */
export function listPendingFields({ kind, spec, aggregationRule }: KubeObject): string[] {
  const unset = (...names: string[]): string[] => names.flatMap((name) => (spec?.[name] ? [] : `spec.${name}`));
  if (kind === 'Pod') return [...unset('nodeName'), 'spec.ephemeralContainers'];
  if (kind === 'PersistentVolumeClaim')
    return [...unset('volumeName'), ...(spec.storageClassName === undefined ? ['spec.storageClassName'] : [])];
  if (kind === 'PersistentVolume') return spec.claimRef?.uid ? [] : ['spec.claimRef'];
  if (kind === 'Node') return unset('podCIDR', 'podCIDRs');
  return aggregationRule ? ['rules'] : [];
}

function userContentOf(object: KubeObject, ignored: readonly string[]): Json {
  const { status: _, apiVersion: __, kind, metadata, ...rest } = object;
  const { labels, annotations, finalizers, ownerReferences } = metadata;
  const content = deepCopy(withoutNulls({ ...rest, metadata: { labels, annotations, finalizers, ownerReferences } }));
  for (const path of ignored) visitPath(content, path, (parent, key) => delete parent[key]);
  for (const owner of ['metadata', 'spec.template.metadata', 'spec.jobTemplate.spec.template.metadata']) {
    removeEntries(content, `${owner}.annotations`, (key) => isSystemAnnotation(key, owner !== 'metadata'));
    removeEntries(content, `${owner}.labels`, () => false);
  }

  removeEntries(content, 'metadata.finalizers', (_key, name) => /(kubernetes|k8s)\.io\//.test(name));
  if (kind === 'Node')
    removeEntries(content, 'spec.taints', (_key, taint) => taint.key.startsWith('node.kubernetes.io/'));
  return content;
}

export const hashValue = (value: Json): string => fnv32(toCanonicalJson(value)).toString(36);

/** Returns the values of each protected path or, by default, each field of the first two levels. */
export function readProtectedFields(
  object: KubeObject,
  { fields, ignore = [] }: ProtectedSelection,
  pending: readonly string[],
): Record<string, Json> {
  const content = userContentOf(object, [...ignore, ...pending]);
  const valuesAt = (path: string): Json[] => {
    const values: Json[] = [];
    visitPath(path === 'metadata.generation' ? object : content, path, (parent, key) => values.push(parent[key]));
    return values;
  };
  const entries: [string, Json][] =
    fields?.map((path) => [path, valuesAt(path)]) ??
    Object.entries<Json>(content).flatMap(([key, value]): [string, Json][] =>
      isObject(value) ? Object.entries(value).map(([inner, field]) => [`${key}.${inner}`, field]) : [[key, value]],
    );
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}
