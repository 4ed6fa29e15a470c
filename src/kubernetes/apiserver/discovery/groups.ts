// Discovery documents for the served groups and resources: one per group version (legacy), or all in one
// (apidiscovery.k8s.io/v2).
import { createHash } from 'node:crypto';
import { byCodePoint } from '#lib/go/goFormat.ts';
import { deepFreeze, type Json } from '#lib/json.ts';
import { hasAtLeast } from '#lib/tuples.ts';
import { noSuchResource } from '../../apimachinery/status.ts';
import { builtInApiOf, formatGroupVersion, type ResourceDefinition, type Subresource } from '../../apis/resources.ts';
import type { RequestContext } from '../context.ts';
import { compareKubeVersions } from '../customresources/resource.ts';

interface Group {
  name: string;
  versions: string[];
  preferred: string;
}

const custom = (context: RequestContext): ResourceDefinition[] => context.server.resources().filter((r) => r.isCustom);

/** Returns the sort priority of a group that is not built in, taken from its APIServices. */
function priorityOf({ server }: RequestContext, { name, versions }: Group): number {
  const services = server.resourceNamed('apiservices.apiregistration.k8s.io') as ResourceDefinition;
  return Math.max(
    ...versions.map((v) => server.storage.get(services, undefined, `${v}.${name}`)?.spec.groupPriorityMinimum ?? 0),
  );
}

/**
 * Returns all groups with their versions: first the built-in groups that --runtime-config leaves enabled, then the
 * others by priority and name.
 */
export function listServedGroups(context: RequestContext): readonly Group[] {
  const resources = context.server.resources();
  return groupCache.getOrInsertComputed(resources, () => computeServedGroups(context));
}

/** Cached, because components look up a custom resource through discovery before each request for it. */
const groupCache = new WeakMap<readonly ResourceDefinition[], readonly Group[]>();

function computeServedGroups(context: RequestContext): Group[] {
  const served = new Set(context.server.resources().map(formatGroupVersion));
  const all = builtInApiOf(context.server.release()).groups.flatMap((g) => {
    const versions = g.versions.filter((v) => served.has(`${g.name}/${v}`));
    return hasAtLeast(versions, 1)
      ? [{ ...g, versions, preferred: versions.includes(g.preferred) ? g.preferred : versions[0] }]
      : [];
  });
  const added = new Map<string, Set<string>>();
  for (const { group, version: v } of [...custom(context), ...context.server.remoteVersions()])
    added.getOrInsert(group, new Set()).add(v);

  const others = [...added].map(([name, found]) => {
    const versions = [...found].sort(compareKubeVersions);
    return { name, versions, preferred: versions[0] as string };
  });
  const priorities = new Map(others.map((group) => [group.name, priorityOf(context, group)]));
  others.sort(
    (a, b) => (priorities.get(b.name) as number) - (priorities.get(a.name) as number) || byCodePoint(a.name, b.name),
  );

  return [...all, ...others];
}

export function toApiGroup({ name, versions, preferred }: Group): Json {
  const entry = (v: string): Json => ({ groupVersion: `${name}/${v}`, version: v });
  return { name, versions: versions.map(entry), preferredVersion: entry(preferred) };
}

export const listGroupVersionResources = (context: RequestContext, group: string, v: string): ResourceDefinition[] =>
  context.server.resources().filter((r) => r.group === group && r.version === v);

const resourceListCache = new WeakMap<readonly ResourceDefinition[], Map<string, Json>>();

/** Returns a frozen document, which is cached for the same reason as the groups. */
export function getApiResourceList(context: RequestContext, group: string, v: string): Json {
  const resources = context.server.resources();
  const lists = resourceListCache.getOrInsert(resources, new Map<string, Json>());
  const key = `${group}/${v}`;
  return lists.getOrInsertComputed(key, () => deepFreeze(buildApiResourceList(context, group, v)));
}

