// Adapts a shell command invocation to kubectl's environment: output goes to the command's streams, and files are those
// of the host or container.

import type { KubectlEnvironment, KubectlFileSystem } from '#clients/kubectl/index.ts';
import { makeDirectories } from '#linux/shell/fileSystem.ts';
import { type CommandCall, FileError, fromBytes, toBytes } from '#linux/shell/index.ts';
import { fetchOverNetwork } from './fetch.ts';

/** Go's error strings for file system error codes. */
const goErrorStrings: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EEXIST: 'file exists',
  EISDIR: 'is a directory',
  ELOOP: 'too many levels of symbolic links',
  ENOENT: 'no such file or directory',
  ENOTDIR: 'not a directory',
  ENOTEMPTY: 'directory not empty',
  EPERM: 'operation not permitted',
  EROFS: 'read-only file system',
};

function withGoPathError<T>(operation: string, path: string, run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const reason = goErrorStrings[error.code] ?? error.message.replace(/^./, (first) => first.toLowerCase());
    throw Object.assign(new Error(`${operation} ${path}: ${reason}`), { code: error.code });
  }
}

/** Adapts the shell's file system to the interface that kubectl expects. */
function createFileSystem({ shell }: CommandCall): KubectlFileSystem {
  const { files } = shell.machine;
  const stat = (path: string) => {
    const found = files.stat(shell.resolve(path));
    if (!found) throw new FileError('ENOENT');
    return found;
  };
  // Opening a directory succeeds, so the error names the `read` operation.
  const read = (path: string): string =>
    withGoPathError(files.stat(shell.resolve(path))?.directory ? 'read' : 'open', path, () => shell.readFile(path));
  const write = (path: string, text: string, mode?: number): void =>
    withGoPathError('open', path, () => {
      const fresh = !files.stat(shell.resolve(path));
      files.write(shell.resolve(path), text);
      if (fresh && mode !== undefined) files.chmod(shell.resolve(path), mode);
    });
  return {
    readFile: read,
    readBytes: (path) => toBytes(read(path)),
    writeFile: write,
    writeBytes: (path, bytes, mode) => write(path, fromBytes(bytes), mode),
    readDir: (path) =>
      withGoPathError('open', path, () => {
        stat(path);
        return files.names(shell.resolve(path)) ?? [];
      }),
    stat: (path) =>
      withGoPathError('stat', path, () =>
        path.startsWith('/dev/fd/') ? { directory: false, size: 0, mode: 0o600 } : stat(path),
      ),
    readLink(path) {
      const absolute = shell.resolve(path);
      const target = withGoPathError('lstat', path, () => files.stat(absolute, false))?.link;
      return target === undefined
        ? undefined
        : {
            path: absolute,
            target,
            resolved: shell.resolve(target.startsWith('/') ? target : `${absolute}/../${target}`),
          };
    },
    mkdir: (path) => withGoPathError('mkdir', path, () => makeDirectories(files, shell.resolve(path))),
    remove: (path) => withGoPathError('remove', path, () => files.remove(shell.resolve(path))),
  };
}

/** Builds the part of kubectl's environment that comes from the calling shell. */
export const createKubectlEnvironment = (
  call: CommandCall,
): Pick<KubectlEnvironment, 'stdout' | 'stderr' | 'files' | 'env' | 'cwd' | 'home' | 'terminal' | 'fetch'> => ({
  stdout: (text) => call.out.push(text),
  stderr: (text) => call.err.push(text),
  files: createFileSystem(call),
  env: call.env,
  cwd: call.shell.cwd,
  home: call.env.HOME ?? '/',
  terminal: call.out.terminal,
  fetch: (url) => fetchOverNetwork(call, url),
});
