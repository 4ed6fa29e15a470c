# yaml-language-server: $schema=../../lab.schema.json
id: ca-upgrade-control-plane
title: Upgrade the control plane node with kubeadm
domain: cluster-architecture
competency: Manage the lifecycle of Kubernetes clusters
skills: [cluster-upgrade, node-maintenance]
pages: [kubeadm-upgrade]
docs:
  - title: Upgrading kubeadm clusters
    url: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
    search: kubeadm upgrade
    section: Upgrading control plane nodes
  - {title: Changing The Kubernetes Package Repository, url: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/change-package-repository/}
difficulty: 3
minutes: 12
kubernetes: current
host: controlplane
namespace: mill
values:
  patch: [__K8S_VERSION__, __K8S_LATEST__]
task: |
  **Context**

  The cluster runs Kubernetes v__K8S_PREVIOUS_VERSION__. The worker nodes will be upgraded later.

  **Task**

  1. Upgrade the control plane on the node `controlplane` to `v__PATCH__`, including etcd and the CoreDNS and kube-proxy
     add-ons.
  2. Upgrade `kubeadm`, `kubelet` and `kubectl` on that node to the same version.
  3. Ensure that the node is `Ready` with the new kubelet version and that no node is left cordoned.
  4. Ensure that the three packages are held afterward.

  Do not upgrade the worker nodes. Do not let the Deployment `grinder` in namespace `mill` drop below 2 ready replicas.
passages:
  1: kubeadm-upgrade#upgrade-the-control-plane
  2: kubeadm-upgrade#upgrade-the-kubelet-on-every-node
  4: kubeadm-upgrade#upgrade-the-kubelet-on-every-node
hints:
  - items: [1, 2]
    text: Each minor version has its own package repository. Update `/etc/apt/sources.list.d/kubernetes.list` and run `apt-get update`.
  - items: [1]
    text: Upgrade kubeadm first, with `apt-mark unhold`, `apt-get install` and `apt-mark hold`. Then run `kubeadm upgrade plan` and `kubeadm upgrade apply v__PATCH__`.
  - items: [2]
    text: Run `kubectl drain controlplane --ignore-daemonsets` and upgrade the kubelet and kubectl packages with `apt-mark unhold` and `apt-get install`.
  - items: [3]
    text: Finish with `systemctl daemon-reload`, `systemctl restart kubelet` and `kubectl uncordon controlplane`.
  - items: [4]
    text: '`apt-mark showhold` lists the held packages, and `apt-mark hold` holds the others.'
prepare:
  - ssh controlplane 'sed -i s/v__K8S_MINOR__/v__K8S_PREVIOUS_MINOR__/ /etc/apt/sources.list.d/kubernetes.list && apt-get update'
  - ssh controlplane 'apt-get install -y --allow-change-held-packages --allow-downgrades kubeadm=__K8S_PREVIOUS_VERSION__-1.1 kubelet=__K8S_PREVIOUS_VERSION__-1.1 kubectl=__K8S_PREVIOUS_VERSION__-1.1 && apt-mark hold kubeadm kubelet kubectl'
  - ssh controlplane 'kubeadm upgrade apply v__K8S_PREVIOUS_VERSION__ --yes --force && systemctl restart kubelet'
  - ssh node01 'sed -i s/v__K8S_MINOR__/v__K8S_PREVIOUS_MINOR__/ /etc/apt/sources.list.d/kubernetes.list && apt-get update'
  - ssh node01 'apt-get install -y --allow-change-held-packages --allow-downgrades kubeadm=__K8S_PREVIOUS_VERSION__-1.1 kubelet=__K8S_PREVIOUS_VERSION__-1.1 kubectl=__K8S_PREVIOUS_VERSION__-1.1 && apt-mark hold kubeadm kubelet kubectl'
  - ssh node01 'kubeadm upgrade node && systemctl restart kubelet'
  - ssh node02 'sed -i s/v__K8S_MINOR__/v__K8S_PREVIOUS_MINOR__/ /etc/apt/sources.list.d/kubernetes.list && apt-get update'
  - ssh node02 'apt-get install -y --allow-change-held-packages --allow-downgrades kubeadm=__K8S_PREVIOUS_VERSION__-1.1 kubelet=__K8S_PREVIOUS_VERSION__-1.1 kubectl=__K8S_PREVIOUS_VERSION__-1.1 && apt-mark hold kubeadm kubelet kubectl'
  - ssh node02 'kubeadm upgrade node && systemctl restart kubelet'
  - kubectl apply -f mill.yaml
  - sleep 60
