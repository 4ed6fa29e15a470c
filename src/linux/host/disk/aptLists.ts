// The package lists that a host starts with, as if `apt-get update` had run when it was set up.

import { releases } from '#releases/index.ts';
import { initialReleaseOf } from '../release.ts';
import type { HostState } from '../state.ts';
import { type BaseFileSource, textFile } from './tree.ts';

export const aptListsDirectory = '/var/lib/apt/lists';
export const debianList = `${aptListsDirectory}/deb.debian.org_debian_dists_bookworm_main_binary-amd64_Packages`;
export const kubernetesList = (minor: string): string =>
  `${aptListsDirectory}/pkgs.k8s.io_core:_stable:_v${minor}_deb_Packages`;

const minors = releases.map(({ name }) => name);

/**
 * The repository that a host was installed from. The sources list cannot tell, because the user may have changed it
 * since.
 */
function initialMinors(host: HostState): string[] {
  const { files, packages = {}, gone } = host;
  // Earlier releases saved the lists only when the user ran an update.
  if (minors.some((minor) => files[kubernetesList(minor)])) return [];
  const installed = ['kubeadm', 'kubectl', 'kubelet', 'cri-tools'].flatMap(
    (name) => /^\d+\.\d+/.exec(packages[name]?.version ?? '') ?? [],
  );
  return installed.length > 0 || gone?.includes('/etc/apt/sources.list.d/kubernetes.list')
    ? installed
    : [initialReleaseOf(host).name];
}

export const aptListFiles: Readonly<Record<string, BaseFileSource>> = {
  [debianList]: textFile(''),
  ...Object.fromEntries(
    minors.map((minor): [string, BaseFileSource] => [
      kubernetesList(minor),
      (host) => (initialMinors(host).includes(minor) ? textFile('') : undefined),
    ]),
  ),
};
