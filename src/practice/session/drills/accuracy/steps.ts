// Lists what a command line wrote.
import type { ClusterState } from '#cluster/index.ts';
import { allMachines } from '#cluster/state.ts';
import { type CommandEffects, isIncidentalFile, type WriteRequest } from '#lib/effects.ts';
import { deepEqual } from '#lib/json.ts';
import type { AnswerStep, HostPath } from './types.ts';

/** The directories in which users keep answers and drafts. */
export const isUserFile = (path: string): boolean => /^\/(home|root|tmp|srv|opt\/drill)\//.test(path);

/** The configuration that users edit. Components write the other files of Kubernetes at any time. */
const isConfigFile = (path: string): boolean =>
  /^\/etc\/(?!kubernetes\/(?!manifests\/)|cni\/)|^\/usr\/lib\/systemd\/|^\/var\/lib\/kubelet\/config\.yaml$/.test(path);

export const isSamePath = (a: HostPath, b: HostPath): boolean => a.host === b.host && a.path === b.path;

export const listAcceptedWrites = ({ writes }: CommandEffects): WriteRequest[] =>
  writes.filter(({ outcome }) => outcome === 'accepted');

/** An editor is a real program, whose files are not among the effects. */
export function listWrittenFiles(effects: CommandEffects, before: ClusterState, after: ClusterState): HostPath[] {
  const earlier = new Map(allMachines(before).map(({ name, files }) => [name, files]));
  const edited = allMachines(after).flatMap(({ name: host, files }) =>
    Object.keys(files)
      .filter((path) => (isUserFile(path) || isConfigFile(path)) && !isIncidentalFile(path))
      .filter((path) => files[path]?.text !== earlier.get(host)?.[path]?.text)
      .map((path) => ({ host, path })),
  );
  const logged = effects.filesWritten.flatMap(({ host, path }) => (host === undefined ? [] : { host, path }));
  return [...logged, ...edited.filter((file) => !logged.some((other) => isSamePath(file, other)))];
}

/** These are no files, so the effects name only the program that has changed them. */
export function hasChangedKernelOrPackages({ before, after }: Pick<AnswerStep, 'before' | 'after'>): boolean {
  const read = (state: ClusterState): unknown => allMachines(state).map(({ kernel, packages }) => [kernel, packages]);
  return !deepEqual(read(before), read(after));
}

export function hasWritten(step: Omit<AnswerStep, 'line' | 'failed'>): boolean {
  const { effects, files } = step;
  return (
    files.length > 0 ||
    effects.endsWithChange ||
    listAcceptedWrites(effects).length > 0 ||
    hasChangedKernelOrPackages(step)
  );
}

/** Such a command writes nothing if its target is already in that state, as with a node that is not cordoned. */
export const hasRunChangingCommand = ({ kubectl, programs }: CommandEffects): boolean =>
  kubectl.some(({ isWrite, isDryRun, status }) => isWrite && !isDryRun && status === 0) ||
  programs.some(
    ({ argv: [name, verb = ''], status }) =>
      status === 0 && name?.startsWith('apt') && ['hold', 'unhold', 'install'].includes(verb),
  );
