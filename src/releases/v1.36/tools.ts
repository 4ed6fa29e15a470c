// kubeadm, etcd and Helm in v1.36.
import type { ReleaseTools } from '../tools.ts';

export const tools: ReleaseTools = {
  kubeadm: {
    featureGates: {
      NodeLocalCRISocket: 'default=true',
      PublicKeysECDSA: 'DEPRECATED - default=false',
      RootlessControlPlane: 'ALPHA - default=false',
    },
    addOnPatchTargets: ['corednsdeployment'],
    deprecatedApi: 'v1beta3',
    removedApis: { v1alpha1: 'v1.11', v1alpha2: 'v1.12', v1alpha3: 'v1.14', v1beta1: 'v1.15', v1beta2: 'v1.22' },
  },
  etcd: { version: '3.6.8', gitSha: '8d4f3c5', goVersion: 'go1.24.11', removedFlags: [] },
  helm: {
    build: {
      Version: 'v4.2.3',
      GitCommit: '43e8b7feece8beb0fcba47059ec9b522fd929a64',
      GitTreeState: 'clean',
      GoVersion: 'go1.26.5',
      KubeClientVersion: 'v1.36',
    },
    apiGroups: {},
  },
  kustomize: 'v5.8.1',
};
