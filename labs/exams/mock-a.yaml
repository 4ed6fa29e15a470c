id: mock-a
title: 'Mock exam A: migration, packaging, networking'
minutes: 120
kubernetes: current
pass: 66
tasks:
  - {n: 1, lab: wl-hpa-behavior, weight: 5, minutes: 6, domain: workloads-scheduling}
  - {n: 2, lab: ts-apiserver-etcd-endpoint, weight: 9, minutes: 10, domain: troubleshooting}
  - {n: 3, lab: sn-ingress-to-gateway, weight: 8, minutes: 10, domain: services-networking}
  - {n: 4, lab: ca-helm-template-no-crds, weight: 6, minutes: 7, domain: cluster-architecture}
  - {n: 5, lab: st-default-class, weight: 4, minutes: 4, domain: storage}
  - {n: 6, lab: ts-service-named-port, weight: 5, minutes: 5, domain: troubleshooting}
  - {n: 7, lab: ca-cni-policy-capable, weight: 8, minutes: 9, domain: cluster-architecture}
  - {n: 8, lab: wl-native-sidecar, weight: 5, minutes: 7, domain: workloads-scheduling}
  - {n: 9, lab: ts-kubelet-client-ca, weight: 7, minutes: 6, domain: troubleshooting}
  - {n: 10, lab: sn-netpol-choose-file, weight: 6, minutes: 6, domain: services-networking}
  - {n: 11, lab: ca-crd-list-explain, weight: 4, minutes: 4, domain: cluster-architecture}
  - {n: 12, lab: st-rebind-released, weight: 6, minutes: 9, domain: storage}
  - {n: 13, lab: ts-crashloop-previous-logs, weight: 6, minutes: 6, domain: troubleshooting}
  - {n: 14, lab: ca-cri-shim-package, weight: 7, minutes: 7, domain: cluster-architecture}
  - {n: 15, lab: sn-nodeport-named-port, weight: 6, minutes: 5, domain: services-networking}
  - {n: 16, lab: wl-priority-preempt, weight: 5, minutes: 6, domain: workloads-scheduling}
  - {n: 17, lab: ts-top-pod-to-file, weight: 3, minutes: 3, domain: troubleshooting}
