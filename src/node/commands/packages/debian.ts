// The packages from Debian and the container runtime vendors that are available for preparing a node.
import { getOwn } from '#lib/json.ts';
import type { HostState } from '#linux/host/index.ts';
import { type CatalogEntry, installable, preinstalled } from './catalog.ts';

interface DebianPackage {
  version: string;
  description: string;
  /** Preinstalled on every host. */
  isPreinstalled?: true;
  programs?: readonly string[];
}

const containerd = '2.2.0-1~debian.12~bookworm';
const docker = '5:29.1.3-1~debian.12~bookworm';

const fromCatalog = (
  entries: readonly CatalogEntry[],
  more: Partial<DebianPackage> = {},
): Record<string, DebianPackage> =>
  Object.fromEntries(
    entries.map(([name, version, description, programs]) => [
      name,
      { version, description, programs: programs.split(' ').filter(Boolean), ...more },
    ]),
  );

export const debianPackages: Readonly<Record<string, DebianPackage>> = {
  ...fromCatalog(preinstalled, { isPreinstalled: true }),
  ...fromCatalog(installable),
  'apt-transport-https': { version: '2.6.1', description: 'transitional package for https support' },
  'ca-certificates': {
    version: '20230311+deb12u1',
    description: 'Common CA certificates',
    isPreinstalled: true,
    programs: ['update-ca-certificates'],
  },
  containerd: { version: containerd, description: 'An open and reliable container runtime' },
  'containerd.io': { version: containerd, description: 'An open and reliable container runtime' },
  curl: {
    version: '7.88.1-10+deb12u14',
    description: 'command line tool for transferring data with URL syntax',
    isPreinstalled: true,
    programs: ['curl'],
  },
  'docker-ce': { version: docker, description: 'Docker: the open-source application container engine' },
  'docker-ce-cli': {
    version: docker,
    description: 'Docker CLI: the open-source application container engine',
    programs: ['docker'],
  },
  gnupg: {
    version: '2.2.40-1.1+deb12u1',
    description: 'GNU privacy guard - a free PGP replacement',
    isPreinstalled: true,
  },
  gpg: {
    version: '2.2.40-1.1+deb12u1',
    description: 'GNU Privacy Guard -- minimalist public key operations',
    isPreinstalled: true,
    programs: ['gpg'],
  },
  haproxy: { version: '2.6.12-1+deb12u2', description: 'fast and reliable load balancing reverse proxy' },
  'software-properties-common': {
    version: '0.99.30-4.1~deb12u1',
    description: 'manage the repositories that you install software from (common)',
  },
};

/** The dependencies of each package. */
const dependencies: Readonly<Record<string, readonly string[]>> = {
  kubeadm: ['cri-tools'],
  kubelet: ['kubernetes-cni'],
  'docker-ce': ['containerd.io', 'docker-ce-cli'],
  'docker.io': ['containerd'],
};

export const dependenciesOf = (name: string): readonly string[] => getOwn(dependencies, name) ?? [];

let providers: Map<string, string[]> | undefined;

/** The Debian packages that contain a program. */
export function packagesProviding(program: string): readonly string[] {
  if (!providers) {
    providers = new Map();
    for (const [name, { programs = [] }] of Object.entries(debianPackages))
      for (const each of programs) providers.getOrInsert(each, []).push(name);
  }
  return providers.get(program) ?? [];
}

export const isPreinstalled = ({ removedPackages }: HostState, name: string): boolean =>
  getOwn(debianPackages, name)?.isPreinstalled === true && !removedPackages?.includes(name);

/** Packages that apt refuses to remove. */
export const essential =
  'apt bash coreutils dash debianutils diffutils dpkg findutils grep gzip hostname init-system-helpers libc-bin ncurses-bin sed systemd systemd-sysv sysvinit-utils tar util-linux'.split(
    ' ',
  );
