// Resolves names to API resources using discovery. Groups are searched in the server's order of preference until one
// matches, so most commands need only the core group.
import { formatGroupResource, formatGroupVersion } from '#kubernetes/apis/resources.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import { CommandError, NoKindMatch, Unreachable } from '../errors.ts';
import type { DiscoveryDocuments } from './documents.ts';
import type { MapperLookupOptions, RestMapper, RestMapping } from './mapping.ts';

interface DiscoveredGroup {
  name: string;
  /** The preferred version comes first. */
  versions: string[];
}

interface ResourceQuery {
  resource: string;
  group: string;
  version: string;
}

export class DiscoveryMapper implements RestMapper {
  private known = new Map<string, RestMapping[]>();
  private groupList: DiscoveredGroup[] | undefined;

  /**
   * `warn` is called when a short name matches several resources. `unanswered` is called for each discovery request
   * that fails to reach the server.
   */
  constructor(
    private readonly documents: DiscoveryDocuments,
    private readonly warn: (text: string) => void,
    private readonly unanswered: (error: Unreachable) => void,
    private readonly release: Release,
  ) {}

  /**
   * Runs a lookup and, if the server is unreachable, reports the error `steps` times. Upstream's mappers retry
   * discovery at each step, so kubectl logs the failure several times.
   */
  private withDiscoveryAttempts<Found>(steps: number, send: () => Found): Found {
    try {
      return send();
    } catch (error) {
      if (error instanceof Unreachable && this.documents.isFresh)
        for (let i = 0; i < steps; i += 1) this.unanswered(error);
      throw error;
    }
  }

  reset(): void {
    this.documents.invalidate();
    this.known = new Map();
    this.groupList = undefined;
  }

  /** Runs a search and, if it finds no match in cached documents, repeats it with fresh ones from the server. */
  private searchWithRefresh<Found>(search: () => Found | undefined): Found | undefined {
    const found = search();
    if (found !== undefined || this.documents.isFresh) return found;
    this.reset();
    return search();
  }

  /** Yields the core group first, so that the list of other groups is fetched only when needed. */
  private *groups(): Generator<DiscoveredGroup> {
    yield { name: '', versions: ['v1'] };
    this.groupList ??= ((this.documents.at('/apis')?.groups ?? []) as Json[])
      .filter(({ name }) => name !== '')
      .map((group) => ({ name: group.name, versions: orderVersions(group) }));
    yield* this.groupList;
  }

  private resources(group: string, version: string): RestMapping[] {
    const path = pathOfVersion(group, version);
    const known = this.known.get(path);
    if (known) return known;
    const listed = (this.documents.at(path)?.resources ?? []) as Json[];
    const mappings = listed.filter((each) => !each.name.includes('/')).map((each) => toMapping(group, version, each));
    this.known.set(path, mappings);
    return mappings;
  }

  groupVersions(): string[] {
    return this.withDiscoveryAttempts(1, () =>
      [...this.groups()].flatMap(({ name: group, versions }) =>
        versions
          .filter((version) => this.documents.at(pathOfVersion(group, version)))
          .map((version) => formatGroupVersion({ group, version })),
      ),
    );
  }

  staleGroupVersions(): string[] {
    const served = this.groupVersions();
    return [...this.groups()]
      .flatMap(({ name: group, versions }) => versions.map((version) => formatGroupVersion({ group, version })))
      .filter((each) => !served.includes(each));
  }

  all(): RestMapping[] {
    return this.withDiscoveryAttempts(1, () => this.preferred());
  }

  private preferred(): RestMapping[] {
    const out: RestMapping[] = [];
    for (const group of this.groups()) {
      const seen = new Set<string>();
      for (const version of group.versions) {
        for (const mapping of this.resources(group.name, version)) {
          if (seen.has(mapping.resource)) continue;
          seen.add(mapping.resource);
          out.push(mapping);
        }
      }
    }
    return out;
  }

  category(name: string): RestMapping[] | undefined {
    try {
      // A resource name is never treated as a category.
      const found = this.withDiscoveryAttempts(1, () =>
        this.read(name, false) || name.includes('.')
          ? []
          : this.preferred().filter((mapping) => mapping.categories.includes(name)),
      );
      return found.length > 0 ? found : undefined;
    } catch (error) {
      if (error instanceof Unreachable) return undefined;
      throw error;
    }
  }

