id: mock-e
title: 'Mock exam E: final rehearsal'
minutes: 120
kubernetes: current
pass: 66
reserved: true
tasks:
  - {n: 1, lab: sn-nodeport-handover, weight: 6, minutes: 6, domain: services-networking}
  - {n: 2, lab: ca-helm-render-copy, weight: 6, minutes: 7, domain: cluster-architecture}
  - {n: 3, lab: ts-kubelet-logs-refused, weight: 6, minutes: 7, domain: troubleshooting}
  - {n: 4, lab: wl-hpa-one-container, weight: 7, minutes: 6, domain: workloads-scheduling}
  - {n: 5, lab: st-class-retain-existing, weight: 5, minutes: 6, domain: storage}
  - {n: 6, lab: ts-namespace-triage, weight: 5, minutes: 7, domain: troubleshooting}
  - {n: 7, lab: ca-flannel-install, weight: 7, minutes: 9, domain: cluster-architecture}
  - {n: 8, lab: sn-netpol-replace-open, weight: 6, minutes: 7, domain: services-networking}
  - {n: 9, lab: ts-apiserver-audit-policy, weight: 7, minutes: 8, domain: troubleshooting}
  - {n: 10, lab: ca-crd-removed-version, weight: 6, minutes: 7, domain: cluster-architecture}
  - {n: 11, lab: wl-cronjob-sidecar-priority, weight: 8, minutes: 8, domain: workloads-scheduling}
  - {n: 12, lab: ts-tls-older-clients, weight: 6, minutes: 6, domain: troubleshooting}
  - {n: 13, lab: sn-ingress-hosts-to-routes, weight: 8, minutes: 9, domain: services-networking}
  - {n: 14, lab: st-statefulset-rebind, weight: 5, minutes: 7, domain: storage}
  - {n: 15, lab: ca-rbac-revoke-secrets, weight: 6, minutes: 8, domain: cluster-architecture}
  - {n: 16, lab: ts-rollout-no-room, weight: 6, minutes: 8, domain: troubleshooting}
