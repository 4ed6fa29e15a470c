// Point-in-time copies of etcd databases, for snapshots and closed data directories, keyed by the name stored in their
// files. They share values with the live database, so each uses memory only for later changes.
import { createHash } from 'node:crypto';
import { encodeStoredValue } from '#kubernetes/apiserver/storedBytes.ts';
import type { EtcdState } from '#kubernetes/etcd/index.ts';
import { databaseSize, historyHash } from '#kubernetes/etcd/server/index.ts';
import {
  type BoltDatabaseHeader,
  type HostState,
  parseDatabaseFile,
  serializeDatabaseFile,
} from '#linux/host/index.ts';
import { copyEtcdState } from './copy.ts';

export type EtcdDatabaseImages = Record<string, EtcdState>;

/** Returns the image name stored in a database file. Older cka-lab versions stored only the name. */
export const databaseImageName = (text: string): string => parseDatabaseFile(text)?.name ?? text;

/** Stores a copy of the database and returns the content of a file that refers to it. */
export function saveDatabaseImage(
  images: EtcdDatabaseImages,
  state: EtcdState,
  more: Partial<BoltDatabaseHeader> = {},
): string {
  const { membership, alarms, revision, compacted } = state;
  const kvs = Object.values(state.keys);
  const history = historyHash(kvs, compacted);
  const hash = createHash('sha256')
    .update(JSON.stringify([history, revision, membership, alarms]))
    .digest()
    .readUInt32BE();
  const { size } = databaseSize({ etcd: { state }, bytesOf: encodeStoredValue });
  const name = `${membership?.cluster}-${revision}-${hash.toString(16)}`;
  images[name] ??= copyEtcdState(state);
  return serializeDatabaseFile({
    bytes: size,
    name,
    size,
    hash,
    revision,
    keys: kvs.length,
    historyHash: history,
    compacted,
    ...more,
  });
}

function* fileContentsOn({ name, files, pods }: HostState, excluded: readonly string[]): Generator<string | undefined> {
  for (const path in files) if (!excluded.includes(`${name}:${path}`)) yield files[path]?.text;
  for (const { volumes = {}, containers } of Object.values(pods)) {
    for (const writes of Object.values(volumes)) for (const { text } of writes) yield text;
    for (const { run } of Object.values(containers)) for (const { text } of run?.writes ?? []) yield text;
  }
}

/**
 * Deletes images that no file refers to and that are not in `kept.names`. References from `kept.files` (as `host:path`)
 * are ignored.
 */
export function pruneUnreferencedImages(
  images: EtcdDatabaseImages,
  hosts: readonly HostState[],
  kept: { files: readonly string[]; names: readonly (string | undefined)[] },
): void {
  const names = new Set(kept.names);
  for (const host of hosts)
    for (const text of fileContentsOn(host, kept.files)) if (text !== undefined) names.add(databaseImageName(text));
  for (const name in images) if (!names.has(name)) delete images[name];
}
