// The side effects of installing or removing a package: its services are started now and at boot, or stopped.
import { getOwn } from '#lib/json.ts';
import {
  unitKeyOf,
  reloadUnits,
  restorePackageFiles,
  startUnit,
  stopUnit,
  unitFileState,
  unitFilesByPackage,
} from '#linux/host/index.ts';
import type { HostMachine } from '../commandEnvironment.ts';

const isUnit = (path: string): boolean => /^\/usr\/lib\/systemd\/system\/[^/]+\.service$/.test(path);
const unitNameOf = (path: string): string => unitKeyOf(path.slice(path.lastIndexOf('/') + 1));

/**
 * Docker's containerd.io package disables the CRI plugin, so Kubernetes cannot use it until the configuration is
 * replaced.
 */
const packagedContainerdConfigs: Readonly<Record<string, string>> = { 'containerd.io': 'disabled_plugins = ["cri"]\n' };

const containerdConfigPath = '/etc/containerd/config.toml';

export function runPostInstall(machine: HostMachine, names: readonly string[]): void {
  const { host, hostname, environment } = machine;
  for (const name of names) restorePackageFiles(host, name);
  const config = names.map((name) => getOwn(packagedContainerdConfigs, name)).find(Boolean);
  if (config && !host.files[containerdConfigPath])
    host.files[containerdConfigPath] = { text: config, mode: 0o644, owner: 'root' };
  const missing = names
    .flatMap((name) => Object.entries(getOwn(unitFilesByPackage, name) ?? {}))
    .filter(([path]) => !host.files[path]);
  if (missing.length === 0) return;
  for (const [path, file] of missing) host.files[path] = { ...file };
  reloadUnits(host, machine.now());
  for (const [path] of missing)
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
