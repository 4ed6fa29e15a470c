// Named differences in behavior. Code tests `release.features.NAME` and never compares version numbers.
import type { ApiServerFeatures, ComponentFeatures, KubectlFeatures } from './behavior.ts';

export interface ReleaseFeatures extends KubectlFeatures, ApiServerFeatures, ComponentFeatures {
  /** etcdctl and etcdutl draw tables with box-drawing characters. */
  readonly etcdDrawsBoxTables: boolean;
  /** etcdutl has the global flag --timeout. */
  readonly etcdutlHasTimeout: boolean;
  /** kubeadm accepts both `0.0.0.0` and `::` as the `bindAddress` of kube-proxy without a warning. */
  readonly kubeadmAcceptsAnyWildcardAddress: boolean;
  /** kubeadm writes `mode: iptables` to a KubeProxyConfiguration that has no mode, and warns about `ipvs`. */
  readonly kubeadmSetsProxyMode: boolean;
  /** `kubeadm upgrade diff` includes the manifest of a local etcd. */
  readonly kubeadmDiffsEtcd: boolean;
}
