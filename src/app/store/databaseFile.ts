// Stores the progress, the running exam and the labs in use. Each is a lowdb database in a separate file, locked
// independently of the cluster.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LowSync, type SyncAdapter } from 'lowdb';
import { deepFreeze } from '#lib/json.ts';
import { type DiskError, isUnwritable, ensureDirectory } from '../system/disk.ts';
import { isCurrentVersion } from './format.ts';
import { FileLock } from './lock.ts';
import { type SavedKinds, migrateSaved } from './migrations.ts';
import { SaveFile } from './saveFile.ts';

/** lowdb does not write empty data, so the value is wrapped. Only the value itself is stored in the file. */
interface Database<Value> {
  value: Value | undefined;
}

/** Replaces lowdb's JSONFile adapter, which has no checksum, no fsync, and a fixed name for its temporary file. */
class SaveFileAdapter<Kind extends keyof SavedKinds> implements SyncAdapter<Database<SavedKinds[Kind]>> {
  /** The text that was read, if it is in the current format. It is not written again. */
  private savedText: string | undefined;

  constructor(
    private readonly file: SaveFile,
    private readonly kind: Kind,
    /** Set if the lock could not be created, in which case the file must not be replaced. */
    private readonly lockFailure: DiskError | undefined,
  ) {}

  read(): Database<SavedKinds[Kind]> | null {
    const saved = this.file.read();
    if (!saved) return null;
    const text = saved.lines[0] as string;
    const value = JSON.parse(text) as SavedKinds[Kind] | null;
    if (isCurrentVersion(saved.by)) this.savedText = text;
    return {
      value: value && !isCurrentVersion(saved.by) ? migrateSaved(this.kind, value, saved.by) : (value ?? undefined),
    };
  }

  write({ value }: Database<SavedKinds[Kind]>): void {
    const text = JSON.stringify(value ?? null);
    if (text === this.savedText) return;
    try {
      if (this.lockFailure) throw this.lockFailure;
      this.file.write([text]);
    } catch (error) {
      // A missing file also means "no value", so an exam can be canceled on a full disk.
      if (value !== undefined || !isUnwritable(error)) throw error;
      this.file.remove();
    }
  }
}

/** The value that was last read from each directory, shared by all readers in this process. */
const cache = new Map<string, { value: unknown; generation: string }>();

export class DatabaseFile<Kind extends keyof SavedKinds> {
  private readonly lock: FileLock;
  private readonly file: SaveFile;
  private readonly directory: string;

  constructor(
    home: string,
    private readonly kind: Kind,
  ) {
    this.directory = join(home, kind);
    this.lock = new FileLock(this.directory);
    this.file = new SaveFile(this.directory, kind);
  }

  /** Returns undefined if nothing has been saved. The value is frozen, and is cached until the file is replaced. */
  read(): SavedKinds[Kind] | undefined {
    let last = cache.get(this.directory);
    if (last?.generation !== this.file.generation()) {
      if (!existsSync(this.directory)) return undefined;
      last = this.withDatabase(({ data }) => ({ value: deepFreeze(data.value), generation: this.file.generation() }));
      cache.set(this.directory, last);
    }
    return last?.value as SavedKinds[Kind] | undefined;
  }

  /** Reads the value, and saves the result of `change` in its place, all under the lock. */
  change(change: (value: SavedKinds[Kind] | undefined) => SavedKinds[Kind] | undefined): void {
    ensureDirectory(this.directory);
    this.withDatabase((database) =>
      database.update((data) => {
        data.value = change(data.value);
      }),
    );
  }

  private withDatabase<Result>(action: (database: LowSync<Database<SavedKinds[Kind]>>) => Result): Result {
    const lockFailure = this.lock.acquireIfWritable();
    try {
      const database = new LowSync<Database<SavedKinds[Kind]>>(new SaveFileAdapter(this.file, this.kind, lockFailure), {
        value: undefined,
      });
      database.read();
      return action(database);
    } finally {
      this.lock.release();
    }
  }
}