checks:
  - id: control-plane
    kind: converge
    title: The control plane runs the new version
    why: Version skew between control plane components is meant to last only for the duration of an upgrade.
    weight: 25
    items: [1]
    skills: [cluster-upgrade]
    resource: pods
    namespace: kube-system
    selector: tier=control-plane
    within: 60
    conditions:
      - that: '["kube-apiserver", "kube-controller-manager", "kube-scheduler"].all(c, objects.exists(o, o.metadata.labels.component == c && o.spec.containers[0].image.endsWith(":v__PATCH__")))'
        expect: kube-apiserver, kube-controller-manager and kube-scheduler at v__PATCH__
        main: true
        found: objects.filter(o, o.metadata.labels.component != "etcd").map(o, o.spec.containers[0].image.replace("registry.k8s.io/", ""))
      - that: objects.exists(o, o.metadata.labels.component == "etcd" && o.spec.containers[0].image.endsWith(":__K8S_ETCD__"))
        expect: etcd __K8S_ETCD__, the version that kubeadm v__PATCH__ installs
        main: true
        found: objects.filter(o, o.metadata.labels.component == "etcd").map(o, o.spec.containers[0].image)
      - that: objects.all(o, hasCondition(o, "Ready"))
        expect: all control plane Pods ready
        found: objects.filter(o, !hasCondition(o, "Ready")).map(o, o.metadata.name + " is not ready")
  - id: cluster
    kind: object
    title: The cluster configuration and add-ons are upgraded
    why: kubeadm reads the cluster version from kubeadm-config, and each release is validated with specific add-on versions.
    weight: 15
    items: [1]
    skills: [cluster-upgrade]
    resource: configmaps
    namespace: kube-system
    name: kubeadm-config
    with:
      proxy: {resource: daemonsets.apps, namespace: kube-system, name: kube-proxy}
      dns: {resource: deployments.apps, namespace: kube-system, name: coredns}
    conditions:
      - that: 'object.data.ClusterConfiguration.contains("kubernetesVersion: v__PATCH__\n")'
        expect: kubernetesVersion v__PATCH__ in kubeadm-config
        main: true
        found: 'object.data.ClusterConfiguration.split("\n").filter(l, l.startsWith("kubernetesVersion"))'
      - that: proxy.spec.template.spec.containers[0].image.endsWith(":v__PATCH__")
        expect: kube-proxy v__PATCH__
        main: true
        found: proxy.spec.template.spec.containers[0].image
      - that: dns.spec.template.spec.containers[0].image.endsWith(":__K8S_COREDNS__")
        expect: CoreDNS __K8S_COREDNS__, the version that kubeadm v__PATCH__ installs
        main: true
        found: dns.spec.template.spec.containers[0].image
  - id: kubelet
    kind: converge
    title: The node is Ready with the new kubelet version
    why: kubeadm does not upgrade the kubelet; the old version runs until the package is upgraded and the service is restarted.
    weight: 25
    items: [3]
    after: [2]
    skills: [cluster-upgrade]
    resource: nodes
    name: controlplane
    within: 60
    conditions:
      - that: object.status.nodeInfo.kubeletVersion == "v__PATCH__"
        expect: kubelet v__PATCH__
      - that: hasCondition(object, "Ready")
        expect: Ready=True
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "Ready=" + c.status)
  - id: packages
    kind: host
    title: The packages are upgraded
    why: kubeadm upgrades the control plane, but none of the packages on the node.
    weight: 7
    items: [2]
    skills: [cluster-upgrade]
    host: controlplane
    conditions:
      - that: '["kubeadm", "kubectl", "kubelet"].all(p, host.packages[p].version.startsWith("__PATCH__-"))'
        expect: kubeadm, kubectl and kubelet __PATCH__
        found: '["kubeadm", "kubectl", "kubelet"].map(p, p + " " + host.packages[p].version)'
  - id: held
    kind: host
    title: The upgraded packages are held
    why: Without a hold, a routine system upgrade can update these packages outside the kubeadm upgrade procedure.
    weight: 8
    items: [4]
    after: [2]
    skills: [cluster-upgrade]
    host: controlplane
    conditions:
      - that: '["kubeadm", "kubectl", "kubelet"].all(p, host.packages[p].held && host.packages[p].version.startsWith("__PATCH__-"))'
        expect: kubeadm, kubectl and kubelet __PATCH__ on hold
        found: '["kubeadm", "kubectl", "kubelet"].map(p, p + " " + host.packages[p].version + (host.packages[p].held ? " is held" : " is not held"))'
  - id: open
    kind: absent
    title: No node is cordoned
    why: The scheduler places no ordinary Pods on a node until it is uncordoned.
    weight: 5
    items: [3]
    skills: [node-maintenance]
    resource: nodes
    where: object.spec.?unschedulable.orValue(false)
    expect: no cordoned (unschedulable) nodes
  - id: workers
    kind: history
    title: The worker nodes were not upgraded
    why: Upgrading a worker node disrupts its workloads, so it needs its own maintenance window.
    weight: 6
    resource: nodes
    selector: '!node-role.kubernetes.io/control-plane'
    always:
      - that: objects.size() == 2 && objects.all(o, o.status.nodeInfo.kubeletVersion == "v__K8S_PREVIOUS_VERSION__")
        expect: both worker nodes at v__K8S_PREVIOUS_VERSION__
        found: 'objects.map(o, o.metadata.name + " " + o.status.nodeInfo.kubeletVersion)'
  - id: node01-packages
    kind: host
    kept: true
    title: The packages on node01 were not upgraded
    why: A kubelet package that is already upgraded takes effect at the next restart, outside any maintenance window.
    weight: 2
    host: node01
    conditions:
      - that: '["kubeadm", "kubelet"].all(p, host.packages[p].version.startsWith("__K8S_PREVIOUS_VERSION__-"))'
        expect: kubeadm and kubelet __K8S_PREVIOUS_VERSION__
        found: '["kubeadm", "kubelet"].map(p, p + " " + host.packages[p].version)'
  - id: node02-packages
    kind: host
    kept: true
    title: The packages on node02 were not upgraded
    why: A kubelet package that is already upgraded takes effect at the next restart, outside any maintenance window.
    weight: 2
    host: node02
    conditions:
      - that: '["kubeadm", "kubelet"].all(p, host.packages[p].version.startsWith("__K8S_PREVIOUS_VERSION__-"))'
        expect: kubeadm and kubelet __K8S_PREVIOUS_VERSION__
        found: '["kubeadm", "kubelet"].map(p, p + " " + host.packages[p].version)'
  - id: available
    kind: history
    title: The Deployment had 2 ready replicas at all times
    why: A control plane upgrade does not require any downtime for workloads on the worker nodes.
    weight: 5
    items: []
    skills: [node-maintenance]
    resource: deployments.apps
    namespace: mill
    name: grinder
    always:
      - that: replicas(object).ready >= 2
        expect: at least 2 ready replicas
        found: replicas(object).ready
explanation: |
  The order matters: upgrade kubeadm, use it to upgrade the control plane, and then upgrade the kubelet. A kubelet can
  be up to three minor versions older than the API server, but never newer, which is why the worker nodes can wait.
  `kubeadm upgrade apply` also upgrades etcd, kube-proxy and CoreDNS, but not the kubelet binary. On a real cluster, it
  takes about 1.5 to 4 minutes.
