// The data that describes one minor release of Kubernetes.
import type { ApiChanges, FeatureGateChanges, FlagChanges } from './api.ts';
import type { ReleaseFeatures } from './features.ts';
import type { ReleaseTools } from './tools.ts';

/** The build information that a binary reports in its version.Info. */
export interface BuildInfo {
  /** Such as `v1.2.3`. */
  readonly gitVersion: string;
  readonly gitCommit: string;
  readonly buildDate: string;
  readonly goVersion: string;
}

export interface Release {
  /** The major and minor version, such as `1.2`. */
  readonly name: string;
  /** The build of the control plane, the kubelet and kubeadm in a new cluster. */
  readonly build: BuildInfo;
  /** The build of the user's own kubectl. */
  readonly kubectlBuild: BuildInfo;
  readonly tools: ReleaseTools;
  /** The patch versions in the package repository, newest first. */
  readonly patches: readonly number[];
  /** The other packages in the repository, which all patch versions share. */
  readonly packages: { readonly 'cri-tools': string; readonly 'kubernetes-cni': string };
  /** The tags of the images that kubeadm deploys. */
  readonly images: { readonly coredns: string; readonly etcd: string; readonly pause: string };
  /** The changes to the recorded API, oldest first. */
  readonly apiChanges: readonly ApiChanges[];
  readonly featureGates: FeatureGateChanges;
  readonly flags: FlagChanges;
  readonly features: ReleaseFeatures;
}
