# yaml-language-server: $schema=../../lab.schema.json
id: ts-coredns-corefile
title: DNS fails after a record was added
domain: troubleshooting
competency: Troubleshoot services and networking
skills: [dns-failures, coredns]
pages: [coredns]
docs:
  - {title: Debugging DNS Resolution, url: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/}
  - {title: Customizing DNS Service, url: https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: kube-system
values:
  word: [host, hosts-file, static]
  host: [scales.works.lab, loom.works.lab, crane.works.lab]
task: |
  **Context**

  An hour ago, an administrator added a record to the cluster DNS for the external host `__HOST__` (`172.30.8.20`).
  Since then, Pods cannot resolve any name. Connections to IP addresses still work.

  **Task**

  1. Investigate and fix the cluster DNS. Ensure that both of its replicas are available.
  2. Ensure that Pods can resolve Service names and internet names.
  3. Ensure that Pods resolve `__HOST__` to `172.30.8.20`.
passages:
  1: coredns#edit-the-corefile
  3: coredns#overview
symptoms:
  - {passage: coredns#overview, tutorial: repair-network}
hints:
  - items: [1]
    text: Run `kubectl get pods -n kube-system -l k8s-app=kube-dns`, then read the logs of one Pod. The error names a line of the configuration.
  - items: [1]
    text: The configuration is in the ConfigMap `coredns`. The plugin that serves records in `/etc/hosts` format is named `hosts`.
  - items: [1]
    text: Fix the plugin name with `kubectl edit configmap coredns -n kube-system`. To skip the restart delay, run `kubectl rollout restart deployment coredns -n kube-system`.
prepare:
  - kubectl replace -f coredns.yaml
  - kubectl delete pod -n kube-system -l k8s-app=kube-dns
  - sleep 3600
checks:
  - id: available
    kind: converge
    title: Both DNS replicas are available
    why: With a single CoreDNS replica, every restart interrupts name resolution for the whole cluster.
    weight: 30
    items: [1]
    skills: [dns-failures, coredns]
    resource: deployments.apps
    namespace: kube-system
    name: coredns
    within: 60
    conditions:
      - that: rolloutComplete(object, 2)
        expect: 2 available, up-to-date replicas
        found: describeRollout(object)
  - id: names
    kind: dns
    title: Pods resolve Service names and internet names
    why: Applications find each other by name, so a DNS outage affects nearly every workload.
    weight: 40
    items: [2]
    after: [1]
    skills: [dns-failures]
    with:
      kubernetes: {resource: services, namespace: default, name: kubernetes}
    lookups:
      - {from: {namespace: default, labels: {role: client}}, name: kubernetes.default, addresses: '[kubernetes.spec.clusterIP]'}
      - {from: {namespace: default, labels: {role: client}}, name: example.com}
  - id: added
    kind: dns
    title: Pods resolve the external host
    why: Restoring the default Corefile silently drops custom records that applications depend on.
    weight: 30
    items: [3]
    after: [1]
    skills: [coredns]
    lookups:
      - {from: {namespace: default, labels: {role: client}}, name: __HOST__, addresses: '["172.30.8.20"]'}
explanation: |
  CoreDNS exits at startup if its Corefile is invalid. A running Pod keeps its previous configuration when a reload
  fails, so such an error can go unnoticed until the Pods are recreated. Read the log after every change to the
  Corefile.
