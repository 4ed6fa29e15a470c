// kubectl cp: copies files and directories to or from a container by running tar in it.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { ExecResponse } from '#kubernetes/client/index.ts';
import { succeeds } from '#lib/errors.ts';
import { packTarFiles, type TarFile, unpackTarFiles } from '#lib/formats/tar.ts';
import { hasLength } from '#lib/tuples.ts';
import { CommandError, exitError, type KubectlCall, type KubectlVerb, type Program } from '../call.ts';
import { findOrDefaultContainer } from '../pods.ts';
import { assertPodNotCompleted } from './exec/find.ts';
import { sendExecRequest } from './exec/remote.ts';

interface FileSpec {
  /** '' for a local path. */
  pod: string;
  namespace: string;
  path: string;
}

const invalidFileSpec = 'filespec must match the canonical format: [[namespace/]pod:]file/path';

/** `namespace/pod:path`, `pod:path`, `path` */
function parseSpec(text: string): FileSpec {
  const colon = text.indexOf(':');
  if (colon === 0) throw new CommandError(invalidFileSpec);
  if (colon < 0) return { pod: '', namespace: '', path: text };
  const pieces = text.slice(0, colon).split('/');
  if (pieces.length > 2) throw new CommandError(invalidFileSpec);
  return {
    pod: pieces.at(-1) as string,
    namespace: hasLength(pieces, 2) ? pieces[0] : '',
    path: text.slice(colon + 1),
  };
}

interface Remote {
  pod: KubeObject;
  container: string;
}

function remoteOf(call: KubectlCall, { pod: name, namespace }: FileSpec): Remote {
  const pod: KubeObject = call.factory.request(
    'GET',
    `/api/v1/namespaces/${namespace || call.factory.namespace().namespace}/pods/${name}`,
  );
  assertPodNotCompleted(pod, 'exec into a container in');
  return { pod, container: findOrDefaultContainer(call, pod, call.flags.string('container'), false).spec.name };
}

const run = (call: KubectlCall, { pod, container }: Remote, command: readonly string[], input?: string) =>
  sendExecRequest(
    call,
    { pod, container, command, stdin: input !== undefined, tty: false },
    input === undefined ? undefined : { stdin: input },
  );

const clean = (path: string): string => path.replace(/\/{2,}/g, '/').replace(/(.)\/$/, '$1');
const base = (path: string): string => clean(path).split('/').at(-1) || '/';
/** Returns the parent directory; '.' if the path has no `/`. */
const dirname = (path: string): string => {
  const slash = clean(path).lastIndexOf('/');
  return slash < 0 ? '.' : slash === 0 ? '/' : clean(path).slice(0, slash);
};
const join = (directory: string, name: string): string => (name === '' ? directory : clean(`${directory}/${name}`));

/** Forwards the command's stderr. If it failed, kubectl exits with its exit code. */
function checkExecResult(call: KubectlCall, { stderr, exitCode = 1 }: ExecResponse): void {
  if (stderr) call.environment.stderr(stderr);
  if (exitCode !== 0) throw exitError(exitCode, `command terminated with exit code ${exitCode}`);
}

const bytesAt = ({ environment: { files } }: KubectlCall, path: string): string =>
  Buffer.from(files.readBytes?.(path) ?? files.readFile(path)).toString('latin1');

/**
 * Adds a file or a directory tree to the tar entries. Only empty directories get an entry; the others are implied by
 * their contents.
 */
function collectTarEntries(call: KubectlCall, path: string, name: string, entries: TarFile[]): void {
  const { files } = call.environment;
  const found = files.stat(path);
  const below = found.directory ? files.readDir(path) : [];
  for (const each of below) collectTarEntries(call, `${path}/${each}`, `${name}/${each}`, entries);
  if (below.length === 0)
    entries.push({
      name,
      directory: found.directory,
      bytes: found.directory ? '' : bytesAt(call, path),
      mode: found.mode,
      at: call.environment.now(),
    });
}

function toPod(call: KubectlCall, source: FileSpec, target: FileSpec): void {
  if (!succeeds(() => call.environment.files.stat(source.path)))
    throw new CommandError(`${source.path} doesn't exist in local filesystem`);
  const remote = remoteOf(call, target);
  const path =
    run(call, remote, ['test', '-d', target.path]).exitCode === 0 ? join(target.path, base(source.path)) : target.path;
  const entries: TarFile[] = [];
  collectTarEntries(call, clean(source.path), base(path), entries);
  const keep = call.flags.bool('no-preserve') ? ['--no-same-permissions', '--no-same-owner'] : [];
  checkExecResult(call, run(call, remote, ['tar', ...keep, '-xmf', '-', '-C', dirname(path)], packTarFiles(entries)));
}

function fromPod(call: KubectlCall, source: FileSpec, target: FileSpec): void {
  const { files } = call.environment;
  // In this direction, diagnostics go to stdout.
  const result = run(call, remoteOf({ ...call, printError: call.print }, source), ['tar', 'cf', '-', source.path]);
  if (result.stderr) call.environment.stdout(result.stderr);
  const prefix = clean(source.path).replace(/^\/+/, '');
  for (const { name, directory, bytes, mode } of unpackTarFiles(result.stdout)) {
    if (!name.startsWith(prefix)) throw new CommandError('tar contents corrupted');
    const path = join(target.path, name.slice(prefix.length));
    if (name.slice(prefix.length).split(/[/\\]/).includes('..')) {
      call.environment.stderr(`warning: file ${JSON.stringify(path)} is outside target destination, skipping\n`);
      continue;
    }
    files.mkdir(directory ? path : dirname(path));
    if (directory) continue;
    const content = Buffer.from(bytes, 'latin1');
    if (files.writeBytes) files.writeBytes(path, content, mode & 0o777);
    else files.writeFile(path, content.toString(), mode);
  }
}

export const cp: KubectlVerb = {
  command: 'cp',
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  *run(call): Program<number> {
    if (!hasLength(call.args, 2)) throw new CommandError('source and destination are required');
    const source = parseSpec(call.args[0]);
    const target = parseSpec(call.args[1]);
    if (source.pod && target.pod) throw new CommandError('one of src or dest must be a local file specification');
    if (!source.path || !target.path) throw new CommandError('filepath can not be empty');
    if (!source.pod && !target.pod) throw new CommandError('one of src or dest must be a remote file specification');

    if (source.pod) fromPod(call, source, target);
    else toPod(call, source, target);
    return 0;
  },
};
