// The base disk image shared by all hosts. It is never saved: a host's state records only changed and removed files.
import type { HostFile, HostState } from '../state.ts';
import { accountFiles } from './accounts.ts';
import { aptListFiles } from './aptLists.ts';
import { debianFiles } from './debian.ts';
import { kernelFiles, listSysctlDirectory, sysctlFileAt } from './kernelFiles.ts';
import { packageFiles } from './packageFiles.ts';
import { syslog } from './syslog.ts';
import { BaseFileTree } from './tree.ts';

export { kernelBuild, sysctlNameForPath } from './kernelFiles.ts';
export { executableFile, parseExecutableName } from './tree.ts';

let tree: BaseFileTree | undefined;

/** Built lazily, because most commands never access it. */
function baseImage(): BaseFileTree {
  tree ??= new BaseFileTree({
    ...debianFiles,
    ...accountFiles,
    ...kernelFiles,
    ...packageFiles,
    ...aptListFiles,
    '/var/log/syslog': syslog,
  });
  return tree;
}

const isRemoved = ({ gone }: HostState, path: string): boolean =>
  gone?.some((each) => path === each || path.startsWith(`${each}/`)) ?? false;

/** Placeholder for the kernel release in the base image's paths. */
const release = '$release';
const toTemplatePath = ({ facts }: HostState, path: string): string => path.replace(facts.kernelVersion, release);
const toHostPath = ({ facts }: HostState, path: string): string => path.replace(release, facts.kernelVersion);

/** The base image's file at a path, unless the host has removed it. */
export const baseFileAt = (host: HostState, path: string): HostFile | undefined =>
  isRemoved(host, path) ? undefined : (baseImage().at(host, toTemplatePath(host, path)) ?? sysctlFileAt(host, path));

export function listBaseDirectory(host: HostState, directory: string): string[] {
  const names = baseImage().names(host, toTemplatePath(host, directory));
  return [...names.map((name) => toHostPath(host, name)), ...listSysctlDirectory(host, directory)].filter(
    (name) => !isRemoved(host, `${directory === '/' ? '' : directory}/${name}`),
  );
}

/** Lists the base image's paths below a directory, recursively. */
export function listBasePathsBelow(host: HostState, directory: string): string[] {
  const paths = baseImage().paths(host, toTemplatePath(host, directory));
  return paths.map((path) => toHostPath(host, path)).filter((path) => !isRemoved(host, path));
}

/** Restores the removed files of an installed package, as unpacking it again does. */
export function restorePackageFiles(host: HostState, name: string): void {
  if (!host.gone) return;
  const { [name]: _, ...others } = host.packages ?? {};
  const isOn = (each: HostState, path: string): boolean =>
    baseImage().paths(each, path).length > 0 || baseImage().at(each, path) !== undefined;
  host.gone = host.gone.filter((path) => !isOn(host, path) || isOn({ ...host, packages: others }, path));
}

/** Marks a path of the base image as removed on this host. */
export function removeBaseFile(host: HostState, path: string): void {
  if (baseFileAt(host, path)) host.gone = [...(host.gone ?? []), path];
}
