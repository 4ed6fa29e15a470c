# yaml-language-server: $schema=../../lab.schema.json
id: ca-upgrade-worker
title: Upgrade a worker node with kubeadm
domain: cluster-architecture
competency: Manage the lifecycle of Kubernetes clusters
skills: [cluster-upgrade, node-maintenance]
pages: [kubeadm-upgrade]
docs:
  - title: Upgrading Linux nodes
    url: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/upgrading-linux-nodes/
    search: upgrading linux nodes
    section: Upgrading worker nodes
  - {title: Changing The Kubernetes Package Repository, url: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/change-package-repository/}
difficulty: 2
minutes: 8
kubernetes: current
host: __NODE__
hosts: [controlplane]
namespace: sawmill
values:
  node: [node01, node02]
  pods: [80, 90]
task: |
  **Context**

  The control plane has been upgraded to v__K8S_VERSION__, and the cluster's kubelet configuration has changed. The node
  `__NODE__` still runs v__K8S_PREVIOUS_VERSION__.

  **Task**

  1. Drain `__NODE__` before you upgrade its kubelet. Losing `emptyDir` data is acceptable.
  2. Upgrade `kubeadm`, `kubelet` and `kubectl` on the node to `__K8S_VERSION__`, and ensure that the packages are held
     afterward.
  3. Ensure that the kubelet runs with the cluster's current kubelet configuration.
  4. Ensure that the node is `Ready` and that no node is left cordoned.

  Do not modify the Deployment `blade` in namespace `sawmill`.
passages:
  1: kubeadm-upgrade#upgrade-the-kubelet-on-every-node
  2: kubeadm-upgrade#upgrade-the-kubelet-on-every-node
  3: kubeadm-upgrade#upgrade-a-worker-node
  4: kubeadm-upgrade#upgrade-the-kubelet-on-every-node
hints:
  - items: [1]
    text: '`kubectl` is not configured on the worker node, so run `kubectl drain` on `controlplane`. It reports which flags it needs for DaemonSet Pods and `emptyDir` volumes.'
  - items: [2, 3]
    text: On the node, switch to the v__K8S_MINOR__ package repository, run `apt-get update`, and upgrade kubeadm first. `kubeadm upgrade node` then downloads the kubelet configuration.
  - items: [2]
    text: The latest package is newer than the control plane, so install `kubelet=__K8S_VERSION__-*`. Then run `systemctl daemon-reload` and `systemctl restart kubelet`.
  - items: [4]
    text: When the kubelet is running, run `kubectl uncordon __NODE__`.
prepare:
  - ssh __NODE__ 'sed -i s/v__K8S_MINOR__/v__K8S_PREVIOUS_MINOR__/ /etc/apt/sources.list.d/kubernetes.list && apt-get update'
  - ssh __NODE__ 'apt-get install -y --allow-change-held-packages --allow-downgrades kubeadm=__K8S_PREVIOUS_VERSION__-1.1 kubelet=__K8S_PREVIOUS_VERSION__-1.1 kubectl=__K8S_PREVIOUS_VERSION__-1.1 && apt-mark hold kubeadm kubelet kubectl'
  - ssh __NODE__ systemctl restart kubelet
  - >-
    ssh controlplane 'kubectl get configmap kubelet-config -n kube-system -o yaml
    | sed "s/^    kind: KubeletConfiguration/&\n    maxPods: __PODS__/" | kubectl replace -f -'
  - kubectl apply -f sawmill.yaml
checks:
  - id: version
    kind: converge
    title: The kubelet matches the control plane version
    why: An outdated kubelet misses fixes, and a kubelet that is newer than the API server is not supported.
    weight: 25
    items: [2]
    skills: [cluster-upgrade]
    resource: nodes
    name: __NODE__
    within: 60
    conditions:
      - that: object.status.nodeInfo.kubeletVersion == "v__K8S_VERSION__"
        expect: kubelet v__K8S_VERSION__
  - id: ready
    kind: converge
    title: The node is Ready
    why: A node that is not Ready gets no Pods.
    weight: 5
    items: [4]
    skills: [cluster-upgrade]
    kept: true
    resource: nodes
    name: __NODE__
    within: 60
    conditions:
      - that: hasCondition(object, "Ready")
        expect: a kubelet that reports Ready=True
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "Ready=" + c.status)
  - id: configuration
    kind: converge
    title: The kubelet uses the cluster's configuration
    why: Upgrading the packages does not update the kubelet's configuration file, so the node would differ from the cluster.
    weight: 20
    items: [3]
    skills: [cluster-upgrade]
    resource: nodes
    name: __NODE__
    within: 60
    conditions:
      - that: string(object.status.capacity.pods) == "__PODS__"
        expect: maxPods __PODS__, as set in the ConfigMap kubelet-config
        found: object.status.capacity.pods
  - id: packages
    kind: host
    title: The packages are upgraded and held
    why: Without a hold, a routine system upgrade can update these packages outside the kubeadm upgrade procedure.
    weight: 15
    items: [2]
    skills: [cluster-upgrade]
    host: __NODE__
    conditions:
      - that: '["kubeadm", "kubectl", "kubelet"].all(p, host.packages[p].version.startsWith("__K8S_VERSION__-"))'
        expect: kubeadm, kubectl and kubelet __K8S_VERSION__
        found: '["kubeadm", "kubectl", "kubelet"].map(p, p + " " + host.packages[p].version)'
      - that: '["kubeadm", "kubectl", "kubelet"].all(p, host.packages[p].held)'
        expect: kubeadm, kubectl and kubelet on hold
        main: true
        found: '["kubeadm", "kubectl", "kubelet"].filter(p, !host.packages[p].held).map(p, p + " is not held")'
  - id: emptied
    kind: history
    title: The node was drained before the kubelet upgrade
    why: A minor version upgrade of the kubelet is supported only on a drained node, and a failure would disrupt its Pods.
    weight: 20
    items: [1]
    skills: [node-maintenance]
    resource: pods
    namespace: sawmill
    selector: app=blade
    with:
      node: {resource: nodes, name: __NODE__}
    ever:
      - that: node.status.nodeInfo.kubeletVersion == "v__K8S_PREVIOUS_VERSION__" && !objects.exists(o, nodeName(o) == "__NODE__")
        expect: no blade Pods on __NODE__ before the kubelet upgrade
        found: string(objects.filter(o, nodeName(o) == "__NODE__").size()) + " on the node, which runs " + node.status.nodeInfo.kubeletVersion
  - id: workload
    kind: unchanged
    title: The Deployment is unchanged
    why: Draining a node moves its Pods without any change to the workloads that own them.
    weight: 5
    resource: deployments.apps
    namespace: sawmill
    name: blade
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: sawmill, name: blade, allowRecreate: true}
  - id: open
    kind: absent
    title: No node is cordoned
    why: A cordoned node reduces capacity, so evicted and new Pods may stay Pending.
    weight: 10
    items: [4]
    skills: [node-maintenance]
    resource: nodes
    where: object.spec.?unschedulable.orValue(false)
    expect: no cordoned (unschedulable) nodes
explanation: |
  `kubeadm upgrade apply` is only for the first control plane node. The kubelet must not be newer than the API server,
  and the v__K8S_MINOR__ repository already contains v__K8S_LATEST__, so you must specify the version in `apt-get
  install`.
