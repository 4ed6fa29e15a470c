// Simulated package repositories. Kubernetes has one per minor version, and a host knows only those in its apt sources.
import { getOwn, mapValues } from '#lib/json.ts';
import { debianList, fileAt, kubernetesList } from '#linux/host/index.ts';
import { baselineRelease, type Release, releases } from '#releases/index.ts';
import type { HostMachine } from '../commandEnvironment.ts';
import { debianPackages } from './debian.ts';

export interface AvailablePackageVersion {
  version: string;
  /** The repository, as shown in version listings. */
  from: string;
  minor: string;
}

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

const addressOf = (minor: string): string => `https://pkgs.k8s.io/core:/stable:/v${minor}/deb`;

/** The releases whose lists the last update fetched. */
const listKnownReleases = ({ host }: HostMachine): Release[] =>
  releases.filter(({ name }) => fileAt(host, kubernetesList(name)));

const numbers = (version: string): number[] => version.split(/\D+/).filter(Boolean).map(Number);

export function comparePackageVersions(a: string, b: string): number {
  const left = numbers(a);
  const right = numbers(b);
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
