// kubeadm, etcd and Helm in v1.37.
import type { ReleaseTools } from '../tools.ts';
import { tools as previous } from '../v1.36/tools.ts';

export const tools: ReleaseTools = {
  kubeadm: {
    featureGates: { RootlessControlPlane: 'ALPHA - default=false' },
    addOnPatchTargets: ['corednsdeployment', 'kubeproxydaemonset'],
    experimentalApi: 'v1',
    removedApis: { ...previous.kubeadm.removedApis, v1beta3: 'v1.36' },
  },
  etcd: {
    version: '3.7.0',
    gitSha: '4d71f7c',
    goVersion: 'go1.26.5',
    removedFlags: ['discovery', 'experimental-initial-corrupt-check', 'experimental-watch-progress-notify-interval'],
    commandGroups: {
      'Key-value commands': 'compaction del get lease put txn watch',
      'Cluster maintenance commands': 'alarm defrag downgrade endpoint member move-leader snapshot',
      'Concurrency commands': 'elect lock',
      'Authentication commands': 'auth role user',
      'Utility commands': 'check completion help make-mirror options version',
    },
  },
  helm: {
    build: {
      Version: 'v4.3.0',
      GitCommit: 'bec5b06ed841fe5269972d864d5177944fd5970f',
      GitTreeState: 'clean',
      GoVersion: 'go1.27.1',
      KubeClientVersion: 'v1.37',
    },
    apiGroups: {
      'lifecycle.k8s.io': 'v1alpha1',
      'scheduling.k8s.io': 'v1alpha3 v1beta1 v1',
      'storagemigration.k8s.io': 'v1 v1beta1',
    },
  },
  kustomize: previous.kustomize,
};
