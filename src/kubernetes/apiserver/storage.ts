// The API server's etcd storage layer: builds keys, maps revisions to resourceVersions, applies encryption at rest, and
// derives time-dependent fields (such as Lease renewals) on read.

import { deepFreeze, withoutField } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import { ApiError, createApiError, objectModifiedError } from '../apimachinery/status.ts';
import type { ResourceDefinition } from '../apis/resources.ts';
import type { Etcd, KeyValue, StoredEvent } from '../etcd/index.ts';
import { decryptFromStorage, encryptForStorage, isStaleValue } from './encryption.ts';
import { fitToEtcdLimit } from './sizeLimits.ts';

/** An entry is valid only for the encryption configuration with which it was decoded. */
const decodedCache = new WeakMap<KeyValue, { encryption: string | undefined; object: KubeObject }>();
const lazyListCache = new WeakMap<readonly KeyValue[], { encryption: string | undefined; objects: LazyObjectList }>();

/** A list of objects that are each decoded on demand. */
export type LazyObjectList = readonly (() => KubeObject)[];

export const storageKeyOf = (info: ResourceDefinition, namespace: string | undefined, name: string): string =>
  `${info.prefix}${info.namespaced ? `${namespace}/` : ''}${name}`;

const storagePrefixOf = (info: ResourceDefinition, namespace: string | undefined): string =>
  info.namespaced && namespace !== undefined ? `${info.prefix}${namespace}/` : info.prefix;

/** A storage change as delivered to watchers, before selectors are applied. */
export interface StoredChange {
  revision: number;
  object: KubeObject | undefined;
  old: KubeObject | undefined;
}

export interface StorageOptions {
  /** Whether the objects of a resource are transformed with `derive` on read. */
  isDerived(info: ResourceDefinition): boolean;
  derive(info: ResourceDefinition, object: KubeObject): KubeObject;
  /** Returns the contents of the encryption configuration file, if one is configured. */
  encryption(): string | undefined;
}

interface DecodedList {
  encryption: string | undefined;
  kvs: readonly KeyValue[];
  objects: readonly KubeObject[];
}

const withResourceVersion = (object: KubeObject, revision: number): KubeObject =>
  deepFreeze({ ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } });

export class Storage {
  /** The latest list under each prefix. The next one usually differs in few objects. */
  private readonly lists = new Map<string, DecodedList>();

  constructor(
    readonly etcd: Etcd,
    private readonly options: StorageOptions,
  ) {}

  get(info: ResourceDefinition, namespace: string | undefined, name: string): KubeObject | undefined {
    const kv = this.etcd.get(storageKeyOf(info, namespace, name));
    return kv && this.read(info, kv, this.options.encryption());
  }

  list(info: ResourceDefinition, namespace: string | undefined): KubeObject[] {
    const prefix = storagePrefixOf(info, namespace);
    const kvs = this.etcd.entriesUnder(prefix);
    if (kvs.length === 0) return [];

    const encryption = this.options.encryption();
    const known = this.lists.get(prefix);
    const last = known?.encryption === encryption ? known : undefined;
    const objects =
      last?.kvs === kvs
        ? last.objects
        : kvs.map((kv, i) => (last?.kvs[i] === kv && last.objects[i]) || this.objectOf(info, kv, encryption));
    this.lists.set(prefix, { encryption, kvs, objects });
    return this.options.isDerived(info) ? objects.map((object) => this.options.derive(info, object)) : objects.slice();
  }

  /**
   * Returns the objects as stored in etcd, without derived fields. Returns the same array until one of them changes.
   */
  stored(info: ResourceDefinition, namespace: string | undefined): LazyObjectList {
    const kvs = this.etcd.entriesUnder(storagePrefixOf(info, namespace));
    const encryption = this.options.encryption();
    const known = lazyListCache.get(kvs);
    if (known && known.encryption === encryption) return known.objects;
    const objects = kvs.map((kv) => () => this.objectOf(info, kv, encryption));
    lazyListCache.set(kvs, { encryption, objects });
    return objects;
  }

