// Installs and removes the files of packages, and starts or stops their services.
import { getOwn } from '#lib/json.ts';
import {
  reloadUnits,
  restorePackageFiles,
  startUnit,
  stopUnit,
  unitFileState,
  unitFilesByPackage,
  unitKeyOf,
} from '#linux/host/index.ts';
import type { HostMachine } from '../commandEnvironment.ts';
import { getPackageTable } from './installed.ts';
import { isConfigFile, listProgramFiles } from './ownedFiles.ts';

const isUnit = (path: string): boolean => /^\/usr\/lib\/systemd\/system\/[^/]+\.service$/.test(path);
const unitNameOf = (path: string): string => unitKeyOf(path.slice(path.lastIndexOf('/') + 1));

/**
 * Docker's containerd.io package disables the CRI plugin, so Kubernetes cannot use it until the configuration is
 * replaced.
 */
const packagedContainerdConfigs: Readonly<Record<string, string>> = { 'containerd.io': 'disabled_plugins = ["cri"]\n' };

const containerdConfigPath = '/etc/containerd/config.toml';

/** Writes the files of a package, and returns the paths that were missing. */
function unpack(machine: HostMachine, name: string, isNew: boolean): string[] {
  const { host } = machine;
  restorePackageFiles(host, name);
  // The base disk has the original programs.
  for (const path of listProgramFiles(name)) delete host.files[path];
  const files = Object.entries(getOwn(unitFilesByPackage, name) ?? {}).filter(
    ([path]) => !isConfigFile(path) || (isNew && !host.files[path]),
  );
  const missing = files.map(([path]) => path).filter((path) => !host.files[path]);
  for (const [path, file] of files) {
    const old = host.files[path];
    if (old?.text !== file.text || old.mode !== file.mode || old.link !== file.link)
      host.files[path] = { ...file, ...(old ? { at: machine.now() } : {}) };
  }
  return missing;
}

/** Installs, upgrades or reinstalls packages. Each of these releases a hold. Running programs are not restarted. */
export function installPackages(machine: HostMachine, versions: readonly { name: string; version: string }[]): void {
  const { host, hostname, environment } = machine;
  const packages = getPackageTable(machine);
  const missing = versions.flatMap(({ name, version }) => {
    const isNew = packages[name] === undefined;
    packages[name] = { version };
    const config = getOwn(packagedContainerdConfigs, name);
    if (config && !host.files[containerdConfigPath])
      host.files[containerdConfigPath] = { text: config, mode: 0o644, owner: 'root' };
    return unpack(machine, name, isNew);
  });
  if (missing.length > 0) reloadUnits(host, machine.now());
  for (const path of missing)
    if (isUnit(path) && unitFileState(host, unitNameOf(path)) === 'enabled')
      startUnit(host, unitNameOf(path), machine.now());
  environment.touch(hostname);
}

export function runPackageRemoval(machine: HostMachine, name: string): void {
  const { host, hostname, environment } = machine;
  const files = Object.keys(getOwn(unitFilesByPackage, name) ?? {}).filter((path) => host.files[path]);
  for (const path of files) {
    if (isUnit(path)) stopUnit(host, unitNameOf(path), machine.now());
    delete host.files[path];
  }
  if (files.length === 0) return;
  reloadUnits(host, machine.now());
  environment.touch(hostname);
}
