// Fetches the server's discovery documents once per command and, if the user has a disk cache, keeps them there for six
// hours. Mirrors CachedDiscoveryClient.
import { tryOr } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import type { KubectlFileSystem } from '../environment.ts';

/** Fetches a discovery document from the server. Returns undefined if it does not exist. */
export type FetchDiscoveryDocument = (path: string) => Json | undefined;

/** The on-disk discovery cache of one server, such as `~/.kube/cache/discovery/172.30.1.2_6443`. */
export interface DiscoveryCache {
  directory: string;
  files: Pick<KubectlFileSystem, 'readFile' | 'writeFile' | 'mkdir'>;
  /** Whether all documents are cached. Otherwise only the group list and third-party groups are. */
  isWhole: boolean;
  now(): number;
  /**
   * Returns the age of a cache entry, counting only the time that the server was running. A suspended server's APIs do
   * not change.
   */
  age(since: number): number;
}

const cacheTtlMs = 6 * 3600_000;
const groupsFile = 'servergroups.json';

/** Converts a server URL such as `https://127.0.0.1:6443` to the name of its cache directory. */
export const cacheDirectoryNameOf = (server: string): string =>
  server.replace(/^https?:\/\//, '').replace(/[^\w/.()]/g, '_');

/** Maps a discovery path to its cache file: `/apis/apps/v1` is stored in `apps/v1/serverresources.json`. */
const cacheFileOf = (path: string): string =>
  path === '/apis' ? groupsFile : `${path.replace(/^\/apis?\//, '')}/serverresources.json`;

const pathOfVersion = (groupVersion: string): string =>
  groupVersion.includes('/') ? `/apis/${groupVersion}` : `/api/${groupVersion}`;

/** These groups come and go with their CRDs, so users see the effects of a stale cache. */
const isThirdPartyGroup = (name: string): boolean => name.includes('.') && !name.endsWith('.k8s.io');

const coreGroup = {
  name: '',
  versions: [{ groupVersion: 'v1', version: 'v1' }],
  preferredVersion: { groupVersion: 'v1', version: 'v1' },
};

export class DiscoveryDocuments {
  private known = new Map<string, Json | undefined>();
  private cached: boolean | undefined;
  /** Set by `invalidate`: the disk cache is no longer read. */
  private refused = false;

  constructor(
    private readonly fetchDocument: FetchDiscoveryDocument,
    private readonly cache: DiscoveryCache | undefined,
  ) {}

  /** Whether all documents so far came from the server during this command, rather than from the disk cache. */
  get isFresh(): boolean {
    return this.refused || !this.cached;
  }

  /** Discards the loaded documents and bypasses the disk cache from now on. */
  invalidate(): void {
    this.refused = true;
    this.known = new Map();
  }

  at(path: string): Json | undefined {
    if (this.known.has(path)) return this.known.get(path);
    const document = this.isCached() ? (this.read(cacheFileOf(path)) ?? this.fetchDocument(path)) : this.fetch(path);
    this.known.set(path, document);
    return document;
  }

  private isCached(): boolean {
    if (this.refused || !this.cache) return false;
    if (this.cached === undefined) {
      const fetched = Date.parse(this.read(groupsFile)?.fetched ?? '');
      this.cached = fetched <= this.cache.now() && this.cache.age(fetched) < cacheTtlMs;
    }
    return this.cached;
  }

  private read(file: string): Json | undefined {
    return tryOr(() => JSON.parse(this.cache?.files.readFile(`${this.cache.directory}/${file}`) ?? ''), undefined);
  }

  /** Fetches a document from the server. With a disk cache, fetches all documents to be cached at once. */
  private fetch(path: string): Json | undefined {
    if (!this.cache) return this.fetchDocument(path);
    const core = this.fetchDocument('/api/v1');
    const list = this.fetchDocument('/apis');
    if (!core || !list) return path === '/apis' ? list : core;

    this.known.set('/api/v1', core).set('/apis', list);
    for (const group of list.groups as Json[])
      if (this.cache.isWhole || isThirdPartyGroup(group.name))
        for (const { groupVersion } of group.versions)
          this.known.set(pathOfVersion(groupVersion), this.fetchDocument(pathOfVersion(groupVersion)));

    this.writeCache(this.cache, list);
    return this.known.has(path) ? this.known.get(path) : this.fetchDocument(path);
  }

  /** Writes the disk cache. Write errors are ignored. */
  private writeCache({ files, directory, isWhole, now }: DiscoveryCache, list: Json): void {
    const write = (file: string, document: Json): void => {
      files.mkdir(`${directory}/${file}`.replace(/\/[^/]+$/, ''), 0o750);
      files.writeFile(`${directory}/${file}`, JSON.stringify(document), 0o660);
    };
    try {
      for (const [path, document] of this.known) {
        const [, , group = ''] = path.split('/');
        if (path !== '/apis' && document && (isWhole || isThirdPartyGroup(group))) write(cacheFileOf(path), document);
      }
      // Written last, so that its timestamp exists only for a complete cache.
      write(groupsFile, { ...list, groups: [coreGroup, ...list.groups], fetched: new Date(now()).toISOString() });
    } catch {
      // The next command fetches the documents again.
    }
  }
}
