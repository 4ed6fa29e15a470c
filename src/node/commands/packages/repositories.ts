// Simulated package repositories. Kubernetes has one per minor version, and a host knows only those in its apt sources.
import { getOwn, mapValues } from '#lib/json.ts';
import { aptListsDirectory, debianList, fileAt, kubernetesList, makeDirectory, removeFile } from '#linux/host/index.ts';
import type { HostMachine } from '../commandEnvironment.ts';
import { debianPackages } from './debian.ts';
import { baselineRelease, type Release, releases } from '#releases/index.ts';

export interface AvailablePackageVersion {
  version: string;
  /** The repository, as shown in version listings. */
  from: string;
  minor: string;
}

const findRelease = (minor: string): Release | undefined => releases.find(({ name }) => name === minor);

/** The `kubeadm` profile reproduces a recorded cluster, whose repository had only two patch versions. */
const listPatches = (machine: HostMachine, release: Release): readonly number[] =>
  machine.environment.profile() === 'kubeadm' && release === baselineRelease
    ? release.patches.slice(0, 2)
    : release.patches;

const kubernetesPackages = ['kubeadm', 'kubectl', 'kubelet'];

export const packageDescriptions: Readonly<Record<string, string>> = {
  ...mapValues(debianPackages, ({ description }) => description),
  'cri-tools': 'Command-line utility for interacting with a container runtime',
  kubeadm: 'Command-line utility for administering a Kubernetes cluster',
  kubectl: 'Command-line utility for interacting with a Kubernetes cluster',
  kubelet: 'Node agent for Kubernetes clusters',
  'kubernetes-cni': 'Binaries required to provision kubernetes container networking',
};

const sourcesDir = '/etc/apt/sources.list.d';
const addressOf = (minor: string): string => `https://pkgs.k8s.io/core:/stable:/v${minor}/deb`;

/** The Kubernetes minor versions named in the apt sources. */
function listSourceMinors({ files }: HostMachine): string[] {
  const paths = [
    '/etc/apt/sources.list',
    ...(files.names(sourcesDir) ?? [])
      .filter((name) => /\.(list|sources)$/.test(name))
      .map((name) => `${sourcesDir}/${name}`),
  ];
  const lines = paths
    .flatMap((path) => (files.stat(path) ? files.read(path).split('\n') : []))
    .filter((line) => /^\s*(deb|URIs:)\s/.test(line));
  return [...new Set(lines.flatMap((line) => /\/v(\d+\.\d+)\/deb/.exec(line)?.[1] ?? []))];
}

/** The releases whose lists the last update fetched. */
const listKnownReleases = ({ host }: HostMachine): Release[] =>
  releases.filter(({ name }) => fileAt(host, kubernetesList(name)));

/** Whether a repository's signing key is missing, in which case apt ignores the repository. */
function isSigningKeyMissing({ files }: HostMachine, minor: string): boolean {
  const lines = (files.names(sourcesDir) ?? []).flatMap((name) => files.read(`${sourcesDir}/${name}`).split('\n'));
  const key = lines
    .filter((line) => line.includes(`/v${minor}/`))
    .flatMap((line) => /signed-by=([^\s\]]+)/i.exec(line)?.[1] ?? [])[0];
  return key !== undefined && !files.stat(key);
}

export interface RepositoryUpdateResult {
  address: string;
  isThere: boolean;
  isUnsigned: boolean;
}

/** Refreshes the package lists from the sources. Returns each repository's URL and status. */
export function updatePackageLists(machine: HostMachine): RepositoryUpdateResult[] {
  const { files, host } = machine;
  removeFile(host, aptListsDirectory);
  makeDirectory(host, aptListsDirectory);
  files.write(debianList, '');
  return listSourceMinors(machine).map((minor) => {
    const [exists, isUnsigned] = [findRelease(minor) !== undefined, isSigningKeyMissing(machine, minor)];
    if (exists && !isUnsigned) files.write(kubernetesList(minor), '');
    return { address: addressOf(minor), isThere: exists, isUnsigned };
  });
}

const numbers = (version: string): number[] => version.split(/\D+/).filter(Boolean).map(Number);

export function comparePackageVersions(a: string, b: string): number {
  const [left, right] = [numbers(a), numbers(b)];
  for (let i = 0; i < Math.max(left.length, right.length); i += 1)
    if (left[i] !== right[i]) return (left[i] ?? 0) - (right[i] ?? 0);
  return 0;
}

/** The versions of a package that the host knows of, newest first. */
export function listAvailableVersions(machine: HostMachine, name: string): AvailablePackageVersion[] {
  const debian = getOwn(debianPackages, name);
  if (debian && !fileAt(machine.host, debianList)) return [];
  if (debian)
    return [{ version: debian.version, minor: '', from: 'http://deb.debian.org/debian bookworm/main amd64 Packages' }];
  const offers = listKnownReleases(machine).flatMap((release): AvailablePackageVersion[] => {
    const minor = release.name;
    const versions = kubernetesPackages.includes(name)
      ? listPatches(machine, release).map((patch) => `${minor}.${patch}-1.1`)
      : [getOwn<string>(release.packages, name) ?? []].flat();
    return versions.map((version) => ({ version, minor, from: `${addressOf(minor)}  Packages` }));
  });
  return offers.sort((a, b) => comparePackageVersions(b.version, a.version));
}
