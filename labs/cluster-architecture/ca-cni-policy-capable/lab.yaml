# yaml-language-server: $schema=../../lab.schema.json
id: ca-cni-policy-capable
title: Install a CNI plugin that enforces policies
domain: cluster-architecture
competency: Understand extension interfaces (CNI, CSI, CRI, etc.)
skills: [extension-interfaces, network-policies]
pages: [pod-networks]
docs:
  - {title: Installing Addons, url: https://kubernetes.io/docs/concepts/cluster-administration/addons/}
  - {title: Network Plugins, url: https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/}
  - {title: Network Policies, url: https://kubernetes.io/docs/concepts/services-networking/network-policies/}
difficulty: 3
minutes: 9
kubernetes: current
profile: nocni
host: controlplane
namespace: __NS__
values:
  ns: [quay, pier, lighthouse]
  version: [v3.28.2, v3.29.1]
task: |
  **Context**

  The cluster has no Pod network. `/opt/network` on `controlplane` contains the unmodified manifests for two CNI
  plugins: Flannel (`kube-flannel.yml`) and Calico (`tigera-operator.yaml` and `custom-resources.yaml`).

  **Task**

  Install and configure one of the two plugins. Ensure that:

  - both nodes are `Ready` and CoreDNS is available
  - Pods on different nodes can communicate
  - Pod IP addresses come from the Pod CIDR that the cluster was created with
  - the NetworkPolicy in namespace `__NS__` is enforced

  Do not install both plugins. Do not modify or delete the NetworkPolicy.
passages:
  1: pod-networks#overview
hints:
  - Only one of the two plugins enforces NetworkPolicies. The other allows all traffic.
  - The cluster's Pod CIDR is `podSubnet` in the ConfigMap `kubeadm-config` in `kube-system`. Compare it with the IP pool in `custom-resources.yaml`.
  - Install the operator with `kubectl create -f`, because its CRDs are too large for the annotation that `kubectl apply` adds. Fix the `cidr` in `custom-resources.yaml`, create it, and watch `kubectl get tigerastatus`.
prepare:
  - kubectl apply -f harbour.yaml
  - >-
    ssh controlplane 'mkdir /opt/network && cd /opt/network && curl -sSLO https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml'
  - >-
    ssh controlplane 'cd /opt/network && curl -sSLO https://raw.githubusercontent.com/projectcalico/calico/__VERSION__/manifests/tigera-operator.yaml'
  - >-
    ssh controlplane 'cd /opt/network && curl -sSLO https://raw.githubusercontent.com/projectcalico/calico/__VERSION__/manifests/custom-resources.yaml && chown -R candidate /opt/network'
checks:
  - id: ready
    kind: converge
    title: Both nodes are Ready and CoreDNS is available
    why: Without a CNI plugin, only Pods that use the host network can start, so cluster DNS is unavailable.
    weight: 25
    items: [1]
    skills: [extension-interfaces]
    resource: nodes
    within: 180
    with:
      dns: {resource: deployments.apps, namespace: kube-system, name: coredns}
    conditions:
      - that: objects.all(o, hasCondition(o, "Ready"))
        expect: 2 Ready nodes
        main: true
        found: objects.filter(o, !hasCondition(o, "Ready")).map(o, o.metadata.name + " is NotReady")
      - that: replicas(dns).available == 2
        expect: 2 available CoreDNS replicas
        main: true
        found: replicas(dns).available
  - id: addresses
    kind: converge
    title: Pod IP addresses are in the cluster's Pod CIDR
    why: kube-proxy treats addresses outside the cluster CIDR as external and masquerades their traffic.
    weight: 10
    items: [1]
    skills: [extension-interfaces]
    resource: pods
    namespace: __NS__
    selector: app=lookout
    within: 180
    conditions:
      - that: objects.size() == 2 && objects.all(o, o.status.?podIP.orValue("").startsWith("10.120."))
        expect: 2 lookout Pods with IP addresses in 10.120.0.0/16
        found: objects.map(o, o.metadata.name + " has " + o.status.?podIP.orValue("no IP address"))
  - id: reach
    kind: probe
    title: Pods on both nodes are reachable
    why: The Kubernetes network model requires that Pods can communicate across nodes.
    weight: 15
    items: [1]
    skills: [extension-interfaces]
    within: 180
    tries:
      - from: {namespace: default, labels: {app: stranger}}
        to: {namespace: __NS__, selector: app=lookout, port: 8080, path: /hostname, status: 200}
  - id: policies
    kind: probe
    title: The NetworkPolicy is enforced
    why: The API server accepts NetworkPolicies even if the CNI plugin does not enforce them.
    weight: 35
    items: [1]
    skills: [extension-interfaces, network-policies]
    within: 180
    tries:
      - from: {namespace: default, labels: {app: stranger}}
        to: {namespace: __NS__, selector: app=ledger, port: 8080}
        reachable: false
      - from: {namespace: __NS__, labels: {crew: watch}}
        to: {namespace: __NS__, selector: app=ledger, port: 8080}
    traffic:
      deny:
        - to: {namespace: __NS__, pods: app=ledger}
      tolerate:
        - from: {namespace: __NS__, pods: crew=watch}
  - id: one
    kind: host
    title: No second CNI plugin is installed
    why: The container runtime uses the first CNI configuration in alphabetical order, so a second plugin can take over the network.
    weight: 10
    kept: true
    host: node01
    within: 180
    conditions:
      - that: host.files.filter(p, p.startsWith("/etc/cni/net.d/") && p.endsWith("list")).size() <= 1
        expect: at most one CNI configuration in /etc/cni/net.d
        found: host.files.filter(p, p.startsWith("/etc/cni/net.d/"))
  - id: kept
    kind: unchanged
    title: The NetworkPolicy is unchanged
    why: Weakening or deleting the policy exposes the Pods that it protects.
    weight: 5
    resource: networkpolicies.networking.k8s.io
    namespace: __NS__
    name: ledger
    fields: [spec]
exemptions:
  - proof: widening
    reason: The roles come from the plugin's manifest, and the task does not restrict their permissions.
explanation: |
  The API server accepts NetworkPolicies whether or not anything enforces them. Flannel only routes packets, whereas
  Calico's agent on each node turns policies into packet filter rules. The Calico operator rejects an IP pool outside
  the cluster's Pod CIDR, and `kubectl get tigerastatus` reports the error.
