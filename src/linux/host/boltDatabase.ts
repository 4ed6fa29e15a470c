// Simulated bbolt (etcd) database files. A host stores only the start of the first page, followed by a JSON summary of
// the contents.

/** The start of a bbolt meta page: the page header, magic number and version. */
const metaPageHeader = '\0\0\0\0\0\0\0\0\x04\0\0\0\0\0\0\0\xed\xda\x0c\xed\x02\0\0\0';

export interface BoltDatabaseHeader {
  /** Set in a snapshot. Other files have the storage version of the program that reads them. */
  storageVersion?: string;
  /** The file size in bytes. */
  bytes: number;
  /** The key under which the cluster stores the database's contents. */
  name: string;
  /** The size, hash, revision and key count that reading the whole database would report. */
  size: number;
  hash: number;
  revision: number;
  keys: number;
  /** The hash of the key-value history alone, which etcd members compare. */
  historyHash: number;
  compacted: number;
  /** The etcd member that owns the file. Undefined for a snapshot. */
  member?: string;
  /**
   * Set if the file was restored to bootstrap a new cluster. Holds the member's name and the initial cluster's
   * addresses.
   */
  restored?: { name: string; initialCluster: string; token: string; bump: number };
}

export const serializeDatabaseFile = (head: BoltDatabaseHeader): string => metaPageHeader + JSON.stringify(head);

/** Returns undefined if the text is not a database file or is incomplete. */
export function parseDatabaseFile(text: string): BoltDatabaseHeader | undefined {
  if (!text.startsWith(metaPageHeader)) return undefined;
  try {
    return JSON.parse(text.slice(metaPageHeader.length)) as BoltDatabaseHeader;
  } catch {
    return undefined;
  }
}

/** The simulated size of a database file in bytes; undefined for any other file. */
export const databaseFileSize = (text: string): number | undefined => parseDatabaseFile(text)?.bytes;

/** Truncates a database file to `bytes`. Returns undefined if it is not a database file or is not longer than that. */
export function truncateDatabaseFile(text: string, bytes: number): string | undefined {
  const head = parseDatabaseFile(text);
  return head && head.bytes > bytes ? serializeDatabaseFile({ ...head, bytes }) : undefined;
}
