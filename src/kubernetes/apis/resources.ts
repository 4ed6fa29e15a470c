// The built-in API resources, combining the discovery data of a real API server (discovery.json) with each Kind's
// behavior and the changes of later releases.

import { getOwn, type Json } from '#lib/json.ts';
import { newestRelease, type Release } from '#releases/index.ts';
import type { DecodeResult } from './decode.ts';
import discovery from './facts/discovery.json' with { type: 'json' };
import tables from './facts/tables.json' with { type: 'json' };
import { kinds } from './index.ts';
import type { Kind } from './kind.ts';
import { getSchemaByName, type OpenApiSchema, typeOfKind } from './schema.ts';
import type { BuiltInResources } from './types.ts';

export interface GroupVersionKind {
  group: string;
  version: string;
  kind: string;
}

export interface ColumnDefinition {
  name: string;
  type: string;
  format?: string;
  priority?: number;
  /** For custom resources: the JSONPath of the cell's value. */
  jsonPath?: string;
}

export interface Subresource {
  name: string;
  verbs: readonly string[];
  /** The kind that the subresource accepts and returns. */
  gvk: GroupVersionKind;
}

/** An API resource at a specific version. */
export interface ResourceDefinition extends GroupVersionKind {
  /** The plural name used in URL paths. */
  resource: string;
  singular: string;
  namespaced: boolean;
  verbs: readonly string[];
  shortNames: readonly string[];
  categories: readonly string[];
  subresources: ReadonlyMap<string, Subresource>;
  typeName: string;
  schema: OpenApiSchema;
  columns: readonly ColumnDefinition[];
  logic: Kind;
  /** The etcd key prefix: `/registry/deployments/`. */
  prefix: string;
  /** Defined by a CustomResourceDefinition, so it has no Go type and does not support strategic merge patch. */
  isCustom?: boolean;
  /** For custom resources: decodes a request body using the CRD's schema. */
  read?(value: Json): DecodeResult;
  /** The CustomResourceDefinition is being deleted, so new objects are rejected. */
  isTerminating?: boolean;
  /** For kinds served in several versions or groups: the group, version and kind that objects are stored as. */
  storedAs?: GroupVersionKind;
  /**
   * The version used in etcd if it differs from the served one, because the previous release's API server must be able
   * to read it.
   */
  encodedIn?: string;
}

interface DiscoveredResource {
  groupVersion: string;
  name: string;
  singularName?: string;
  kind: string;
  namespaced: boolean;
  verbs: string[];
  shortNames?: string[];
  categories?: string[];
  group?: string;
  version?: string;
}

interface BuiltInGroup {
  name: string;
  versions: string[];
  preferred: string;
}

export function splitGroupVersion(groupVersion: string): { group: string; version: string } {
  const slash = groupVersion.indexOf('/');
  return slash < 0
    ? { group: '', version: groupVersion }
    : { group: groupVersion.slice(0, slash), version: groupVersion.slice(slash + 1) };
}

export const formatGroupVersion = ({ group, version }: { group: string; version: string }): string =>
  group ? `${group}/${version}` : version;

/** Key prefixes under /registry that differ from the resource name, as in the API server's storage factory. */
const specialKeyPrefixes: Record<string, string> = {
  services: 'services/specs',
  endpoints: 'services/endpoints',
  nodes: 'minions',
  replicationcontrollers: 'controllers',
  'ingresses.networking.k8s.io': 'ingress',
  'customresourcedefinitions.apiextensions.k8s.io': 'apiextensions.k8s.io/customresourcedefinitions',
  'apiservices.apiregistration.k8s.io': 'apiregistration.k8s.io/apiservices',
};

/** Formats a resource as it appears in commands and error messages: `deployments.apps`, `pods`. */
export const formatGroupResource = ({ group, resource }: { group: string; resource: string }): string =>
  group ? `${resource}.${group}` : resource;

/** Served versions that are stored and watched as a different version. */
const storedAs: Record<string, GroupVersionKind> = {
  'autoscaling/v1/HorizontalPodAutoscaler': { group: 'autoscaling', version: 'v2', kind: 'HorizontalPodAutoscaler' },
  'events.k8s.io/v1/Event': { group: '', version: 'v1', kind: 'Event' },
};

const encodedIn: Record<string, string> = {
  'customresourcedefinitions.apiextensions.k8s.io': 'v1beta1',
  'mutatingadmissionpolicies.admissionregistration.k8s.io': 'v1beta1',
  'mutatingadmissionpolicybindings.admissionregistration.k8s.io': 'v1beta1',
};

/** Groups subresources by the group, version and name of their parent resource. */
function subresourcesByParent(discovered: readonly DiscoveredResource[]): Map<string, Map<string, Subresource>> {
  const found = new Map<string, Map<string, Subresource>>();
  for (const r of discovered) {
    const slash = r.name.indexOf('/');
    if (slash < 0) continue;
    const parent = `${r.groupVersion}/${r.name.slice(0, slash)}`;
    const name = r.name.slice(slash + 1);
    const { group, version } = splitGroupVersion(r.groupVersion);
    const siblings = found.get(parent) ?? new Map<string, Subresource>();
    siblings.set(name, {
      name,
      verbs: r.verbs,
      gvk: { group: r.version ? (r.group ?? '') : group, version: r.version ?? version, kind: r.kind },
    });
    found.set(parent, siblings);
  }
  return found;
}

const kindsByResource = new Map(kinds.map((kind) => [kind.resource, kind]));

