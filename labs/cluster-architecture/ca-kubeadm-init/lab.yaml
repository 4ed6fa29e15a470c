# yaml-language-server: $schema=../../lab.schema.json
id: ca-kubeadm-init
title: Create a cluster with kubeadm
domain: cluster-architecture
competency: Create and manage Kubernetes clusters using kubeadm
skills: [kubeadm]
pages: [kubeadm-init]
docs:
  - {title: Creating a cluster with kubeadm, url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/}
  - {title: kubeadm init, url: https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init/}
difficulty: 3
minutes: 10
kubernetes: current
profile: bare
host: n1
values:
  pods: [10.80.0.0/16, 10.90.0.0/16]
  services: [10.112.0.0/16, 10.104.0.0/16]
  name: [forge.lab, anvil.lab]
task: |
  **Context**

  The host `n1` has a container runtime and the Kubernetes packages installed. On all hosts, the name `__NAME__`
  resolves to `n1`.

  **Task**

  1. Initialize a cluster on `n1` with these settings:
     - Pod CIDR `__PODS__`
     - Service CIDR `__SERVICES__`
     - control plane endpoint `__NAME__:6443`
  2. Ensure that the user `candidate` can run `kubectl` on `n1` without `sudo` or extra flags, including in new shells.
  3. Install the Pod network add-on from `/opt/network/kube-flannel.yml`. Ensure that the node is `Ready` and that
     CoreDNS is available.
passages:
  1: kubeadm-init#overview
  2: kubeadm-init#configure-kubectl
  3: kubeadm-init#install-a-pod-network-add-on
hints:
  - items: [1]
    text: '`kubeadm init --help` lists a flag for each of the three settings.'
  - items: [2]
    text: When it finishes, `kubeadm init` prints the three commands that set up a kubeconfig for a regular user.
  - items: [1]
    text: Use `--pod-network-cidr`, `--service-cidr` and `--control-plane-endpoint`. If an attempt fails or uses the wrong settings, run `sudo kubeadm reset` before you try again.
prepare:
  - ssh n1 'swapoff -a && sed -i /swap/d /etc/fstab && printf "overlay\nbr_netfilter\n" > /etc/modules-load.d/k8s.conf && modprobe -a overlay br_netfilter'
  - ssh n1 'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf && sysctl --system && apt-get install -y containerd'
  - ssh n1 'curl -fsSL https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/Release.key | gpg --dearmor -o /etc/apt/keyrings/kubernetes-apt-keyring.gpg'
  - >-
    ssh n1 'echo "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/ /" > /etc/apt/sources.list.d/kubernetes.list'
  - ssh n1 'apt-get update && apt-get install -y kubelet kubeadm kubectl && apt-mark hold kubelet kubeadm kubectl'
  - ssh n1 'mkdir -p /opt/network && curl -sSL https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml | sed s,10.244.0.0/16,__PODS__, > /opt/network/kube-flannel.yml'
  - ssh n1 'echo "172.30.3.11 __NAME__" >> /etc/hosts'
  - ssh n2 'echo "172.30.3.11 __NAME__" >> /etc/hosts'
  - ssh n3 'echo "172.30.3.11 __NAME__" >> /etc/hosts'
