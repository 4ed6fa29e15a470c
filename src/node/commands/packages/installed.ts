// A host's installed packages: one table that all package tools read and write.
import { getOwn } from '#lib/json.ts';
import type { InstalledPackage } from '#linux/host/index.ts';
import { compileGlob } from '#linux/shell/index.ts';
import type { HostMachine } from '../commandEnvironment.ts';
import { debianPackages, isPreinstalled } from './debian.ts';
import { type AvailablePackageVersion, comparePackageVersions, listAvailableVersions } from './repositories.ts';

export const getPackageTable = ({ host }: HostMachine): Record<string, InstalledPackage> => {
  host.packages ??= {};
  return host.packages;
};

/** A read-only view that includes the packages preinstalled on every host. */
export const getAllInstalledPackages = (machine: HostMachine): Readonly<Record<string, InstalledPackage>> => ({
  ...Object.fromEntries(
    Object.entries(debianPackages).flatMap(([name, { version }]) =>
      isPreinstalled(machine.host, name) ? [[name, { version }]] : [],
    ),
  ),
  ...getPackageTable(machine),
});

export const isKnownPackage = (machine: HostMachine, name: string): boolean =>
  getOwn(getPackageTable(machine), name) !== undefined ||
  isPreinstalled(machine.host, name) ||
  listAvailableVersions(machine, name).length > 0;

export function uninstall(machine: HostMachine, name: string): void {
  const { host } = machine;
  if (isPreinstalled(host, name)) host.removedPackages = [...(host.removedPackages ?? []), name];
  delete getPackageTable(machine)[name];
}

/** Matches a package name against a glob. */
export const matchesPackagePattern = (pattern: string, name: string): boolean => compileGlob(pattern).test(name);

/** Returns the version that an upgrade would install. */
export function findInstallCandidate(machine: HostMachine, name: string): AvailablePackageVersion | undefined {
  const [newest] = listAvailableVersions(machine, name);
  const own = getOwn(getPackageTable(machine), name)?.version;
  return newest && own !== undefined && comparePackageVersions(newest.version, own) < 0 ? undefined : newest;
}

const isOutdated = (machine: HostMachine, name: string): boolean => {
  const own = getOwn(getPackageTable(machine), name);
  const candidate = findInstallCandidate(machine, name);
  return own !== undefined && candidate !== undefined && comparePackageVersions(candidate.version, own.version) > 0;
};

export const listUpgradablePackages = (machine: HostMachine): string[] =>
  Object.keys(getPackageTable(machine))
    .filter((name) => isOutdated(machine, name))
    .sort();

export function setPackageHold(machine: HostMachine, name: string, isHeld: boolean): void {
  const own = getOwn(getAllInstalledPackages(machine), name);
  if (!own) return;
  getPackageTable(machine)[name] = own;
  if (isHeld) own.held = true;
  else delete own.held;
}
