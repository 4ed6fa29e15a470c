// What differs between releases in the tools that come with a cluster: kubeadm, etcd and Helm.

interface KubeadmRelease {
  /** The feature gates, each with its description in the help. */
  readonly featureGates: Readonly<Record<string, string>>;
  /** The targets of --patches that follow the control plane components and the kubelet. */
  readonly addOnPatchTargets: readonly string[];
  /** The version of the configuration API that is still read, with a warning. */
  readonly deprecatedApi?: string;
  /** The version of the configuration API that can only be validated and migrated. */
  readonly experimentalApi?: string;
  /** Unsupported versions of the configuration API, with the last kubeadm release that could read each. */
  readonly removedApis: Readonly<Record<string, string>>;
}

interface EtcdRelease {
  /** The version of etcdctl and etcdutl on a host. */
  readonly version: string;
  /** The build information of the server. */
  readonly gitSha: string;
  readonly goVersion: string;
  readonly removedFlags: readonly string[];
  /** The sections of `etcdctl --help`. If they are set, `etcdctl options` lists the global flags instead of the help. */
  readonly commandGroups?: Readonly<Record<string, string>>;
}

interface HelmRelease {
  /** In the order of `helm version`. */
  readonly build: Readonly<
    Record<'Version' | 'GitCommit' | 'GitTreeState' | 'GoVersion' | 'KubeClientVersion', string>
  >;
  /** The versions of the API groups in Helm's client library, where they differ from the baseline release. */
  readonly apiGroups: Readonly<Record<string, string>>;
}

export interface ReleaseTools {
  readonly kubeadm: KubeadmRelease;
  readonly etcd: EtcdRelease;
  readonly helm: HelmRelease;
  /** The version of the Kustomize in kubectl. */
  readonly kustomize: string;
}
