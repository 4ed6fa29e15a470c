// A revisioned key-value store with etcd's semantics: every write has a revision, history can be watched and compacted.
// Values are JSON values (the API server's objects) and are never changed in place.

import { findPartitionPoint } from '#lib/search.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { EtcdAlarmMember } from '#lib/wire/etcd.ts';
import { findNextExpiry, type Lease } from './leases.ts';
import type { EtcdMembership } from './membership.ts';
import type { EtcdAuthState } from './users.ts';

export interface KeyValue {
  key: string;
  value: unknown;
  createRevision: number;
  modRevision: number;
  /** Number of writes to the key since it was created. */
  version: number;
  /** The ID of the attached lease, if any. */
  lease?: number;
}

export interface StoredEvent {
  type: 'PUT' | 'DELETE';
  revision: number;
  /** The entry after a PUT. For a DELETE, only the key is meaningful. */
  kv: KeyValue;
  prev?: KeyValue;
}

/** The part of the saved cluster state that represents etcd's data directory. */
export interface EtcdState {
  revision: number;
  /** Events up to and including this revision have been discarded. */
  compacted: number;
  keys: Record<string, KeyValue>;
  events: StoredEvent[];
  leases: Lease[];
  nextLease: number;
  /** The cluster's members; undefined until first needed. */
  membership?: EtcdMembership;
  alarms?: EtcdAlarmMember[];
  /** etcd's users and roles; undefined until first configured. */
  auth?: EtcdAuthState;
  /** Size that the database file has grown to, in bytes. Free space remains until defragmentation. */
  allocated?: number;
}

export interface StoreCompare {
  key: string;
  /** The required modification revision; 0 means that the key must not exist. */
  modRevision: number;
}

export type EtcdOperation = { put: string; value: unknown; lease?: number } | { delete: string };

export interface TxnResult {
  succeeded: boolean;
  revision: number;
}

/** Thrown when a requested revision has been compacted. The message is etcd's. */
export class CompactedError extends Error {
  constructor(readonly compactRevision: number) {
    super('etcdserver: mvcc: required revision has been compacted');
  }
}

export const emptyEtcd = (): EtcdState => ({
  revision: 1,
  compacted: 0,
  keys: {},
  events: [],
  leases: [],
  nextLease: 1,
});

export class Etcd {
  private sorted: string[] = [];
  /** The results of `entriesUnder` by prefix. Each is replaced when a key under its prefix changes. */
  private readonly prefixCache = new Map<string, readonly KeyValue[]>();
  /** A lower bound for the next lease expiry. It stays valid because a lease is only ever extended. */
  private noExpiryBefore = 0;
  /** Called before a key is written, while its old value is still readable. */
  before: (key: string) => void = () => {};

  constructor(public state: EtcdState) {
    this.open(state);
  }

  /** Switches to the state of another data directory. */
  open(state: EtcdState): void {
    this.state = state;
    this.sorted = Object.keys(state.keys).sort();
    this.prefixCache.clear();
    this.noExpiryBefore = 0;
  }

  get revision(): number {
    return this.state.revision;
  }

  get compactedRevision(): number {
    return this.state.compacted;
  }

  get(key: string): KeyValue | undefined {
    return this.state.keys[key];
  }

  /**
   * Returns all entries under a prefix such as `/registry/pods/`, in key order. The same array is returned until one of
   * them changes.
   */
  entriesUnder(path: string): readonly KeyValue[] {
    return this.prefixCache.getOrInsertComputed(path, () => this.range(path).kvs);
  }

  /** Returns the entries with `prefix` in key order, starting after the key `from`. A `limit` of 0 means no limit. */
  range(prefix: string, limit = 0, from?: string): { kvs: KeyValue[]; more: boolean } {
    const kvs: KeyValue[] = [];
    for (let i = this.searchKey(from === undefined ? prefix : `${from}\u0000`); i < this.sorted.length; i++) {
      const key = this.sorted[i] as string;
      if (!key.startsWith(prefix)) break;
      if (limit > 0 && kvs.length === limit) return { kvs, more: true };
      kvs.push(this.state.keys[key] as KeyValue);
    }
    return { kvs, more: false };
  }

