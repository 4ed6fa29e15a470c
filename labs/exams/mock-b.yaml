id: mock-b
title: 'Mock exam B: cluster lifecycle and platform'
minutes: 120
kubernetes: current
pass: 66
tasks:
  - {n: 1, lab: wl-rollout-undo-revision, weight: 4, minutes: 4, domain: workloads-scheduling}
  - {n: 2, lab: ts-coredns-corefile, weight: 6, minutes: 7, domain: troubleshooting}
  - {n: 3, lab: ca-rbac-subresources, weight: 5, minutes: 6, domain: cluster-architecture}
  - {n: 4, lab: sn-gateway-basic, weight: 7, minutes: 7, domain: services-networking}
  - {n: 5, lab: ts-kubelet-removed-flag, weight: 7, minutes: 7, domain: troubleshooting}
  - {n: 6, lab: st-claim-pending-mismatch, weight: 5, minutes: 6, domain: storage}
  - {n: 7, lab: ca-upgrade-control-plane, weight: 10, minutes: 12, domain: cluster-architecture}
  - {n: 8, lab: wl-requests-share-node, weight: 6, minutes: 8, domain: workloads-scheduling}
  - {n: 9, lab: ts-error-lines-to-file, weight: 4, minutes: 4, domain: troubleshooting}
  - {n: 10, lab: sn-netpol-default-deny, weight: 7, minutes: 6, domain: services-networking}
  - {n: 11, lab: ca-kustomize-overlay, weight: 6, minutes: 7, domain: cluster-architecture}
  - {n: 12, lab: ts-apiserver-manifest-yaml, weight: 8, minutes: 8, domain: troubleshooting}
  - {n: 13, lab: st-dynamic-retain, weight: 5, minutes: 6, domain: storage}
  - {n: 14, lab: sn-coredns-forward-zone, weight: 6, minutes: 6, domain: services-networking}
  - {n: 15, lab: ca-extension-inventory, weight: 4, minutes: 5, domain: cluster-architecture}
  - {n: 16, lab: ts-metrics-server-repair, weight: 5, minutes: 8, domain: troubleshooting}
  - {n: 17, lab: wl-dedicated-node, weight: 5, minutes: 6, domain: workloads-scheduling}
