// An inter-process lock for a save file. Exactly one process takes over from a dead holder. The lock is a file named
// `lock` that identifies its holder and is created atomically as a hard link to a complete file. A process that finds
// holder T dead claims the takeover by exclusively creating `lock.T`, verifies that `lock` still names T (otherwise the
// claim is stale), and then replaces `lock`. A dead claimant is taken over in the same way.
import { existsSync, linkSync, lstatSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { errorCode, tryOr } from '#lib/errors.ts';
import { type DiskError, isUnwritable, toDiskError, withDiskErrors } from '../system/disk.ts';
import { removeFile, retryWhileBusy } from '../system/remove.ts';
import { reportLockWait } from '../system/report.ts';
import { monotonicNow, sleep } from '../system/sleep.ts';
import { replaceFile } from './atomicWrite.ts';
import { writeWithFreedSpace } from './freeSpace.ts';
import { currentOwner, type LockOwner, ownerIsAlive } from './lockOwner.ts';

/** How long to wait for a single holder, in milliseconds. The timeout restarts for each new holder. */
const lockTimeout = 120_000;
/**
 * The polling delay grows to this fraction of the time already waited, since constant polling slows down the holder.
 */
const backoffFraction = 0.02;
/** After waiting this many milliseconds for one holder, the user is told who it is. */
const noticeDelay = 2_000;
/** A process on another host cannot be checked, so its claim expires after this many milliseconds. */
const maxForeignAge = 600_000;

const isExpired = ({ host, at }: LockOwner): boolean => host !== hostname() && Date.now() - at > maxForeignAge;

class LockError extends Error {
  constructor(path: string, holder: LockOwner) {
    const holderName = holder.isTorn ? 'an unknown process' : `process ${holder.pid} on ${holder.host}`;
    super(
      `timed out after ${lockTimeout / 1000} seconds waiting for a lock held by ${holderName}. Wait for that process to finish, or stop it. If it is no longer running, delete ${path}`,
    );
    this.name = 'LockError';
  }
}

/** The errors of link() on a file system without hard links. Node.js reports EISDIR for exFAT on Windows. */
const noHardLinkCodes = ['EPERM', 'ENOSYS', 'ENOTSUP', 'EOPNOTSUPP', 'EISDIR'];

/** Atomically creates `path` with this text. Returns false if it exists. */
function createAtomically(path: string, text: string, token: string): boolean {
  const draft = `${path}.${token}.draft`;
  try {
    writeWithFreedSpace(draft, () => writeFileSync(draft, text));
    linkSync(draft, path);
    return true;
  } catch (error) {
    // A missing draft was cleaned up while half written, mistaken for a dead process's, so retry. A missing directory
    // is an error.
    if (errorCode(error) === 'EEXIST' || (errorCode(error) === 'ENOENT' && existsSync(dirname(path)))) return false;
    if (!noHardLinkCodes.includes(errorCode(error) ?? '')) throw error;
    return createPlain(path, text);
  } finally {
    removeFile(draft);
  }
}

function createPlain(path: string, text: string): boolean {
  try {
    writeFileSync(path, text, { flag: 'wx' });
    return true;
  } catch (error) {
    if (errorCode(error) === 'EEXIST') return false;
    throw error;
  }
}

/** Returns the owner recorded in a lock file, or undefined if the file does not exist. */
function readLockOwner(path: string): LockOwner | undefined {
  try {
    // On Windows, a file that is being removed cannot be opened for an instant.
    return parseOwner(retryWhileBusy(() => readFileSync(path, 'utf8'))) ?? tornFileOwner(path);
  } catch (error) {
    if (errorCode(error) !== 'ENOENT') throw toDiskError(error, path);
    // A broken symbolic link cannot be read either, but it does occupy the name.
    return tryOr(() => (lstatSync(path).isSymbolicLink() ? tornFileOwner(path) : undefined), undefined);
  }
}

function parseOwner(text: string): LockOwner | undefined {
  try {
    const owner = JSON.parse(text) as Partial<LockOwner> | null;
    return owner?.token && owner.pid ? (owner as LockOwner) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * A placeholder owner for a partially written lock file. Its token is unique to that file, so it can be taken over like
 * any other owner.
 */
function tornFileOwner(path: string): LockOwner {
  const { ino, mtimeMs, size } = lstatSync(path);
  return { token: `torn-${ino}-${Math.round(mtimeMs)}-${size}`, pid: 0, host: '', started: '', at: 0, isTorn: true };
}

export class FileLock {
  private readonly path: string;
  private held: LockOwner | undefined;
  /** The monotonic time at which each blocking owner was first seen, by token. */
  private readonly firstSeenAt = new Map<string, number>();

  constructor(
    private readonly directory: string,
    private readonly time: { monotonic(): number; sleep(milliseconds: number): void } = {
      monotonic: monotonicNow,
      sleep,
    },
  ) {
    this.path = join(directory, 'lock');
  }

  /** Blocks until the lock is acquired. */
  acquire(): void {
    const self = currentOwner();
    const text = JSON.stringify(self);
    const startedAt = this.time.monotonic();
    let endNotice: (() => void) | undefined;
    try {
      for (let tries = 0; ; tries++) {
        const holder = readLockOwner(this.path);
        if (withDiskErrors(this.path, () => this.attempt(holder, self, text))) break;
        if (holder && this.blockedFor(holder) > lockTimeout) throw new LockError(this.path, holder);
        if (holder && !holder.isTorn && this.blockedFor(holder) > noticeDelay) endNotice ??= reportLockWait(holder);
        // Add jitter so that waiting processes do not all wake at once.
        this.time.sleep(
          Math.max(Math.min(2 + tries, 20), (this.time.monotonic() - startedAt) * backoffFraction) *
            (0.5 + Math.random()),
        );
      }
    } finally {
      endNotice?.();
    }

    this.held = self;
    this.firstSeenAt.clear();
    this.removeLeftovers();
  }

  /**
   * Returns the error instead of throwing it if the directory is full or read-only. Reading is safe without the lock,
   * because files are replaced atomically.
   */
  acquireIfWritable(): DiskError | undefined {
    try {
      this.acquire();
      return undefined;
    } catch (error) {
      if (isUnwritable(error)) return error;
      throw error;
    }
  }

  release(): void {
    // A holder that was presumed dead must not delete its successor's lock.
    if (this.held && readLockOwner(this.path)?.token === this.held.token) removeFile(this.path);
    this.held = undefined;
  }

  private blockedFor({ token }: LockOwner): number {
    const since = this.firstSeenAt.getOrInsertComputed(token, () => this.time.monotonic());
    return this.time.monotonic() - since;
  }

  private isAlive(owner: LockOwner): boolean {
    // A torn file has no time, and may still be being written.
    return (owner.isTorn || !isExpired(owner)) && ownerIsAlive(owner, this.blockedFor(owner));
  }

  /** Tries once to take the lock. `holder` is the owner that was just read from the lock file. */
  private attempt(holder: LockOwner | undefined, self: LockOwner, text: string): boolean {
    if (!holder) return createAtomically(this.path, text, self.token);
    return !this.isAlive(holder) && this.succeed(holder, self, text);
  }

  /** Takes over from a dead holder. */
  private succeed(holder: LockOwner, self: LockOwner, text: string): boolean {
    const line = [holder.token];
    const claim = (token: string): string => `${this.path}.${token}`;
    for (let last = holder; ;) {
      if (createAtomically(claim(last.token), text, self.token)) break;
      const claimer = readLockOwner(claim(last.token));
      if (!claimer || this.isAlive(claimer)) return false;
      line.push(claimer.token);
      last = claimer;
    }

    const asBefore = line.every(
      (token, i) => readLockOwner(i === 0 ? this.path : claim(line[i - 1] as string))?.token === token,
    );
    if (!asBefore) {
      removeFile(claim(line.at(-1) as string));
      return false;
    }

    const own = `${this.path}.${self.token}.draft`;
    writeFileSync(own, text);
    replaceFile(own, this.path);
    for (const token of line) removeFile(claim(token));
    return true;
  }

  /** Removes the draft and claim files left by dead holders and waiters. Only the holder calls this. */
  private removeLeftovers(): void {
    for (const name of readdirSync(this.directory)) {
      const token = /^lock\.([^.]+)/.exec(name)?.[1];
      if (!token) continue;
      const owner = tryOr(() => readLockOwner(join(this.directory, name)), undefined);
      const isOld = owner?.isTorn || (owner && Date.now() - owner.at > maxForeignAge);
      if (!owner || !ownerIsAlive(owner, isOld ? Number.POSITIVE_INFINITY : 0)) removeFile(join(this.directory, name));
    }
  }
}
