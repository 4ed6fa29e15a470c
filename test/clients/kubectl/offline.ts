// Test helper that runs kubectl with in-memory files and no server, for tests of flags, arguments and kubeconfigs.
import { type KubectlEnvironment, run } from '#clients/kubectl/index.ts';
import { join, toSlashes } from '#clients/kubectl/kubeconfig/paths.ts';
import { currentRelease } from '#releases/index.ts';

export interface OfflineKubectl {
  files: Record<string, string>;
  /** Runs a command and returns its stdout, its stderr prefixed with `2> `, and its exit status if nonzero. */
  type(line: string): string;
}

const binaryPrefix = 'bytes:';

/** Encodes the contents of a file that is not UTF-8. */
export const encodeBinaryFile = (bytes: Buffer): string => binaryPrefix + bytes.toString('latin1');

function failure(code: string, sentence: string): Error {
  return Object.assign(new Error(sentence), { code });
}

/** `windows` simulates Windows, with C:/Users/me as the home directory. */
export function createOfflineKubectl(
  files: Record<string, string> = {},
  env: Readonly<Record<string, string>> = {},
  windows = false,
  release = currentRelease,
): OfflineKubectl {
  let screen = '';
  const home = windows ? 'C:/Users/me' : '/home/me';
  const at = (path: string): string => join(home, toSlashes({ windows }, path).replace(/^\.\//, ''));
  const isDirectory = (path: string): boolean =>
    Object.keys(files).some((file) => file.startsWith(`${at(path).replace(/\/\.?$/, '')}/`));
  const environment: KubectlEnvironment = {
    stdout: (text) => {
      screen += text;
    },
    stderr: (text) => {
      screen += text.replace(/^/gm, '2> ').replace(/2> $/, '');
    },
    files: {
      readFile(path) {
        const text = files[at(path)];
        if (text === undefined) throw failure('ENOENT', `open ${path}: no such file or directory`);
        return text;
      },
      // Binary files are stored after the `bytes:` prefix, with one character per byte.
      readBytes(path) {
        const text = this.readFile(path);
        return text.startsWith(binaryPrefix)
          ? Buffer.from(text.slice(binaryPrefix.length), 'latin1')
          : Buffer.from(text);
      },
      writeFile(path, text) {
        files[at(path)] = text;
      },
      readDir(path) {
        if (!isDirectory(path)) throw failure('ENOENT', `open ${path}: no such file or directory`);
        const below = Object.keys(files).filter((file) => file.startsWith(`${at(path)}/`));
        return [...new Set(below.map((file) => file.slice(at(path).length + 1).split('/')[0] as string))].sort();
      },
      stat(path) {
        if (files[at(path)] === undefined && !isDirectory(path))
          throw failure('ENOENT', `stat ${path}: no such file or directory`);
        return { directory: isDirectory(path), size: files[at(path)]?.length ?? 0, mode: 0o644 };
      },
      mkdir() {},
      remove(path) {
        delete files[at(path)];
      },
    },
    env,
    cwd: home,
    home,
    windows,
    user: 'me',
    version: release.kubectlBuild.gitVersion,
    terminal: false,
    connect: () => undefined,
    now: () => 0,
  };
  return {
    files,
    type(line) {
      screen = '';
      const step = run(line.split(' ').filter(Boolean), environment).next();
      if (!step.done) throw new Error(`${line} waits for ${step.value.for}`);
      return screen + (step.value === 0 ? '' : `=> ${step.value}\n`);
    },
  };
}