checks:
  - id: ready
    kind: converge
    title: The node is Ready and CoreDNS is available
    why: Without a Pod network add-on, only Pods that use the host network can start.
    weight: 30
    items: [3]
    after: [1]
    resource: nodes
    name: n1
    within: 120
    with:
      dns: {resource: deployments.apps, namespace: kube-system, name: coredns}
      flannel: {resource: daemonsets.apps, namespace: kube-flannel, name: kube-flannel-ds}
    conditions:
      - that: hasCondition(object, "Ready")
        expect: Ready=True
        main: true
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "Ready=" + c.status)
      - that: dns != null && replicas(dns).available == 2
        expect: 2 available CoreDNS replicas
        main: true
        found: 'dns == null ? "CoreDNS is not installed" : string(replicas(dns).available)'
      - that: flannel != null && replicas(flannel).ready > 0
        expect: a ready Flannel Pod
        main: true
        found: 'flannel == null ? "Flannel is not installed" : "no Flannel Pod is ready"'
  - id: networks
    kind: object
    title: The cluster has the required Pod CIDR
    why: These settings end up in certificates, component flags and allocated addresses, so they are hard to change later.
    weight: 14
    items: [1]
    resource: configmaps
    namespace: kube-system
    name: kubeadm-config
    with:
      api: {resource: services, namespace: default, name: kubernetes}
    conditions:
      - that: 'object.data.ClusterConfiguration.contains("podSubnet: __PODS__")'
        expect: 'podSubnet: __PODS__'
        found: (object.data.ClusterConfiguration.split("\n").filter(l, l.contains("podSubnet")) + ["podSubnet is not set"])[0].trim()
  - id: service-cidr
    kind: object
    title: The cluster has the required Service CIDR
    why: These settings end up in certificates, component flags and allocated addresses, so they are hard to change later.
    weight: 13
    items: [1]
    resource: configmaps
    namespace: kube-system
    name: kubeadm-config
    with:
      api: {resource: services, namespace: default, name: kubernetes}
    conditions:
      - that: 'object.data.ClusterConfiguration.contains("serviceSubnet: __SERVICES__")'
        expect: 'serviceSubnet: __SERVICES__'
        main: true
        found: (object.data.ClusterConfiguration.split("\n").filter(l, l.contains("serviceSubnet")) + ["serviceSubnet is not set"])[0].trim()
      - that: api.spec.clusterIP == "__SERVICES__".replace(".0/16", ".1")
        expect: the Service kubernetes at the first address of __SERVICES__
        main: true
        found: api.spec.clusterIP
  - id: endpoint
    kind: object
    title: The cluster has the control plane endpoint
    why: Without a control plane endpoint, kubeadm cannot add control plane nodes later.
    weight: 13
    items: [1]
    resource: configmaps
    namespace: kube-system
    name: kubeadm-config
    with:
      api: {resource: services, namespace: default, name: kubernetes}
    conditions:
      - that: 'object.data.ClusterConfiguration.contains("controlPlaneEndpoint: __NAME__")'
        expect: 'controlPlaneEndpoint: __NAME__:6443'
        found: (object.data.ClusterConfiguration.split("\n").filter(l, l.contains("controlPlaneEndpoint")) + ["controlPlaneEndpoint is not set"])[0].trim()
  - id: person
    kind: host
    title: The user candidate can run kubectl
    why: admin.conf is readable only by root, so a regular user needs a kubeconfig of their own.
    weight: 20
    items: [2]
    after: [1]
    host: n1
    run:
      asked: su - candidate -c "kubectl get nodes"
    conditions:
      - that: asked.status == 0
        expect: kubectl working for the user candidate on n1
        found: 'asked.stderr.contains("permission denied") ? "candidate does not have permission to read the kubeconfig" : asked.stderr.contains("localhost:8080") ? "candidate has no kubeconfig" : "kubectl cannot list nodes with candidate''s kubeconfig"'
  - id: addresses
    kind: converge
    title: Pod IP addresses are in the Pod CIDR
    why: If the add-on uses a different CIDR from the cluster, Pods get addresses that are not routed correctly.
    weight: 10
    items: [3]
    after: [1]
    resource: pods
    namespace: kube-system
    selector: k8s-app=kube-dns
    within: 120
    with:
      node: {resource: nodes, name: n1}
    conditions:
      - that: objects.size() > 0 && objects.all(o, inCidr(o.status.podIP, node.spec.podCIDR))
        expect: CoreDNS Pods with IP addresses in the Pod CIDR of n1
        found: objects.map(o, o.metadata.name + " has " + o.status.?podIP.orValue("no IP address"))
exemptions:
  - proof: widening
    reason: The roles come from Flannel's manifest, and the task does not restrict their permissions.
explanation: |
  kubeadm writes the three settings to the ConfigMap `kubeadm-config`, the certificates and the control plane's flags.
  You need the endpoint to add control plane nodes later, and a DNS name lets you point it to a load balancer at that
  time. After a failed attempt, run `kubeadm reset` instead of ignoring the preflight errors, or the new cluster reuses
  the old state.
