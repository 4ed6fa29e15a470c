// Gives kubectl access to the user's real file system, with Go's error messages.
import { existsSync, mkdirSync, readdirSync, readlinkSync, realpathSync, statSync, unlinkSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { listHelmPaths } from '#clients/helm/settings.ts';
import type { KubectlFileSystem, SymbolicLink } from '#clients/kubectl/environment.ts';
import { errorCode } from '#lib/errors.ts';
import { overwriteFile } from '../store/atomicWrite.ts';
import { errorField } from '../system/errors.ts';
import { FileTooLargeError, readPastLimit, readUserFile } from '../system/userFile.ts';

/** Go's message for each errno (syscall.Errno.Error on Linux). */
const errnoMessages: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or directory',
  EACCES: 'permission denied',
  EPERM: 'operation not permitted',
  EISDIR: 'is a directory',
  ENOTDIR: 'not a directory',
  EEXIST: 'file exists',
  ENOTEMPTY: 'directory not empty',
  EROFS: 'read-only file system',
  ENOSPC: 'no space left on device',
  ENAMETOOLONG: 'file name too long',
  ELOOP: 'too many levels of symbolic links',
};

class PathError extends Error {
  constructor(
    operation: string,
    path: string,
    readonly code: string,
  ) {
    super(`${operation} ${path}: ${errnoMessages[code] ?? code}`);
    this.name = 'PathError';
  }
}

function withPathError<Result>(operation: string, path: string, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    if (error instanceof FileTooLargeError) throw error;
    const code = errorCode(error) ?? 'EIO';
    const syscall = errorField(error, 'syscall');
    // In Go, opening a directory succeeds and reading it fails.
    throw new PathError(code === 'EISDIR' && syscall === 'read' ? 'read' : operation, path, code);
  }
}

/** Windows has no execute permission, so the file extension identifies a program. */
const isWindowsProgram = (path: string): boolean =>
  process.platform === 'win32' && /\.(?:bat|cmd|com|exe|ps1)$/i.test(path);

function readSymbolicLink(path: string): SymbolicLink | undefined {
  try {
    const target = readlinkSync(path);
    return { path, target, resolved: existsSync(path) ? realpathSync(path) : resolve(dirname(path), target) };
  } catch {
    return undefined;
  }
}

/** Wraps a read that may block for a long time. */
export type BlockingReadWrapper = <Result>(read: () => Result) => Result;

/**
 * `redirect` remaps some absolute paths. `aroundBlockingRead` wraps reads from FIFOs, which another kubectl may still
 * be writing to.
 */
export function createRealFileSystem(
  cwd: string,
  redirect: (path: string) => string = (path) => path,
  aroundBlockingRead: BlockingReadWrapper = (read) => read(),
): KubectlFileSystem {
  const at = (path: string): string => redirect(resolve(cwd, path));
  const read = <Result>(path: string, how: () => Result): Result =>
    withPathError('open', path, () => (statSync(at(path)).isFIFO() ? aroundBlockingRead(how) : how()));
  const write = (path: string, content: string | Uint8Array, mode = 0o644): void =>
    withPathError('open', path, () => {
      const place = at(path);
      // The caller created only the directory of the original path, so create the redirected one here.
      if (place !== resolve(cwd, path)) mkdirSync(dirname(place), { recursive: true });
      overwriteFile(place, content, mode);
    });
  return {
    readFile: (path) => read(path, () => readUserFile(at(path), path).toString()),
    readBytes: (path, limit) =>
      read(path, () => (limit === undefined ? readUserFile(at(path), path) : readPastLimit(at(path), limit))),
    writeFile: write,
    writeBytes: write,
    readDir: (path) => withPathError('open', path, () => readdirSync(at(path)).sort()),
    stat: (path) =>
      withPathError('stat', path, () => {
        const stat = statSync(at(path));
        const special = stat.isFile() || stat.isDirectory() ? undefined : 'irregular';
        return {
          directory: stat.isDirectory(),
          size: stat.size,
          mode: (stat.mode & 0o7777) | (isWindowsProgram(path) ? 0o111 : 0),
          special,
        };
      }),
    readLink: (path) => readSymbolicLink(at(path)),
    mkdir: (path, mode = 0o777) =>
      withPathError('mkdir', path, () => void mkdirSync(at(path), { recursive: true, mode })),
    remove: (path) => withPathError('remove', path, () => unlinkSync(at(path))),
  };
}

/**
 * Redirects the default kubeconfig path to the lab home, so that the user's real kubeconfig is neither used nor
 * changed. Also redirects its lock file, kuberc, kubectl's cache, and helm's repository and chart directories,
 * including those set in `env`.
 */
export function createLabPathRedirect(
  homeDirectory: string,
  labHome: string,
  env: Readonly<Record<string, string | undefined>> = {},
): (path: string) => string {
  const defaultKubeconfig = join(homeDirectory, '.kube', 'config');
  const defaultHelmDirectories = listHelmPaths({ env: {}, home: homeDirectory }).map((place) => resolve(place));
  const directories = [
    { from: join(homeDirectory, '.kube', 'cache'), to: join(labHome, 'cache') },
    ...defaultHelmDirectories.map((from) => ({ from, to: join(labHome, 'helm', relative(homeDirectory, from)) })),
    ...listHelmPaths({ env, home: homeDirectory }).map((place) => ({
      from: resolve(place),
      to: join(labHome, 'helm', 'elsewhere', resolve(place).replace(':', '')),
    })),
  ];
  return (path) => {
    if (path === join(homeDirectory, '.kube', 'kuberc')) return join(labHome, 'kuberc');
    if (path === dirname(defaultKubeconfig)) return labHome;
    if (path === defaultKubeconfig || path === `${defaultKubeconfig}.lock`)
      return join(labHome, `kubeconfig${path.slice(defaultKubeconfig.length)}`);
    const directory = directories.find(({ from }) => path === from || path.startsWith(from + sep));
    return directory ? directory.to + path.slice(directory.from.length) : path;
  };
}
