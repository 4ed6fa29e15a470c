// Stores the progress, the running exam and the labs in use. Each is a lowdb database in a separate file, locked
// independently of the cluster. During a transaction, a change is part of it.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LowSync, type SyncAdapter } from 'lowdb';
import { deepFreeze } from '#lib/json.ts';
import { ensureDirectory } from '../system/disk.ts';
import { completeTransaction } from './commitRecord.ts';
import { isCurrentBuild } from './format.ts';
import { FileLock } from './lock.ts';
import { migrateSaved } from './migrations.ts';
import type { SavedKinds } from './savedKinds.ts';
import { SaveFile } from './saveFile.ts';
import { findTransaction } from './transaction.ts';

/** lowdb does not write empty data, so the value is wrapped. Only the value itself is stored in the file. */
interface Database<Value> {
  value: Value | undefined;
}

/** Replaces lowdb's JSONFile adapter, which has no checksum, no fsync, and a fixed name for its temporary file. */
class SaveFileAdapter<Kind extends keyof SavedKinds> implements SyncAdapter<Database<SavedKinds[Kind]>> {
  /** The text that was read, if it is in the current format. It is not written again. */
  private savedText: string | undefined;

  constructor(
    private readonly file: Pick<SaveFile, 'read' | 'write'>,
    private readonly kind: Kind,
  ) {}

  read(): Database<SavedKinds[Kind]> | null {
    const saved = this.file.read();
    if (!saved) return null;
    const text = saved.lines[0] as string;
    const value = JSON.parse(text) as SavedKinds[Kind] | null;
    if (isCurrentBuild(saved.by)) this.savedText = text;
    return {
      value: value && !isCurrentBuild(saved.by) ? migrateSaved(this.kind, value, saved.by) : (value ?? undefined),
    };
  }

  write({ value }: Database<SavedKinds[Kind]>): void {
    const text = JSON.stringify(value ?? null);
    if (text !== this.savedText) this.file.write([text]);
  }
}

/** The value that was last read from each directory, shared by all readers in this process. */
const cache = new Map<string, { value: unknown; generation: string }>();

export class DatabaseFile<Kind extends keyof SavedKinds> {
  private readonly lock: FileLock;
  private readonly file: SaveFile;
  private readonly directory: string;

  constructor(
    private readonly home: string,
    private readonly kind: Kind,
  ) {
    this.directory = join(home, kind);
    this.lock = new FileLock(this.directory);
    this.file = new SaveFile(this.directory, kind);
  }

  /** Returns undefined if nothing has been saved. The value is frozen, and is cached until the file is replaced. */
  read(): SavedKinds[Kind] | undefined {
    if (findTransaction(this.home)?.holdsLock(this.directory))
      return this.withDatabase(({ data }) => deepFreeze(data.value));
    completeTransaction(this.home);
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
    findTransaction(this.home)?.lock(this.directory);
    this.withDatabase((database) =>
      database.update((data) => {
        data.value = change(data.value);
      }),
    );
  }

  private withDatabase<Result>(action: (database: LowSync<Database<SavedKinds[Kind]>>) => Result): Result {
    const { file } = this;
    const run = (storage: Pick<SaveFile, 'read' | 'write'>): Result => {
      const database = new LowSync<Database<SavedKinds[Kind]>>(new SaveFileAdapter(storage, this.kind), {
        value: undefined,
      });
      database.read();
      return action(database);
    };
    const transaction = findTransaction(this.home);
    if (transaction?.holdsLock(this.directory))
      return run({
        read: () => transaction.readSaveFile(file),
        write: (lines) => transaction.writeSaveFile(file, lines),
      });
    const lockFailure = this.lock.acquireIfWritable();
    try {
      completeTransaction(this.home);
      return run({
        read: () => file.read(),
        write: (lines) => {
          if (lockFailure) throw lockFailure;
          file.write(lines);
        },
      });
    } finally {
      this.lock.release();
    }
  }
}
