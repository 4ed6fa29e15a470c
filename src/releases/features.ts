// Named differences in behavior. Code tests `release.features.NAME` and never compares version numbers.

export interface ReleaseFeatures {
  /** etcdutl has the global flag --timeout. */
  readonly etcdutlHasTimeout: boolean;
  /** kubeadm writes `mode: iptables` to a KubeProxyConfiguration that has no mode, and warns about `ipvs`. */
  readonly kubeadmSetsProxyMode: boolean;
}