function buildResourceInfo(
  r: DiscoveredResource,
  subresources: ReadonlyMap<string, Subresource>,
  release: Release,
): ResourceDefinition {
  const { group, version } = splitGroupVersion(r.groupVersion);
  const text = formatGroupResource({ group, resource: r.name });
  const stored = storedAs[`${r.groupVersion}/${r.kind}`];
  const kind = kindsByResource.get(`${text}/${version}`) ?? kindsByResource.get(text) ?? { resource: text };
  let typeName: string | undefined;
  const info: ResourceDefinition = {
    group,
    version,
    kind: r.kind,
    resource: r.name,
    singular: r.singularName ?? r.kind.toLowerCase(),
    namespaced: r.namespaced,
    verbs: r.verbs,
    shortNames: r.shortNames ?? [],
    categories: r.categories ?? [],
    subresources,
    // Lazy getters: the data is large, so it is loaded only for the kinds that a command uses.
    get typeName() {
      typeName ??= typeOfKind(group, version, r.kind, release) ?? '';
      return typeName;
    },
    get schema() {
      return getSchemaByName(this.typeName, release) ?? { type: 'object' };
    },
    get columns() {
      const key = `${r.name}.${r.groupVersion}`;
      const changed = release.apiChanges.findLast((changes) => changes.tables[key])?.tables;
      return getOwn<readonly ColumnDefinition[]>(changed ?? tables, key) ?? defaultColumns;
    },
    logic: kind.forRelease ? { ...kind, ...kind.forRelease(release) } : kind,
    prefix: `/registry/${specialKeyPrefixes[text] ?? r.name}/`,
  };
  if (stored) info.storedAs = stored;

  const encoded = release.apiChanges.reduce((last, changes) => changes.storageVersions[text] ?? last, encodedIn[text]);
  if (encoded) info.encodedIn = encoded;
  return info;
}

/** The table columns for a kind that defines none. */
const defaultColumns: readonly ColumnDefinition[] = [
  { name: 'Name', type: 'string', format: 'name' },
  { name: 'Age', type: 'date' },
];

/** Adds the resources of later releases. Within a group version, discovery lists resources by name. */
function discoverResources({ apiChanges }: Release): DiscoveredResource[] {
  const all: DiscoveredResource[] = [...discovery.resources];
  for (const added of apiChanges.flatMap((changes): readonly DiscoveredResource[] => changes.discovery.resources)) {
    const first = all.findIndex((r) => r.groupVersion === added.groupVersion);
    const previous = all.findLastIndex((r) => r.groupVersion === added.groupVersion && r.name < added.name);
    all.splice(first < 0 ? all.length : Math.max(first, previous + 1), 0, added);
  }
  return all;
}

/** The groups and resources that the API server of one release serves by default. */
class BuiltInApi {
  /** In discovery order, excluding the core group. */
  readonly groups: readonly BuiltInGroup[];
  /** In discovery order. */
  readonly resources: readonly ResourceDefinition[];
  private readonly byPath: ReadonlyMap<string, ResourceDefinition>;
  private readonly byKind: ReadonlyMap<string, ResourceDefinition>;
  private readonly preferred: ReadonlyMap<string, ResourceDefinition>;

  constructor(release: Release) {
    const discovered = discoverResources(release);
    const subresources = subresourcesByParent(discovered);
    this.groups = [...discovery.groups, ...release.apiChanges.flatMap((changes) => changes.discovery.groups)];
    this.resources = discovered
      .filter((r) => !r.name.includes('/'))
      .map((r) => buildResourceInfo(r, subresources.get(`${r.groupVersion}/${r.name}`) ?? new Map(), release));
    this.byPath = new Map(this.resources.map((info) => [`${formatGroupVersion(info)}/${info.resource}`, info]));
    this.byKind = new Map(this.resources.map((info) => [`${formatGroupVersion(info)}/${info.kind}`, info]));
    this.preferred = new Map(this.resources.toReversed().map((info) => [formatGroupResource(info), info]));
  }

  findByPath(group: string, version: string, resource: string): ResourceDefinition | undefined {
    return this.byPath.get(`${formatGroupVersion({ group, version })}/${resource}`);
  }

  findByKind(gvk: GroupVersionKind): ResourceDefinition | undefined {
    return this.byKind.get(`${formatGroupVersion(gvk)}/${gvk.kind}`);
  }

  /** Looks up the preferred version of a resource by a name such as `deployments.apps`. */
  findByName(text: string): ResourceDefinition | undefined {
    return this.preferred.get(text);
  }
}

const apis = new Map<Release, BuiltInApi>();

export function builtInApiOf(release: Release): BuiltInApi {
  return apis.getOrInsertComputed(release, () => new BuiltInApi(release));
}

// The resources of all releases, for names, paths and etcd keys. To serve a request, use the server's own release.
export const builtInResources = builtInApiOf(newestRelease).resources;
export const findBuiltInByKind = (gvk: GroupVersionKind): ResourceDefinition | undefined =>
  builtInApiOf(newestRelease).findByKind(gvk);
export const findBuiltInByName = (text: string): ResourceDefinition | undefined =>
  builtInApiOf(newestRelease).findByName(text);

/** Like `findBuiltInByName`, for a name that the compiler has checked. */
export function getBuiltIn(name: keyof BuiltInResources): ResourceDefinition {
  const found = findBuiltInByName(name);
  if (!found) throw new TypeError(`${name} is not a built-in resource`);
  return found;
}