  forArgument(name: string, { typed }: MapperLookupOptions = {}): RestMapping {
    // Upstream tries the name as a resource and as a kind, in two steps each. A name with a version adds two more
    // steps.
    const found = this.named(name, true, typed ? 0 : name.split('.').length > 2 ? 6 : 4);
    if (found) return found;
    const [resource = '', ...parts] = name.split('.');
    const group = this.release.features.namesGroupOfUnknownResource ? parts.join('.') : '';
    throw new CommandError(
      `the server doesn't have a resource type ${goQuote(resource)}${group && ` in group ${goQuote(group)}`}`,
    );
  }

  private warnOfOthers(name: string, found: RestMapping): void {
    const others = this.preferred()
      .filter((mapping) => mapping.shortNames.includes(name))
      .map(formatGroupResource);
    for (const other of new Set(others))
      if (other !== formatGroupResource(found))
        this.warn(`short name ${goQuote(name)} could also match lower priority resource ${other}`);
  }

  find(name: string, { kinds = true } = {}): RestMapping | undefined {
    return this.named(name, kinds, 2);
  }

  private named(name: string, kinds: boolean, steps: number): RestMapping | undefined {
    const found = this.withDiscoveryAttempts(steps, () => this.searchWithRefresh(() => this.read(name, kinds)));
    if (found?.shortNames.includes(name)) this.warnOfOthers(name, found);
    return found;
  }

  private read(name: string, kinds: boolean): RestMapping | undefined {
    for (const requested of parseResourceArgument(name)) {
      const found = this.search(requested, matchesResource);
      // A short name identifies a group and resource; any version in the argument is ignored.
      if (found?.shortNames.includes(requested.resource) && requested.version)
        return this.search({ resource: found.resource, group: found.group, version: '' }, matchesResource);
      if (found) return found;
    }
    if (!kinds) return undefined;
    for (const requested of parseResourceArgument(name)) {
      const found = this.search(requested, matchesKind);
      if (found) return found;
    }
    return undefined;
  }

  private search(
    requested: ResourceQuery,
    matches: (mapping: RestMapping, name: string) => boolean,
  ): RestMapping | undefined {
    const groupFits = requested.group
      ? [(name: string) => name === requested.group, (name: string) => name.startsWith(requested.group)]
      : [() => true];
    for (const fits of groupFits) {
      for (const group of this.groups()) {
        if (!fits(group.name)) continue;
        for (const version of group.versions) {
          if (requested.version && version !== requested.version) continue;
          const found = this.resources(group.name, version).find((mapping) => matches(mapping, requested.resource));
          if (found) return found;
        }
      }
    }
    return undefined;
  }

  forKind(apiVersion: string, kind: string, { typed }: MapperLookupOptions = {}): RestMapping {
    const slash = apiVersion.indexOf('/');
    const group = slash < 0 ? '' : apiVersion.slice(0, slash);
    const found = this.withDiscoveryAttempts(typed ? 0 : 1, () =>
      this.searchWithRefresh(() =>
        this.resources(group, apiVersion.slice(slash + 1)).find((mapping) => matchesKind(mapping, kind)),
      ),
    );
    if (!found) throw new NoKindMatch(`no matches for kind ${goQuote(kind)} in version ${goQuote(apiVersion)}`);
    return found;
  }
}

const pathOfVersion = (group: string, version: string): string =>
  group ? `/apis/${group}/${version}` : `/api/${version}`;

function orderVersions(group: Json): string[] {
  const versions = (group.versions as Json[]).map((each) => each.version as string);
  const preferred = group.preferredVersion?.version;
  return preferred ? [preferred, ...versions.filter((version) => version !== preferred)] : versions;
}

const toMapping = (group: string, version: string, raw: Json): RestMapping => ({
  group: raw.group ?? group,
  version: raw.version ?? version,
  kind: raw.kind,
  resource: raw.name,
  singular: raw.singularName || raw.kind.toLowerCase(),
  shortNames: raw.shortNames ?? [],
  categories: raw.categories ?? [],
  namespaced: raw.namespaced,
  verbs: raw.verbs ?? [],
});

/** Returns the interpretations of `a.b.c`: resource `a` in version `b` of group `c`, or resource `a` in group `b.c`. */
function parseResourceArgument(name: string): ResourceQuery[] {
  const parts = name.split('.');
  const resource = parts[0] ?? '';
  const out: ResourceQuery[] = [];
  if (parts.length >= 3) out.push({ resource, version: parts[1] ?? '', group: parts.slice(2).join('.') });
  out.push({ resource, version: '', group: parts.slice(1).join('.') });
  return out;
}

function matchesResource(mapping: RestMapping, name: string): boolean {
  const lower = name.toLowerCase();
  return mapping.resource === lower || mapping.singular === lower || mapping.shortNames.includes(name);
}

const matchesKind = (mapping: RestMapping, name: string): boolean =>
  mapping.kind === name || mapping.kind.toLowerCase() === name;
