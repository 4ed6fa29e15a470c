// The Kubernetes release of a host and of the programs installed on it.
import { type Release, releaseOf } from '#releases/index.ts';
import type { HostState } from './state.ts';

export type KubernetesProgram = 'kubeadm' | 'kubectl' | 'kubelet';

/** Returns the release that the host was set up for. An upgrade does not change it. */
export const initialReleaseOf = (host: HostState | undefined): Release => releaseOf(host?.release);

/** Returns the version of an installed program, such as `v1.2.3`. Without a package, it is that of a new cluster. */
export function installedVersionOf(host: HostState, program: KubernetesProgram): string {
  const version = host.packages?.[program]?.version;
  return version === undefined ? initialReleaseOf(host).build.gitVersion : `v${version.replace(/-.*$/, '')}`;
}

export const installedReleaseOf = (host: HostState, program: KubernetesProgram): Release =>
  releaseOf(installedVersionOf(host, program));

/** Returns the version of the kubelet process, which changes only when the kubelet restarts. */
export const kubeletVersionOf = (host: HostState): string =>
  host.kubeletVersion ?? initialReleaseOf(host).build.gitVersion;

export const kubeletReleaseOf = (host: HostState): Release => releaseOf(kubeletVersionOf(host));

/** Returns the version of a host's kubectl. The one that a host starts with is the same build as the user's own. */
export function kubectlVersionOf(host: HostState): string {
  const version = installedVersionOf(host, 'kubectl');
  const { build, kubectlBuild } = releaseOf(version);
  return version === build.gitVersion ? kubectlBuild.gitVersion : version;
}
