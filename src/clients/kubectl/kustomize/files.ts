// File access for kustomize. Paths are absolute, and missing files are reported with Go's error messages.
import { tryOr } from '#lib/errors.ts';
import type { KubectlEnvironment } from '../environment.ts';
import { CommandError } from '../errors.ts';
import { clean, join, rootOf } from '../kubeconfig/paths.ts';
import { readLimited, readYamlText } from '../textFiles.ts';

/** Resolves `path` against the directory `from` and removes `.` and `..` segments. */
export const resolveKustomizePath = (from: string, path: string): string => clean(join(from, path));

/** The environment of one build, shared by the root kustomization and its bases. */
export interface KustomizeEnvironment extends KubectlEnvironment {
  /** Set by `--load-restrictor LoadRestrictionsNone`. */
  allowsOutsideFiles?: boolean;
}

type FileType = 'file' | 'directory' | undefined;

function fileTypeOf({ files }: KubectlEnvironment, path: string): FileType {
  return tryOr(() => (files.stat(path).directory ? 'directory' : 'file'), undefined);
}

/** Returns the shortest prefix of the path that does not exist, which is the one that an `lstat` error names. */
function firstMissing(environment: KubectlEnvironment, path: string): string {
  const root = rootOf(path);
  const parts = path.slice(root.length).split('/');
  for (let i = 1; i <= parts.length; i++) {
    const part = `${root}${parts.slice(0, i).join('/')}`;
    if (!fileTypeOf(environment, part)) return part;
  }
  return path;
}

/** `evalsymlink failure on 'x' : lstat /work/x: no such file or directory` */
const missingPathError = (environment: KubectlEnvironment, path: string, displayed = path): CommandError =>
  new CommandError(
    `evalsymlink failure on '${displayed}' : lstat ${firstMissing(environment, path)}: no such file or directory`,
  );

/** Throws unless the path is a directory. */
export function assertDirectory(environment: KubectlEnvironment, path: string, displayed = path): void {
  const kind = fileTypeOf(environment, path);
  if (!kind)
    throw new CommandError(
      `must build at directory: not a valid directory: ${missingPathError(environment, path, displayed).message}`,
    );
  if (kind === 'file') throw new CommandError(`must build at directory: '${displayed}': file is not directory`);
}

/** Locates a file relative to a directory. By default, throws if the file is outside that directory. */
function locateFile(environment: KustomizeEnvironment, directory: string, path: string): string {
  const at = resolveKustomizePath(directory, path);
  const kind = fileTypeOf(environment, at);
  if (!kind) throw missingPathError(environment, at);
  if (kind === 'directory') throw new CommandError(`'${at}' must resolve to a file`);
  if (!environment.allowsOutsideFiles && !at.startsWith(directory.endsWith('/') ? directory : `${directory}/`))
    throw new CommandError(`security; file '${at}' is not in or below '${directory}'`);
  return at;
}

export const loadFile = (environment: KustomizeEnvironment, directory: string, path: string): string =>
  readYamlText(environment, locateFile(environment, directory, path));

export const loadBytes = (environment: KubectlEnvironment, directory: string, path: string): Uint8Array =>
  readLimited(environment, locateFile(environment, directory, path));

const names = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

/** Returns the name of a directory's kustomization file. Throws unless there is exactly one. */
export function findKustomizationFile(environment: KubectlEnvironment, directory: string): string {
  const found = names.filter((name) => fileTypeOf(environment, resolveKustomizePath(directory, name)) === 'file');
  if (found.length === 0)
    throw new CommandError(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${directory}'`,
    );
  if (found.length > 1) throw new CommandError(`Found multiple kustomization files under: ${directory}\n`);
  return found[0] as string;
}
