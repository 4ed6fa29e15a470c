// Runs the user's commands for `cka-lab why`, on a copy of the cluster. One from the user's own shell reads real files,
// but writes none and reaches no real server.

import { dirname, resolve } from 'node:path';
import { run as runHelm } from '#clients/helm/index.ts';
import type { KubectlFileSystem } from '#clients/kubectl/environment.ts';
import { run as runKubectl } from '#clients/kubectl/index.ts';
import { ErrorOutput } from '#lib/effects.ts';
import { ignoreErrors } from '#lib/errors.ts';
import { splitShellWords, unquoteWord } from '#lib/formats/shellWords.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { commandInShell, commandOnHost, type UserCommand } from '#practice/diagnosis/why/context.ts';
import type { RecordedFailure, WhyCaller } from '#practice/session/why/index.ts';
import type { SavedShell } from '#practice/terminal/index.ts';
import { connectToCopy, type LabLease } from '../cluster/index.ts';
import { createLabPathRedirect, createRealFileSystem } from '../run/files.ts';
import { describeUserComputer } from '../run/kubectl.ts';
import { type LoadedFailure, listLastFailures } from '../store/lastFailure.ts';
import { userHomeDirectory } from '../system/home.ts';

/** A single argument is a whole command line, as for `sh -c`. */
const toCommandLine = (argv: readonly string[]): string =>
  argv.length === 1 ? argv.join() : argv.map(quoteWord).join(' ');

/** Keeps all changes in memory. */
function withoutWrites(real: KubectlFileSystem, cwd: string): KubectlFileSystem {
  const written = new Map<string, Uint8Array>();
  const directories = new Set<string>();
  const at = (path: string): string => resolve(cwd, path);
  const write = (path: string, content: string | Uint8Array): void => void written.set(at(path), Buffer.from(content));
  // A pipe or a device could be read only once, or never ends.
  const readReal = <Content>(path: string, read: () => Content): Content => {
    if (ignoreErrors(() => real.stat(path).special)) throw new Error(`open ${path}: not a regular file`);
    return read();
  };
  const readBytes = (path: string, limit?: number): Uint8Array =>
    written.get(at(path)) ?? readReal(path, () => real.readBytes?.(path, limit) ?? Buffer.from(real.readFile(path)));
  return {
    ...real,
    readFile: (path) => Buffer.from(readBytes(path)).toString(),
    readBytes,
    writeFile: write,
    writeBytes: write,
    stat(path) {
      const size = written.get(at(path))?.length;
      if (size === undefined && !directories.has(at(path))) return real.stat(path);
      return { directory: size === undefined, size: size ?? 0, mode: size === undefined ? 0o755 : 0o644 };
    },
    mkdir(path) {
      for (let full = at(path); !directories.has(full); full = dirname(full)) directories.add(full);
    },
    remove: (path) => void written.delete(at(path)),
  };
}

function localCommand(
  lease: LabLease,
  argv: readonly string[],
  cwd: string,
  kubeconfig: string | undefined,
): UserCommand {
  const [name, ...args] = argv;
  const env = { ...process.env, KUBECONFIG: kubeconfig };
  const redirect = createLabPathRedirect(userHomeDirectory(), lease.directory, env);
  const files = createRealFileSystem(cwd, redirect);
  const flag = args
    .map((arg, i) => (args[i - 1] === '--kubeconfig' ? arg : /^--kubeconfig=(.*)/.exec(arg)?.[1]))
    .find(Boolean);
  const path = redirect(resolve(cwd, flag ?? (kubeconfig || resolve(userHomeDirectory(), '.kube', 'config'))));
  const readOnly = withoutWrites(files, cwd);
  return {
    line: toCommandLine(argv),
    withLine: (line) => localCommand(lease, splitShellWords(line).map(unquoteWord), cwd, kubeconfig),
    files: {
      readFile: (word) => ignoreErrors(() => readOnly.readFile(unquoteWord(word))),
      listFiles: (directory) =>
        ignoreErrors(() => files.readDir(directory).map((file) => `${directory}/${file}`)) ?? [],
    },
    host: 'base',
    kubeconfig: { path, text: ignoreErrors(() => readOnly.readFile(path)) },
    *start(cluster, write, effects) {
      const errors = new ErrorOutput();
      const status = yield* (name === 'helm' ? runHelm : runKubectl)(args, {
        ...describeUserComputer(cluster.state, cwd),
        env,
        stdout: write,
        stderr: (text) => {
          errors.add(text);
          write(text);
        },
        terminal: false,
        files: withoutWrites(files, cwd),
        connect: connectToCopy(lease.directory, cluster),
        now: () => cluster.now,
        notePatch: (attempt) => effects.notePatch(attempt),
      });
      effects.endProgram({ argv, status }, errors);
      return status;
    },
  };
}

/** A failed command that cannot be repeated. */
const replayOutput = (line: string, output: string): UserCommand => ({
  line,
  host: 'base',
  // biome-ignore lint/correctness/useYield: nothing runs
  *start(_, write) {
    write(output);
    return 1;
  },
});

function restoreFailure(lease: LabLease, { command: saved, output, error, isLatest }: LoadedFailure): RecordedFailure {
  if (!('shell' in saved || 'argv' in saved)) return { command: replayOutput(saved.shown, output), isLatest };
  const command =
    'shell' in saved
      ? { ...commandInShell(saved.shell, saved.line, saved.input), line: saved.shown }
      : { ...localCommand(lease, saved.argv, saved.cwd, saved.kubeconfig), input: saved.input };
  return { command: { ...command, recordedOutput: output }, error, isLatest };
}

function readFailure(lease: LabLease): RecordedFailure | undefined {
  const [last, ...earlier] = listLastFailures(lease).map((failure) => restoreFailure(lease, failure));
  return last && { ...last, earlier };
}

/** kubectl and helm run as they do in the user's own shell, and anything else on the base host. */
function commandFromOwnShell(lease: LabLease, given: readonly string[]): UserCommand {
  const words = given.length === 1 && /^[\w@%+=:,./ -]+$/.test(given.join()) ? given.join().trim().split(/ +/) : given;
  const [name = '', ...args] = words[0] === 'cka-lab' ? words.slice(1) : words;
  if (!['kubectl', 'k', 'helm'].includes(name)) return commandOnHost('base', toCommandLine([name, ...args]));
  return localCommand(lease, [name === 'k' ? 'kubectl' : name, ...args], process.cwd(), process.env.KUBECONFIG);
}

/** `shell` is the simulated shell in which `why` was typed. Without it, the caller is the user's own shell. */
export const createWhyCaller = (lease: LabLease, shell?: SavedShell): WhyCaller => ({
  command: (argv) => (shell ? commandInShell(shell, toCommandLine(argv)) : commandFromOwnShell(lease, argv)),
  readFailure: () => readFailure(lease),
});
