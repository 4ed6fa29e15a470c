// Kubernetes v1.37, which is derived from its generated references and its source code. See docs/kubernetes-versions.md.
import type { BuildInfo, Release } from '../release.ts';
import { v1_36 } from '../v1.36/index.ts';
import { apiChanges, featureGates, flags } from './changes.ts';
import { tools } from './tools.ts';

const build: BuildInfo = {
  gitVersion: 'v1.37.2',
  gitCommit: 'c50e5395f1ae2d4a2c05f28fdcc38c0916cc1a32',
  buildDate: '2026-10-27T12:01:04Z',
  goVersion: 'go1.26.10',
};

export const v1_37: Release = {
  name: '1.37',
  tools,
  build,
  kubectlBuild: build,
  patches: [3, 2, 1, 0],
  packages: { 'cri-tools': '1.37.0-1.1', 'kubernetes-cni': '1.9.1-1.1' },
  images: { coredns: 'v1.14.6', etcd: '3.7.0-0', pause: '3.10.2' },
  apiChanges: [apiChanges],
  featureGates,
  flags,
  features: {
    ...v1_36.features,
    describesProbeThresholdsByName: true,
    describesStatefulSetPolicies: true,
    runWithoutGenerators: true,
    execRejectsExtraArguments: true,
    rejectsLabelColumnsWithCustomColumns: true,
    namesGroupOfUnknownResource: true,
    topSelectsPodsByField: true,
    dumpsPrivateFiles: true,
    hpaGeneration: true,
    hpaSyncsChangesAtOnce: true,
    hpaNamesTwoRivals: true,
    hpaScaleToZero: true,
    nodeTableHasArchitecture: true,
    namesImmutableStatefulSetFields: true,
    detailedCrdTable: true,
    marksEffectiveDefaultStorageClass: true,
    safeTcpTuningSysctls: true,
    pvcUnusedCondition: true,
    clusterTrustBundlePublisher: true,
    storageVersionMigrator: true,
    onDeleteCompletesUpdate: true,
    reportsPreemptionPlacement: true,
    omitsDeallocationNote: true,
    warnsAboutProxyMode: true,
    explainsSandboxCondition: true,
    reportsPullSecretsOnFailure: true,
    decimalStorageCapacity: true,

    etcdDrawsBoxTables: true,
    etcdutlHasTimeout: true,
    kubeadmAcceptsAnyWildcardAddress: true,
    kubeadmSetsProxyMode: true,
  },
};
