// The files that each package owns, which dpkg lists, verifies and restores.
import { getOwn } from '#lib/json.ts';
import { type HostState, programFilesByPackage, unitFilesByPackage } from '#linux/host/index.ts';
import { debianPackages } from './debian.ts';

/** The commands of the packages that are not in Debian's catalog. */
const clusterCommands: Readonly<Record<string, readonly string[]>> = {
  containerd: ['ctr'],
  'containerd.io': ['ctr'],
  'cri-tools': ['crictl'],
  kubeadm: ['kubeadm'],
  kubectl: ['kubectl'],
};

type PackagedFile = NonNullable<HostState['files'][string]>;

/** dpkg keeps the changes to a configuration file, and replaces every other file. */
export const isConfigFile = (path: string): boolean => path.startsWith('/etc/');

/** Returns the text files of a package. The links that enable its units are created by its scripts. */
export const listTextFiles = (name: string): [path: string, file: PackagedFile][] =>
  Object.entries(getOwn(unitFilesByPackage, name) ?? {}).filter(([, { link }]) => link === undefined);

/** Returns the programs of a package that are files on the disk. */
export const listProgramFiles = (name: string): string[] => Object.keys(getOwn(programFilesByPackage, name) ?? {});

/** Returns a package's files and the directories that contain them, in the order of `dpkg -L`. */
export function listOwnedPaths(name: string): string[] {
  const commands = [...(getOwn(debianPackages, name)?.programs ?? []), ...(getOwn(clusterCommands, name) ?? [])];
  const files = [
    ...commands.map((command) => `/usr/bin/${command}`),
    ...listProgramFiles(name),
    ...listTextFiles(name).map(([path]) => path),
  ];
  const parentsOf = (path: string): string[] => path.split('/').map((_, i, parts) => parts.slice(0, i + 1).join('/'));
  return [...new Set(['', ...files.sort().flatMap(parentsOf)])].map((path) => path || '/.');
}
