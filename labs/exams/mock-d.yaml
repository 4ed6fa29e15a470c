id: mock-d
title: 'Mock exam D: the hardest tasks'
minutes: 120
kubernetes: current
pass: 66
tasks:
  - {n: 1, lab: wl-pod-security-namespace, weight: 5, minutes: 7, domain: workloads-scheduling}
  - {n: 2, lab: ts-cni-config-missing, weight: 5, minutes: 9, domain: troubleshooting}
  - {n: 3, lab: ca-crd-author, weight: 6, minutes: 9, domain: cluster-architecture}
  - {n: 4, lab: sn-netpol-egress-cidr, weight: 7, minutes: 7, domain: services-networking}
  - {n: 5, lab: ts-etcd-wrong-datadir, weight: 7, minutes: 10, domain: troubleshooting}
  - {n: 6, lab: st-statefulset-claims, weight: 5, minutes: 7, domain: storage}
  - {n: 7, lab: ca-etcd-snapshot-restore, weight: 6, minutes: 10, domain: cluster-architecture}
  - {n: 8, lab: wl-spread-and-separate, weight: 5, minutes: 7, domain: workloads-scheduling}
  - {n: 9, lab: ts-cross-node-traffic, weight: 6, minutes: 10, domain: troubleshooting}
  - {n: 10, lab: sn-gateway-cross-namespace, weight: 7, minutes: 8, domain: services-networking}
  - {n: 11, lab: ca-ha-join-control-plane, weight: 7, minutes: 10, domain: cluster-architecture}
  - {n: 12, lab: ts-apiserver-probe-loop, weight: 6, minutes: 9, domain: troubleshooting}
  - {n: 13, lab: st-access-mode-multi-node, weight: 5, minutes: 7, domain: storage}
  - {n: 14, lab: ca-csr-new-admin, weight: 6, minutes: 10, domain: cluster-architecture}
  - {n: 15, lab: sn-selectorless-endpointslice, weight: 6, minutes: 7, domain: services-networking}
  - {n: 16, lab: ts-control-plane-certs-expired, weight: 6, minutes: 10, domain: troubleshooting}
  - {n: 17, lab: wl-probes-three-kinds, weight: 5, minutes: 7, domain: workloads-scheduling}
