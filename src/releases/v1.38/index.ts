// Kubernetes v1.38, which is derived from generated references, source code and release notes. See docs/kubernetes-versions.md.
import type { BuildInfo, Release } from '../release.ts';
import { v1_37 } from '../v1.37/index.ts';
import { apiChanges, featureGates, flags } from './changes.ts';

const build: BuildInfo = {
  gitVersion: 'v1.38.0',
  gitCommit: 'aeed5f2cbf2f9b8e0a50c1cecbcc68634bc1c530',
  buildDate: '2026-12-16T20:01:48Z',
  goVersion: 'go1.27.5',
};

export const v1_38: Release = {
  name: '1.38',
  tools: {
    ...v1_37.tools,
    etcd: { ...v1_37.tools.etcd, version: '3.7.3', gitSha: '0a173d0', goVersion: 'go1.26.10' },
    kustomize: 'v5.8.3',
  },
  build,
  kubectlBuild: build,
  // An upgrade within the release needs a later patch. This one is scheduled, and is assumed to change nothing.
  patches: [1, 0],
  packages: { ...v1_37.packages, 'cri-tools': '1.38.0-1.1' },
  images: { ...v1_37.images, coredns: 'v1.15.0', etcd: '3.7.3-0' },
  apiChanges: [...v1_37.apiChanges, apiChanges],
  featureGates,
  flags,
  features: {
    ...v1_37.features,
    labelListRejectsChanges: true,
    createValidatesWholeValues: true,
    convertsNotEqualsSelectors: true,
    explainOmitsHeaderOnError: true,
    kubercHasV1: true,
    crdReportsTooFew: true,
    kubeadmDiffsEtcd: true,
  },
};
