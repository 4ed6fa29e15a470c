// Kubernetes v1.36, which is checked against recordings of a real cluster.
import type { Release } from '../release.ts';
import { tools } from './tools.ts';

export const v1_36: Release = {
  name: '1.36',
  tools,
  build: {
    gitVersion: 'v1.36.2',
    gitCommit: '9e6f5d4cc49f7d5d2b3a1c5d1e7f7f2c0a8b6e43',
    buildDate: '2026-06-10T10:00:00Z',
    goVersion: 'go1.26.3',
  },
  kubectlBuild: {
    gitVersion: 'v1.36.4',
    gitCommit: 'bb826b1d48562f110659e64e8ec444327433db95',
    buildDate: '2026-08-20T03:08:41Z',
    goVersion: 'go1.26.5',
  },
  patches: [3, 2, 1, 0],
  packages: { 'cri-tools': '1.36.0-1.1', 'kubernetes-cni': '1.9.0-1.1' },
  images: { coredns: 'v1.14.2', etcd: '3.6.8-0', pause: '3.10.2' },
  apiChanges: [],
  featureGates: { enabled: [], locked: {}, removed: [] },
  flags: { kubectl: {}, added: {}, removed: {} },
  features: {
    describesProbeThresholdsByName: false,
    describesStatefulSetPolicies: false,
    runWithoutGenerators: false,
    execRejectsExtraArguments: false,
    rejectsLabelColumnsWithCustomColumns: false,
    namesGroupOfUnknownResource: false,
    topSelectsPodsByField: false,
    dumpsPrivateFiles: false,
    hpaGeneration: false,
    hpaScaleToZero: false,
    detailedCrdTable: false,
    marksEffectiveDefaultStorageClass: false,
    safeTcpTuningSysctls: false,
    pvcUnusedCondition: false,
    clusterTrustBundlePublisher: false,
    storageVersionMigrator: false,
    onDeleteCompletesUpdate: false,
    reportsPreemptionPlacement: false,
    omitsDeallocationNote: false,
    warnsAboutProxyMode: false,
    explainsSandboxCondition: false,
    reportsPullSecretsOnFailure: false,
    decimalStorageCapacity: false,

    etcdutlHasTimeout: false,
    kubeadmSetsProxyMode: false,
  },
};
