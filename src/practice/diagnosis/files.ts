// Tells answer files from scratch files, and moves the user's own directory into a cluster state.
import type { ClusterState } from '#cluster/index.ts';
import { allMachines, workHostOf } from '#cluster/state.ts';
import { tryOr } from '#lib/errors.ts';
import { isObject } from '#lib/json.ts';
import { parseYamlDocuments } from '#lib/yaml/yaml.ts';
import { fileAt } from '#linux/host/index.ts';
import type { HostFile, HostState } from '#linux/host/state.ts';
import type { FileSpec } from '../labs/checks/file.ts';
import type { CheckSpec } from '../labs/checks/kind.ts';
import type { Lab } from '../labs/index.ts';
import { listFileReaders } from '../runner/gradedFiles.ts';
import { candidateHome, findAnswerFile, type WorkFileReader, writeFilesToBase } from '../runner/userFiles.ts';
import type { Place } from './compare/difference.ts';
import type { DiagnosedTask } from './types.ts';

export const baseNameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

export const directoryOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

export const findHost = (state: ClusterState, name: string | undefined): HostState | undefined =>
  allMachines(state).find((host) => host.name === name);

export function findFile(state: ClusterState, { host, subject }: Place): HostFile | undefined {
  const machine = findHost(state, host);
  return machine && fileAt(machine, subject);
}

/** A longer file is neither parsed nor compared line by line. */
export const maxComparedLength = 30_000;

/** Whether a person can edit a file line by line. */
export const isEditable = (path: string, text: string): boolean =>
  text.length < maxComparedLength && !/-----BEGIN|\0/.test(text) && !/(\.db|\/db)$|\/s?bin\//.test(path);

/** Whether this is the link that `systemctl enable` creates. */
export const isEnablement = ({ host, subject }: Place): boolean =>
  host !== undefined && subject.includes('.target.wants/');

export const isKubeconfig = (text: string): boolean => /^kind: Config$/m.test(text);

/** A file in the user's directory has a relative name, which is also right on the user's own computer. */
export const shortenPath = (state: ClusterState, { host, subject }: Place): string =>
  host === workHostOf(state).name && subject.startsWith(`${candidateHome}/`)
    ? subject.slice(candidateHome.length + 1)
    : subject;

export const isFileCheck = (spec: CheckSpec): spec is FileSpec => spec.kind === 'file';

const isOwnFileCheck = (spec: CheckSpec): spec is FileSpec =>
  isFileCheck(spec) && spec.host === undefined && spec.as !== 'kustomization' && !spec.path.startsWith('/');

export const hadFile = (task: DiagnosedTask, host: string, path: string): boolean =>
  findFile(task.start, { host, subject: path }) !== undefined;

/** Returns the path of a new file of the user's that has this text. */
export function findBackup(task: DiagnosedTask, state: ClusterState, host: string, text: string): string | undefined {
  const files = Object.entries(findHost(state, host)?.files ?? {});
  return files.find(([path, file]) => file.text === text && !hadFile(task, host, path))?.[0];
}

/** Returns the mappings of a YAML file, or none if it is invalid. */
export function parseDocuments(text: string): object[] {
  return text.length < maxComparedLength ? tryOr(() => parseYamlDocuments(text).filter(isObject), []) : [];
}

/** Returns undefined unless the file is YAML with one mapping. */
export function parseDocument(path: string, text: string): object | undefined {
  const [only, ...others] = /\.ya?ml$/.test(path) || isKubeconfig(text) ? parseDocuments(text) : [];
  return others.length === 0 ? only : undefined;
}

/** A new or empty file that a check reads, and that no program does. */
export const isAnswerFile = (task: DiagnosedTask, { host, subject: path }: Place): boolean =>
  !path.startsWith('/etc/') &&
  !findFile(task.start, { host, subject: path })?.text &&
  ((/\.(txt|log)$/.test(path) && listFileReaders(task, task.start, { host, path }).length > 0) ||
    task.lab.checks.some(
      (spec) =>
        isFileCheck(spec) &&
        spec.as !== 'kustomization' &&
        (spec.host ?? workHostOf(task.start).name) === host &&
        (path === spec.path || path === `${candidateHome}/${spec.path.replace(/^\.\//, '')}`),
    ));

/** A new file of the user's that no check reads in this state, such as a saved listing or a manifest. */
export const isScratchFile = (task: DiagnosedTask, host: string, path: string, state = task.start): boolean =>
  /^\/(home\/candidate|root|(var\/)?tmp)\/(?!\.(kube|config)\/)/.test(path) &&
  !hadFile(task, host, path) &&
  listFileReaders(task, state, { host, path }).length === 0;

/** A scratch file of a script that only serves a later command. A chart or a kustomization is a part of the work. */
export const isDraftFile = (task: DiagnosedTask, host: string, path: string, state: ClusterState): boolean =>
  /^\/(home\/candidate|root|tmp)\/(?!kustomization\.)[^/]+$/.test(path) && isScratchFile(task, host, path, state);

/**
 * Writes the user's files to the home directory of the work host, wherever the grader would have found them. The state
 * can then be compared, repaired and graded without the user's computer.
 */
export function addUserFiles(
  lab: Lab,
  state: ClusterState,
  directory: { names: readonly string[]; read: WorkFileReader } = { names: [], read: () => undefined },
): ClusterState {
  const base = workHostOf(state);
  for (const name of [...directory.names, ...lab.checks.filter(isOwnFileCheck).map((spec) => spec.path)]) {
    const path = `${candidateHome}/${name.replace(/^\.\//, '')}`;
    const copy = findAnswerFile(lab, state, directory.read, name);
    if (!copy || (copy.host === base.name && copy.path === path)) continue;

    writeFilesToBase(base, { [name]: copy.text });
    // With the time of the file that it has replaced, the copy could be older than a third one.
    const { at: _, ...file } = base.files[path] as HostFile;
    base.files[path] = file;
  }
  return state;
}

/** If `addUserFiles` has copied a file from a task's host, returns the place in which the user wrote it. */
export function findOriginalFile(state: ClusterState, copy: Place): Place | undefined {
  const file =
    copy.host === workHostOf(state).name && copy.subject.startsWith(`${candidateHome}/`) && findFile(state, copy);
  // A file that a user has written has a modification time.
  if (!file || file.at !== undefined) return undefined;
  return state.hosts
    .flatMap(({ name: host }) =>
      [copy.subject, copy.subject.replace(candidateHome, '/root')].map((subject) => ({ host, subject })),
    )
    .find(
      (place) => place.host !== copy.host && findFile(state, place)?.at && findFile(state, place)?.text === file.text,
    );
}

/** The text need not be valid YAML. */
export const hasKind = (text: string, kind: string): boolean =>
  new RegExp(`^(\\{[^{]*)?kind"?: *"?${kind}\\b`, 'im').test(text);