  /** Lists the objects as of a revision. Throws CompactedError if that revision has been compacted. */
  listAt(info: ResourceDefinition, namespace: string | undefined, revision: number): KubeObject[] {
    const encryption = this.options.encryption();
    return this.etcd.rangeAt(storagePrefixOf(info, namespace), revision).map((kv) => this.read(info, kv, encryption));
  }

  /** Writes a new object. Returns undefined if one with that name already exists. */
  create(info: ResourceDefinition, object: KubeObject, lease?: number): KubeObject | undefined {
    return this.write(info, object, 0, lease);
  }

  /** Replaces the object that was read at `old`'s resourceVersion. Throws a Conflict error if it has changed since. */
  replace(info: ResourceDefinition, object: KubeObject, old: KubeObject, lease?: number): KubeObject {
    const written = this.write(info, object, Number(old.metadata.resourceVersion), lease);
    if (!written) throw objectModifiedError(info, object.metadata.name);
    return written;
  }

  delete(info: ResourceDefinition, object: KubeObject): void {
    this.etcd.delete(storageKeyOf(info, object.metadata.namespace, object.metadata.name));
  }

  /**
   * Whether the stored value is encrypted differently than a write would encrypt it now. If so, even a no-op update is
   * written.
   */
  isStale(info: ResourceDefinition, object: KubeObject): boolean {
    return isStaleValue(
      this.options.encryption(),
      info,
      this.etcd.get(storageKeyOf(info, object.metadata.namespace, object.metadata.name))?.value,
    );
  }

  changeOf(info: ResourceDefinition, event: StoredEvent): StoredChange {
    const encryption = this.options.encryption();
    const old = event.prev && this.objectOf(info, event.prev, encryption);
    if (event.type === 'PUT')
      return { revision: event.revision, object: this.objectOf(info, event.kv, encryption), old };
    // A deleted object is reported with the revision of its deletion.
    const last = old && withResourceVersion(old, event.revision);
    return { revision: event.revision, object: undefined, old: last };
  }

  /** Returns undefined for a value that no configured key can decrypt: no watcher ever sees it. */
  readableChangeOf(info: ResourceDefinition, event: StoredEvent): StoredChange | undefined {
    try {
      return this.changeOf(info, event);
    } catch (error) {
      if (error instanceof ApiError) return undefined;
      throw error;
    }
  }

  private read(info: ResourceDefinition, kv: KeyValue, encryption: string | undefined): KubeObject {
    const object = this.objectOf(info, kv, encryption);
    return this.options.isDerived(info) ? this.options.derive(info, object) : object;
  }

  /** Decodes a stored value into a frozen object and sets its resourceVersion. */
  private objectOf(info: ResourceDefinition, kv: KeyValue, encryption: string | undefined): KubeObject {
    const known = decodedCache.get(kv);
    if (known && known.encryption === encryption) return known.object;
    const value: KubeObject = decryptFromStorage(encryption, info, kv.key, kv.value);
    const object = withResourceVersion(value, kv.modRevision);
    decodedCache.set(kv, { encryption, object });
    return object;
  }

  private write(
    info: ResourceDefinition,
    object: KubeObject,
    modRevision: number,
    lease: number | undefined,
  ): KubeObject | undefined {
    if (this.etcd.state.alarms?.some(({ alarm }) => alarm === 1))
      throw createApiError(500, '', 'etcdserver: mvcc: database space exceeded');
    const key = storageKeyOf(info, object.metadata.namespace, object.metadata.name);
    const metadata = withoutField(object.metadata, 'resourceVersion');
    const encryption = this.options.encryption();
    const value = encryptForStorage(
      encryption,
      info,
      key,
      this.etcd.revision,
      deepFreeze(fitToEtcdLimit({ ...object, metadata }, info.isCustom === true)),
    );
    const put = lease === undefined ? { put: key, value } : { put: key, value, lease };
    if (!this.etcd.txn([{ key, modRevision }], [put]).succeeded) return undefined;

    return this.objectOf(info, this.etcd.get(key) as KeyValue, encryption);
  }
}