  /** Returns the entries with `prefix` as of `revision`, by undoing the later events. */
  rangeAt(prefix: string, revision: number): KeyValue[] {
    const then = new Map(this.range(prefix).kvs.map((kv) => [kv.key, kv]));
    for (const { kv, prev } of [...this.eventsAfter(revision)].reverse()) {
      if (!kv.key.startsWith(prefix)) continue;
      if (prev) then.set(kv.key, prev);
      else then.delete(kv.key);
    }
    return [...then.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
  }

  /** Returns the entries in [from, end), or through the last key if `end` is undefined. */
  between(from: string, end?: string): KeyValue[] {
    return this.sorted
      .slice(this.searchKey(from), end === undefined ? undefined : this.searchKey(end))
      .map((key) => this.state.keys[key] as KeyValue);
  }

  /** Counts the keys with `prefix`. */
  count(prefix: string): number {
    return this.searchKey(`${prefix}\uffff`) - this.searchKey(prefix);
  }

  put(key: string, value: unknown, lease?: number): number {
    return this.txn([], [lease === undefined ? { put: key, value } : { put: key, value, lease }]).revision;
  }

  delete(key: string): number {
    return this.txn([], [{ delete: key }]).revision;
  }

  /** Applies all operations at one new revision if every comparison holds. */
  txn(compares: readonly StoreCompare[], operations: readonly EtcdOperation[]): TxnResult {
    for (const operation of operations) this.before('put' in operation ? operation.put : operation.delete);
    const holds = compares.every(({ key, modRevision }) => (this.state.keys[key]?.modRevision ?? 0) === modRevision);
    if (!holds) return { succeeded: false, revision: this.state.revision };

    const revision = this.state.revision + 1;
    const events: StoredEvent[] = [];
    for (const operation of operations) {
      if ('put' in operation) events.push(this.write(operation.put, operation.value, revision, operation.lease));
      else events.push(...this.remove(operation.delete, revision));
    }

    if (events.length > 0) this.state.revision = revision;
    this.state.events.push(...events);
    return { succeeded: true, revision: this.state.revision };
  }

  /** Returns the events after `revision`. Throws CompactedError if any have been compacted. */
  eventsAfter(revision: number): readonly StoredEvent[] {
    if (revision < this.state.compacted) throw new CompactedError(this.state.compacted);
    const events = this.state.events;
    const first = findPartitionPoint(events, (event) => event.revision <= revision);
    return first === 0 ? events : events.slice(first);
  }

  /** Discards the events up to and including `revision`. */
  compact(revision: number): void {
    if (revision <= this.state.compacted) return;
    this.state.events = this.state.events.filter((event) => event.revision > revision);
    this.state.compacted = revision;
  }

  /** Creates a lease that expires `ttl` seconds after `now`, deleting its keys. Returns its ID. */
  grant(ttl: number, now: Instant): number {
    const id = this.state.nextLease++;
    this.state.leases.push({ id, expiresAt: now + ttl * 1000, keys: [], ttl });
    this.noExpiryBefore = Math.min(this.noExpiryBefore, now + ttl * 1000);
    return id;
  }

  /** Revokes a lease and deletes its keys immediately. */
  revoke(id: number): void {
    const lease = this.state.leases.find((each) => each.id === id);
    this.state.leases = this.state.leases.filter((each) => each !== lease);
    this.deleteKeysOf(lease);
  }

  /** Deletes the keys of the leases that have expired by `now`. */
  expire(now: Instant): void {
    if (now < this.noExpiryBefore) return;
    this.noExpiryBefore = findNextExpiry(this.state) ?? Number.POSITIVE_INFINITY;
    if (now < this.noExpiryBefore) return;
    const expired = this.state.leases
      .filter((lease) => lease.expiresAt <= now)
      .sort((a, b) => a.expiresAt - b.expiresAt || a.id - b.id);
    this.state.leases = this.state.leases.filter((lease) => lease.expiresAt > now);
    for (const lease of expired) this.deleteKeysOf(lease);
  }

  private deleteKeysOf(lease: Lease | undefined): void {
    for (const key of lease?.keys ?? []) if (this.state.keys[key]?.lease === lease?.id) this.delete(key);
  }

  private write(key: string, value: unknown, revision: number, lease: number | undefined): StoredEvent {
    const prev = this.state.keys[key];
    const kv: KeyValue = {
      key,
      value,
      createRevision: prev?.createRevision ?? revision,
      modRevision: revision,
      version: (prev?.version ?? 0) + 1,
    };
    if (lease !== undefined) {
      kv.lease = lease;
      this.state.leases.findLast(({ id }) => id === lease)?.keys.push(key);
    }
    if (!prev) this.sorted.splice(this.searchKey(key), 0, key);
    this.state.keys[key] = kv;
    this.updatePrefixesOf(key, prev, kv);
    return prev ? { type: 'PUT', revision, kv, prev } : { type: 'PUT', revision, kv };
  }

  private remove(key: string, revision: number): StoredEvent[] {
    const prev = this.state.keys[key];
    if (!prev) return [];
    delete this.state.keys[key];
    this.sorted.splice(this.searchKey(key), 1);
    this.updatePrefixesOf(key, prev, undefined);
    return [
      {
        type: 'DELETE',
        revision,
        kv: { key, value: null, createRevision: 0, modRevision: revision, version: 0 },
        prev,
      },
    ];
  }

  /** An update replaces one entry of the cached lists. They are rebuilt after a key is created or deleted. */
  private updatePrefixesOf(key: string, prev: KeyValue | undefined, kv: KeyValue | undefined): void {
    for (let end = key.indexOf('/'); end >= 0; end = key.indexOf('/', end + 1)) {
      const prefix = key.slice(0, end + 1);
      const kvs = this.prefixCache.get(prefix);
      if (!kvs) continue;
      const index = prev ? kvs.indexOf(prev) : -1;
      if (kv && index >= 0) this.prefixCache.set(prefix, kvs.with(index, kv));
      else this.prefixCache.delete(prefix);
    }
  }

  /** Returns the index of `key` in the sorted keys, or its insertion point. */
  private searchKey(key: string): number {
    return findPartitionPoint(this.sorted, (other) => other < key);
  }
}
