# yaml-language-server: $schema=../../lab.schema.json
id: ca-flannel-install
title: Install Flannel on a new cluster
domain: cluster-architecture
competency: Understand extension interfaces (CNI, CSI, CRI, etc.)
skills: [extension-interfaces, host-preparation]
pages: [pod-networks]
docs:
  - {title: Installing Addons, url: https://kubernetes.io/docs/concepts/cluster-administration/addons/}
  - {title: Creating a cluster with kubeadm, url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/}
difficulty: 2
minutes: 9
kubernetes: current
profile: nocni
host: controlplane
hosts: [node01]
task: |
  **Context**

  The cluster was just created with kubeadm and has no Pod network. The unmodified Flannel manifest is in
  `/opt/flannel/kube-flannel.yml` on `controlplane`. The node `node01` was prepared by hand.

  **Task**

  1. Install Flannel from this manifest, configured with the Pod CIDR that the cluster was created with.
  2. Ensure that Flannel is running on both nodes and that CoreDNS is available.
  3. Ensure that any change that you make on a node persists across reboots.

  Do not install another CNI plugin.
passages:
  1: pod-networks#install-flannel-with-a-custom-cidr
  3: prepare-machines#disable-swap-and-configure-the-kernel
hints:
  - items: [1]
    text: The Pod CIDR is `podSubnet` in the ConfigMap `kubeadm-config` in `kube-system`. Compare it with `net-conf.json` in the manifest.
  - items: [2]
    text: If a Flannel Pod crashes, its log states what is missing on the node.
  - items: [2, 3]
    text: On `node01`, run `sudo modprobe br_netfilter`, and list the module in a file in `/etc/modules-load.d`.
prepare:
  - >-
    ssh controlplane 'mkdir /opt/flannel && cd /opt/flannel && curl -sSLO https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml && chown -R candidate /opt/flannel'
  - ssh node01 'sed -i /br_netfilter/d /etc/modules-load.d/k8s.conf && modprobe -r br_netfilter'
checks:
  - id: cidr
    kind: object
    title: Flannel is configured with the cluster's Pod CIDR
    why: Flannel exits if its network does not contain the Pod CIDR that was allocated to the node.
    weight: 25
    items: [1]
    skills: [extension-interfaces]
    resource: configmaps
    namespace: kube-flannel
    name: kube-flannel-cfg
    conditions:
      - that: object.data["net-conf.json"].matches("\"Network\"\\s*:\\s*\"10\\.120\\.0\\.0/16\"")
        expect: the Pod CIDR of the cluster in net-conf.json
        found: (object.data["net-conf.json"].findAll("[0-9.]+/[0-9]+") + ["no network"])[0]
  - id: running
    kind: converge
    title: Flannel runs on both nodes, and CoreDNS is available
    why: Pods cannot get a network on a node where Flannel is not running, even if the node is Ready.
    weight: 35
    items: [2]
    after: [1]
    skills: [extension-interfaces, host-preparation]
    resource: daemonsets.apps
    namespace: kube-flannel
    name: kube-flannel-ds
    with:
      dns: {resource: deployments.apps, namespace: kube-system, name: coredns}
    within: 360
    conditions:
      - that: object.status.numberReady == 2
        expect: 2 ready Flannel Pods
        main: true
      - that: replicas(dns).available == 2
        expect: 2 available CoreDNS replicas
        main: true
  - id: persists
    kind: reboot
    title: node01 is still prepared for Flannel after a reboot
    why: Changes to the running kernel are lost when the host reboots.
    weight: 25
    items: [3]
    after: [2]
    skills: [host-preparation]
    host: node01
    within: 30
    hold: 0
    conditions:
      - that: '"net.bridge.bridge-nf-call-iptables" in host.parameters'
        expect: a kernel that meets Flannel's requirements
        found: '"a required kernel module is not loaded"'
  - id: other-plugins
    kind: object
    title: No other CNI plugin is installed
    why: The runtime uses only the first CNI configuration on a node, so two plugins conflict.
    weight: 15
    kept: true
    resource: daemonsets.apps
    conditions:
      - that: objects.all(d, d.metadata.name == "kube-flannel-ds" || !volumes(d).exists(v, v.?hostPath.?path.orValue("").startsWith("/etc/cni/net.d")))
        expect: no DaemonSet other than kube-flannel-ds that installs a CNI configuration
        found: objects.filter(d, volumes(d).exists(v, v.?hostPath.?path.orValue("").startsWith("/etc/cni/net.d"))).map(d, d.metadata.name)
exemptions:
  - proof: widening
    reason: The roles come from Flannel's manifest, and the task does not restrict their permissions.
explanation: |
  A node becomes `Ready` as soon as Flannel's init container has written the CNI configuration, even if Flannel itself
  crashes. Check the Flannel Pods rather than the nodes. If you have already applied the manifest with the wrong
  network, edit the ConfigMap and restart the Pods.
