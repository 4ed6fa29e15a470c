// Builds the objects of a task's setup, and the parts of them that a solution sets.
import { stringify } from 'yaml';
import type { Labels } from '#kubernetes/apimachinery/labels.ts';
import type { Container, PodSpec, ServiceSpec } from '#kubernetes/apis/types.ts';
import { isObject } from '#lib/json.ts';

/** An object of any kind. Give its `spec` an API type where you build it. */
export interface Manifest {
  apiVersion: string;
  kind: string;
  metadata: { name: string; namespace?: string; labels?: Labels; annotations?: Labels };
  [field: string]: unknown;
}

/** Part of a manifest. */
export type Fields = Readonly<Record<string, unknown>>;

/** Formats values as YAML documents in the style of kubernetes.io. Undefined fields are omitted. */
export const toYaml = (...documents: readonly unknown[]): string =>
  documents
    .map((document) =>
      stringify(document, { aliasDuplicateObjects: false, compat: 'yaml-1.1', indentSeq: false, lineWidth: 0 }),
    )
    .join('---\n');

/** A namespaced object of the core API group. */
export const coreManifest = (kind: string, name: string, namespace: string, fields: Fields = {}): Manifest => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace },
  ...fields,
});

export const namespaceManifest = (name: string, labels?: Labels): Manifest => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name, ...(labels && { labels }) },
});

/** Responds to HTTP requests with its name. It has no shell. */
export const echoContainer = (name: string, port: number): Container => ({
  name,
  image: 'hashicorp/http-echo:1.0',
  args: [`-listen=:${port}`, `-text=${name}`],
  ports: [{ containerPort: port }],
});

/** Keeps running, and has a shell with wget, nc and nslookup. */
export const idleContainer = (name: string): Container => ({
  name,
  image: 'busybox:1.36',
  command: ['sleep', 'infinity'],
});

export const podManifest = (
  name: string,
  namespace: string,
  spec: PodSpec,
  labels: Labels = { app: name },
): Manifest => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace, labels }, spec });

/** Its Pods have the label `app=NAME`. */
export const deploymentManifest = (name: string, namespace: string, spec: PodSpec, replicas = 1): Manifest => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, namespace, labels: { app: name } },
  spec: { replicas, selector: { matchLabels: { app: name } }, template: { metadata: { labels: { app: name } }, spec } },
});

/** Selects the Pods with the label `app=NAME`, unless `spec` has a selector. */
export const serviceManifest = (name: string, namespace: string, spec: ServiceSpec): Manifest => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, namespace },
  spec: { selector: { app: name }, ...spec },
});

const nameOf = (item: unknown): unknown => (isObject(item) ? item.name : undefined);

/** Like a strategic merge patch, it merges the items of a list that have the same name. */
function mergeValues(base: unknown, added: unknown): unknown {
  if (Array.isArray(base) && Array.isArray(added) && [...base, ...added].every(nameOf)) {
    const find = (list: unknown[], name: unknown): unknown => list.find((item) => nameOf(item) === name);
    const names = new Set([...base, ...added].map(nameOf));
    return [...names].map((name) => mergeValues(find(base, name), find(added, name)));
  }
  return isObject(base) && isObject(added) ? mergeFields(base, added) : added === undefined ? base : added;
}

export function mergeFields(...parts: readonly Fields[]): Fields {
  const merged: Record<string, unknown> = {};
  for (const [key, value] of parts.flatMap(Object.entries)) merged[key] = mergeValues(merged[key], value);
  return merged;
}

/** Puts a value at a path such as `spec.strategy.type`. */
export function fieldsAt(path: string, value: unknown): Fields {
  const [key = '', ...rest] = path.split('.');
  return { [key]: rest.length > 0 ? fieldsAt(rest.join('.'), value) : value };
}