function buildApiResourceList(context: RequestContext, group: string, v: string): Json {
  const resources = listGroupVersionResources(context, group, v);
  if (resources.length === 0) throw noSuchResource();
  const entries = resources.flatMap((r) => [
    toApiResource(r),
    ...[...r.subresources.values()].map((s) => subresourceOf(s, r)),
  ]);
  return {
    kind: 'APIResourceList',
    ...(group ? { apiVersion: 'v1' } : {}),
    groupVersion: formatGroupVersion({ group, version: v }),
    resources: entries,
  };
}

const versionOf = (gvk: { group: string; version: string }, r: ResourceDefinition): Json =>
  gvk.group === r.group && gvk.version === r.version ? {} : { group: gvk.group, version: gvk.version };

const subresourceOf = (s: Subresource, r: ResourceDefinition): Json => ({
  name: `${r.resource}/${s.name}`,
  singularName: '',
  namespaced: r.namespaced,
  ...versionOf(s.gvk, r),
  kind: s.gvk.kind,
  verbs: s.verbs,
});

const shared = (r: ResourceDefinition): Json => ({
  verbs: r.verbs,
  ...(r.shortNames.length > 0 ? { shortNames: r.shortNames } : {}),
  ...(r.categories.length > 0 ? { categories: r.categories } : {}),
});

const hashes = new Map<string, string>();

/** The hash lets clients detect whether two resources have the same storage version in etcd. */
function storageVersionHash({ group, version, kind, storedAs, encodedIn }: ResourceDefinition): string {
  const stored = storedAs ?? { group, version: encodedIn ?? version, kind };
  const text = `${stored.group}/${stored.version}/${stored.kind}`;
  return hashes.getOrInsertComputed(text, () =>
    createHash('sha256').update(text).digest().subarray(0, 8).toString('base64'),
  );
}

const toApiResource = (r: ResourceDefinition): Json => ({
  name: r.resource,
  singularName: r.singular,
  namespaced: r.namespaced,
  kind: r.kind,
  ...shared(r),
  ...(r.verbs.includes('watch') ? { storageVersionHash: storageVersionHash(r) } : {}),
});

const responseKind = ({ group, version, kind }: { group: string; version: string; kind: string }): Json => ({
  group,
  version,
  kind,
});

function aggregatedResource(r: ResourceDefinition): Json {
  const subresources = [...r.subresources.values()].map((s) => ({
    subresource: s.name,
    responseKind: responseKind(s.gvk),
    verbs: s.verbs,
  }));
  return {
    resource: r.resource,
    responseKind: responseKind(r),
    scope: r.namespaced ? 'Namespaced' : 'Cluster',
    singularResource: r.singular,
    ...shared(r),
    ...(subresources.length > 0 ? { subresources } : {}),
  };
}

function aggregatedGroup(context: RequestContext, { name, versions, preferred }: Group): Json {
  const ordered = [preferred, ...versions.filter((v) => v !== preferred)];
  const stale = new Set(
    context.server.remoteVersions().flatMap((each) => (each.group === name && !each.isAvailable ? [each.version] : [])),
  );
  return {
    metadata: name ? { name } : {},
    versions: ordered.map((v) => ({
      version: v,
      resources: listGroupVersionResources(context, name, v).map(aggregatedResource),
      freshness: stale.has(v) ? 'Stale' : 'Current',
    })),
  };
}

/** Builds the aggregated discovery document for `/api` or `/apis`. */
export function buildAggregatedDiscovery(context: RequestContext, path: '/api' | '/apis'): Json {
  const listed = path === '/api' ? [{ name: '', versions: ['v1'], preferred: 'v1' }] : listServedGroups(context);
  return {
    kind: 'APIGroupDiscoveryList',
    apiVersion: 'apidiscovery.k8s.io/v2',
    metadata: {},
    items: listed.map((group) => aggregatedGroup(context, group)),
  };
}
