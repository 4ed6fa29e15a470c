// Tells answer files from scratch files, and moves the user's own directory into a cluster state.
import type { ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { isObject, type Json } from '#lib/json.ts';
import { parseYamlDocuments } from '#lib/yaml/yaml.ts';
import { fileAt, type HostState } from '#linux/host/index.ts';
import type { FileSpec } from '../../labs/checks/file.ts';
import type { CheckSpec } from '../../labs/checks/kind.ts';
import { givenFilesOf, type Lab, taskHosts } from '../../labs/index.ts';
import { candidateHome, createAnswerFileReader, writeFilesToBase } from '../userFiles.ts';
import type { DiagnosedTask } from './types.ts';

export const isFileCheck = (spec: CheckSpec): spec is FileSpec => spec.kind === 'file';

const isOwnFileCheck = (spec: CheckSpec): spec is FileSpec =>
  isFileCheck(spec) && spec.host === undefined && spec.as !== 'kustomization' && !spec.path.startsWith('/');

const readGivenFile = ({ start }: DiagnosedTask, host: string | undefined, path: string): string | undefined =>
  [start.base, ...start.hosts].flatMap((each: HostState) => (each.name === host && fileAt(each, path)) || [])[0]?.text;

export const hadFile = (task: DiagnosedTask, host: string, path: string): boolean =>
  readGivenFile(task, host, path) !== undefined;

/** Returns undefined unless the file is YAML with one mapping. */
export function parseDocument(path: string, text: string): Json {
  try {
    const [only, ...others] = /\.ya?ml$/.test(path) ? parseYamlDocuments(text) : [];
    return isObject(only) && others.length === 0 ? only : undefined;
  } catch {
    return undefined;
  }
}

/** A new or empty file that a check reads, and that no program does. */
export const isAnswerFile = (task: DiagnosedTask, host: string | undefined, path: string): boolean =>
  !path.startsWith('/etc/') &&
  !readGivenFile(task, host, path) &&
  ((/\.(txt|log)$/.test(path) && task.lab.task.includes(path)) ||
    task.lab.checks.some(
      (spec) =>
        isFileCheck(spec) &&
        (spec.host ?? workHostOf(task.start).name) === host &&
        (path === spec.path || path === `${candidateHome}/${spec.path.replace(/^\.\//, '')}`),
    ));

/** A file that only serves a later command, such as a manifest for `kubectl apply`. */
export function isScratchFile(task: DiagnosedTask, host: string, path: string): boolean {
  const name = /^\/(?:home\/candidate|root|tmp)\/([^/]+)$/.exec(path)?.[1];
  if (name === undefined || hadFile(task, host, path) || name.startsWith('kustomization.')) return false;
  return (
    !task.lab.task.includes(name) && !task.lab.checks.some((spec) => isFileCheck(spec) && spec.path.endsWith(name))
  );
}

/**
 * Writes the user's files to the home directory of the work host, wherever the grader would have found them. The state
 * can then be compared, repaired and graded without the user's computer.
 */
export function addUserFiles(
  lab: Lab,
  state: ClusterState,
  directory: Readonly<Record<string, string | undefined>> = {},
): ClusterState {
  const [base, names] = [workHostOf(state), taskHosts(lab)];
  const hosts = state.hosts.filter(({ name }) => names.includes(name));
  const read = createAnswerFileReader(givenFilesOf(lab), (path) => directory[path.replace(/^\.\//, '')], base, hosts);
  for (const path of [...Object.keys(directory), ...lab.checks.filter(isOwnFileCheck).map((spec) => spec.path)]) {
    const text = read(path);
    if (text !== undefined) writeFilesToBase(base, { [path]: text });
  }
  return state;
}
