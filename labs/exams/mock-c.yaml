id: mock-c
title: 'Mock exam C: in-depth troubleshooting'
minutes: 120
kubernetes: current
pass: 66
tasks:
  - {n: 1, lab: ca-rbac-node-viewers, weight: 5, minutes: 4, domain: cluster-architecture}
  - {n: 2, lab: sn-ingress-tls, weight: 7, minutes: 7, domain: services-networking}
  - {n: 3, lab: ts-containerd-masked, weight: 6, minutes: 7, domain: troubleshooting}
  - {n: 4, lab: st-wffc-local-volume, weight: 6, minutes: 7, domain: storage}
  - {n: 5, lab: wl-tls-config-immutable, weight: 6, minutes: 9, domain: workloads-scheduling}
  - {n: 6, lab: ca-operator-install, weight: 8, minutes: 10, domain: cluster-architecture}
  - {n: 7, lab: ts-etcd-cert-path, weight: 9, minutes: 9, domain: troubleshooting}
  - {n: 8, lab: sn-httproute-canary, weight: 6, minutes: 7, domain: services-networking}
  - {n: 9, lab: wl-daemonset-everywhere, weight: 4, minutes: 5, domain: workloads-scheduling}
  - {n: 10, lab: ca-kubeadm-join-token, weight: 6, minutes: 6, domain: cluster-architecture}
  - {n: 11, lab: ts-oomkilled-limit, weight: 6, minutes: 6, domain: troubleshooting}
  - {n: 12, lab: st-expand-claim, weight: 4, minutes: 5, domain: storage}
  - {n: 13, lab: sn-netpol-cross-namespace, weight: 7, minutes: 7, domain: services-networking}
  - {n: 14, lab: ts-three-tier-chain, weight: 9, minutes: 12, domain: troubleshooting}
  - {n: 15, lab: ca-helm-upgrade-rollback, weight: 6, minutes: 7, domain: cluster-architecture}
  - {n: 16, lab: wl-quota-and-defaults, weight: 5, minutes: 7, domain: workloads-scheduling}
