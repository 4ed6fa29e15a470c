# yaml-language-server: $schema=../../lab.schema.json
id: ts-kube-proxy-config
title: New Services are unreachable
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [node-networking, service-failures]
pages: [service-faults]
docs:
  - {title: Debug Services, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/}
  - {title: Kubernetes Components, url: https://kubernetes.io/docs/concepts/overview/components/}
difficulty: 2
minutes: 8
kubernetes: current
namespace: ferry
values:
  mode: [iptable, nftable, ip-vs]
  app: [tickets, timetable, cabins]
task: |
  **Context**

  The cluster's networking configuration was changed recently. Existing Services still work, but the new Service
  `__APP__` in namespace `ferry` is unreachable. Its Pods are ready and respond at their own IP addresses.

  **Task**

  1. Identify the cluster component that is failing, and fix it on all nodes.
  2. Ensure that `__APP__` responds at its cluster IP and at node port `30095` on every node.

  Do not modify or recreate the Service.
passages:
  1: service-faults#check-kube-proxy
symptoms:
  - {passage: service-faults#overview, tutorial: repair-network}
hints:
  - items: [1]
    text: Which component programs the rules on each node that forward Service traffic to Pods?
  - items: [1]
    text: Run `kubectl get pods -n kube-system -l k8s-app=kube-proxy`, then read the logs of one Pod. The error names the invalid setting and the valid values.
  - items: [1]
    text: 'In the ConfigMap `kube-proxy`, set `mode: ""` in `config.conf`. Then run `kubectl rollout restart daemonset kube-proxy -n kube-system`.'
prepare:
  - >-
    ssh controlplane 'export KUBECONFIG=/etc/kubernetes/admin.conf; kubectl get configmap kube-proxy -n kube-system -o yaml | sed "s/mode: .*/mode: __MODE__/" | kubectl replace -f -'
  - kubectl delete pod -n kube-system -l k8s-app=kube-proxy
  - sleep 120
  - kubectl create -f ferry.yaml
  - sleep 1200
checks:
  - id: proxies
    kind: converge
    title: The failed component stays running on all nodes
    why: A node without kube-proxy keeps stale rules, so it ignores new Services and forwards traffic to deleted Pods.
    weight: 40
    items: [1]
    skills: [node-networking]
    resource: daemonsets.apps
    namespace: kube-system
    name: kube-proxy
    within: 120
    hold: 120
    conditions:
      - that: rolloutComplete(object, 3)
        expect: 3 ready, up-to-date kube-proxy Pods
        found: describeRollout(object)
  - id: answers
    kind: probe
    title: The Service responds at its cluster IP and node port
    why: Pod IP addresses change, so clients depend on the Service's stable address.
    weight: 50
    items: [2]
    after: [1]
    skills: [service-failures]
    within: 120
    tries:
      - {from: {namespace: default, labels: {role: client}}, to: {host: __APP__.ferry, port: 80, path: /, status: 200}}
      - {from: {namespace: default, labels: {role: client}}, to: {nodes: true, port: 30095, path: /, status: 200}}
  - id: service
    kind: unchanged
    title: The Service is unchanged
    why: Clients are already configured with its cluster IP and node port.
    weight: 10
    resource: services
    namespace: ferry
    name: __APP__
explanation: |
  When kube-proxy exits, its rules stay in place. Existing Services therefore keep working until their endpoints
  change, while new Services are unreachable. Traffic to Pod IP addresses is handled by the CNI plugin and is not
  affected.
