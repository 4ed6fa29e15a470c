// Intercepts every file operation that changes something, to simulate a crash or a full disk at each of them.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename, join } from 'node:path';

/** These operations can fail on a full disk. Even a rename may need a new block for its directory. */
const allocating = [
  'openSync',
  'writeSync',
  'writeFileSync',
  'appendFileSync',
  'copyFileSync',
  'cpSync',
  'fsyncSync',
  'mkdirSync',
  'linkSync',
  'renameSync',
] as const;
const others = ['unlinkSync', 'rmSync', 'rmdirSync', 'truncateSync', 'chmodSync', 'futimesSync'] as const;

type OperationName = (typeof allocating)[number] | (typeof others)[number];

interface FileOperation {
  needsSpace: boolean;
  /** Performs the first half of a write or of a recursive deletion. Undefined if the operation is indivisible. */
  runFirstHalf: (() => void) | undefined;
}

/** Returns functions that perform the two halves of an operation, if it can be interrupted. */
function splitOperation(name: OperationName, [target, data, options]: unknown[]): (() => unknown)[] {
  if (name === 'rmSync' && typeof target === 'string') {
    const [first] = fs.lstatSync(target, { throwIfNoEntry: false })?.isDirectory() ? fs.readdirSync(target) : [];
    return first ? [join(target, first), target].map((path) => () => fs.rmSync(path, { recursive: true })) : [];
  }
  if (typeof data !== 'string' && !(data instanceof Uint8Array)) return [];
  const bytes = Buffer.from(data).subarray(typeof options === 'number' ? options : 0);
  const head = bytes.subarray(0, bytes.length >> 1);
  const tail = bytes.subarray(bytes.length >> 1);
  if (name === 'writeSync' && typeof target === 'number')
    return [() => fs.writeSync(target, head), () => head.length + fs.writeSync(target, tail)];
  if ((name === 'writeFileSync' || name === 'appendFileSync') && typeof target === 'string')
    return [() => Reflect.apply(fs[name], fs, [target, head, options]), () => fs.appendFileSync(target, tail)];
  return [];
}

/** Runs `action`, and calls `before` ahead of each file operation. Returns what it wrote to standard error. */
export function interceptFileOperations(
  action: () => void,
  before: (operation: FileOperation) => void = () => {},
): string {
  // Node.js loads its recursive deletion on first use, and would keep the replaced functions.
  fs.rmSync(join(import.meta.dirname, 'missing'), { recursive: true, force: true });
  const names: readonly OperationName[] = [...allocating, ...others];
  const originals = Object.fromEntries(names.map((name) => [name, fs[name]]));
  let isNested = false;
  let stderr = '';
  const intercept = (name: OperationName, original: () => unknown, args: unknown[]): unknown => {
    const [target, data] = args;
    if (name === 'writeSync' && target === 2 && data instanceof Uint8Array) {
      stderr += Buffer.from(data).toString();
      return data.length;
    }
    if (name === 'openSync' && (data ?? 'r') === 'r') return original();
    let finish = original;
    const [first, second] = splitOperation(name, args);
    const runFirstHalf = (): void => {
      first?.();
      finish = second ?? original;
    };
    before({ needsSpace: allocating.some((one) => one === name), runFirstHalf: first && runFirstHalf });
    // A killed process loses nothing that it has written, so the tests need not wait for the disk.
    return name === 'fsyncSync' ? undefined : finish();
  };
  for (const name of names) {
    const original = fs[name];
    const replacement = (...args: unknown[]): unknown => {
      const run = (): unknown => Reflect.apply(original, fs, args);
      if (isNested) return run();
      isNested = true;
      try {
        return intercept(name, run, args);
      } finally {
        isNested = false;
      }
    };
    Object.assign(fs, { [name]: replacement });
  }
  syncBuiltinESMExports();
  try {
    action();
  } finally {
    Object.assign(fs, originals);
    syncBuiltinESMExports();
  }
  return stderr;
}

/** The contents of a directory, parents first. An entry without bytes is a directory. */
export type DirectoryImage = readonly { path: string; bytes?: Buffer; modifiedAt: number }[];

export function captureDirectory(root: string, prefix = ''): DirectoryImage {
  return fs.readdirSync(join(root, prefix)).flatMap((name) => {
    const path = join(prefix, name);
    const stats = fs.statSync(join(root, path));
    return stats.isDirectory()
      ? [{ path, modifiedAt: 0 }, ...captureDirectory(root, path)]
      : [{ path, bytes: fs.readFileSync(join(root, path)), modifiedAt: stats.mtimeMs }];
  });
}

/** No process has a PID this high. */
const deadPid = 2 ** 22 + 1;

/** Writes an image to an empty directory. The process that held its locks is gone. */
export function restoreDirectory(root: string, image: DirectoryImage): void {
  for (const { path, bytes, modifiedAt } of image) {
    const target = join(root, path);
    if (!bytes) fs.mkdirSync(target);
    else if (basename(path).startsWith('lock'))
      fs.writeFileSync(target, bytes.toString().replace(/"pid":\d+/, `"pid":${deadPid}`));
    else {
      fs.writeFileSync(target, bytes);
      fs.utimesSync(target, modifiedAt / 1000, modifiedAt / 1000);
    }
  }
}

const isSameImage = (one: DirectoryImage, other: DirectoryImage): boolean =>
  one.length === other.length &&
  one.every(({ path, bytes }, i) => path === other[i]?.path && (!bytes || other[i]?.bytes?.equals(bytes)));

/**
 * Runs `action` once, and passes `check` what a crash would leave in `root`: before each file operation, and in the
 * middle of it. These are copies, so no cleanup code has touched them. Returns the number of crash points, of which
 * those that leave the same files are checked once.
 */
export function crashEverywhere(root: string, action: () => void, check: (image: DirectoryImage) => void): number {
  const images: DirectoryImage[] = [];
  let points = 0;
  const capture = (): void => {
    points += 1;
    const last = images.at(-1) ?? [];
    const image = captureDirectory(root);
    if (!isSameImage(last, image)) images.push(image);
  };
  interceptFileOperations(action, ({ runFirstHalf }) => {
    capture();
    if (!runFirstHalf) return;
    runFirstHalf();
    capture();
  });
  for (const image of images) check(image);
  return points;
}

/**
 * Runs `action` on a disk that is full at the operation with this index, among those that need space. If `staysFull` is
 * false, later operations succeed, as smaller writes may. Returns undefined if the action has fewer operations.
 */
export function fillDiskAt(
  index: number,
  staysFull: boolean,
  action: () => void,
): { error: unknown; stderr: string } | undefined {
  let count = 0;
  let error: unknown;
  const run = (): void => {
    try {
      action();
    } catch (thrown) {
      error = thrown;
    }
  };
  const stderr = interceptFileOperations(run, ({ needsSpace, runFirstHalf }) => {
    if (!needsSpace) return;
    const current = count++;
    if (current === index) runFirstHalf?.();
    if (current === index || (staysFull && current > index))
      throw Object.assign(new Error('ENOSPC: no space left on device'), { code: 'ENOSPC', syscall: 'write' });
  });
  return count > index ? { error, stderr } : undefined;
}
