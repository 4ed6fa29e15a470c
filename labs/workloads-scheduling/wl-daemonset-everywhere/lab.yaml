# yaml-language-server: $schema=../../lab.schema.json
id: wl-daemonset-everywhere
title: Run a DaemonSet on every node
domain: workloads-scheduling
competency: Understand the primitives used to create robust, self-healing, application deployments
skills: [daemonsets-statefulsets, taints]
pages: [daemonsets]
docs:
  - title: DaemonSet
    url: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/
    search: daemonset
    section: Create a DaemonSet
  - {title: Taints and Tolerations, url: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/}
difficulty: 1
minutes: 5
kubernetes: current
namespace: __NS__
values:
  ns: [tower, rampart, belvedere]
  app: [watchman, sentinel, guard]
  duty: [watch, patrol]
  cpu: [20m, 30m, 15m]
  part: [fan, disk]
task: |
  **Context**

  A monitoring agent must run on all three nodes of the cluster. This includes the control plane node and `node02`, which does
  not accept regular workloads because of a faulty __PART__.

  **Task**

  1. Create a DaemonSet named `__APP__` in namespace `__NS__` as follows:
     - Use one container named `lantern`, with the image `busybox:1.37` and the command `sleep 1d`.
     - Request `__CPU__` of CPU and `32Mi` of memory.
     - Label the Pods with `duty=__DUTY__`.
  2. Ensure that one Pod is running and ready on each node.

  Do not change or remove any existing node taints.
passages:
  1: daemonsets#overview
  2: daemonsets#select-the-nodes
hints:
  - items: [1]
    text: kubectl cannot generate a DaemonSet. Generate a Deployment with `--dry-run=client -o yaml`, change its `kind`, and remove `replicas` and `strategy`.
  - items: [2]
    text: Compare the DaemonSet's DESIRED count with the number of nodes. Check the taints and their effects with `kubectl describe nodes`.
  - items: [2]
    text: 'A toleration with `operator: Exists` and no key or effect matches every taint.'
prepare:
  - kubectl create namespace __NS__
  - 'kubectl patch node node02 -p ''{"spec":{"taints":[{"key":"__PART__","value":"broken","effect":"NoExecute"}]}}'''
checks:
  - id: everywhere
    kind: converge
    title: __APP__ has a ready Pod on each node
    why: A DaemonSet skips nodes whose taints it does not tolerate, which leaves those nodes unmonitored.
    weight: 50
    items: [2]
    after: [1]
    skills: [daemonsets-statefulsets, taints]
    resource: daemonsets.apps
    namespace: __NS__
    name: __APP__
    with:
      pods: {resource: pods, namespace: __NS__}
    within: 60
    conditions:
      - that: object.status.numberReady == 3
        expect: 3 ready Pods
        main: true
      - that: ownedPods(object, pods).map(p, nodeName(p)).distinct().sort() == ["controlplane", "node01", "node02"]
        expect: Pods on controlplane, node01 and node02
        main: true
        found: ownedPods(object, pods).map(p, p.spec.?nodeName.orValue("unscheduled")).distinct().sort()
      - that: >-
          !object.spec.template.spec.?tolerations.orValue([])
          .filter(t, t.?key.orValue("") in ["", "__PART__"] && t.?effect.orValue("") in ["", "NoExecute"])
          [?0].?tolerationSeconds.hasValue()
        expect: a Pod that stays on node02
        found: '"its toleration has tolerationSeconds"'
  - id: label
    kind: object
    title: The Pods have the required label
    why: Selectors find Pods by the labels of the Pod template, not by those of the DaemonSet.
    weight: 10
    items: [1]
    skills: [daemonsets-statefulsets]
    resource: daemonsets.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.template.metadata.labels.duty == "__DUTY__"
        expect: the Pod label duty=__DUTY__
        found: object.spec.template.metadata.labels
  - id: pods
    kind: object
    title: The container has the required name, image and command
    why: The image and the command determine what runs on each node.
    weight: 10
    items: [1]
    skills: [daemonsets-statefulsets]
    resource: daemonsets.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.template.spec.containers.map(c, c.name + " " + shortImage(c.image)) == ["lantern busybox:1.37"]
        expect: one container named lantern with the image busybox:1.37
      - that: commandLine(mainContainer(object, "lantern")).join(" ").matches("^(/bin/)?(sh -c )?(exec )?sleep (1d|24h|86400)$")
        expect: the command sleep 1d
        found: commandLine(mainContainer(object, "lantern")).join(" ")
  - id: requests
    kind: object
    title: The container has the required requests
    why: Requests reserve CPU and memory for the Pods on a busy node.
    weight: 10
    items: [1]
    skills: [daemonsets-statefulsets]
    resource: daemonsets.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: request(mainContainer(object, "lantern"), "cpu") == quantity("__CPU__")
        expect: a CPU request of __CPU__
        main: true
        found: describeResources(mainContainer(object, "lantern"))
      - that: request(mainContainer(object, "lantern"), "memory") == quantity("32Mi")
        expect: a memory request of 32Mi
        main: true
        found: describeResources(mainContainer(object, "lantern"))
  - id: control-plane-kept
    kind: unchanged
    title: The taints on controlplane are unchanged
    why: The control plane taint keeps applications from competing with kube-apiserver and etcd for resources.
    weight: 10
    resource: nodes
    name: controlplane
    fields: [spec.taints]
  - id: node02-kept
    kind: unchanged
    title: The taints on node02 are unchanged
    why: Without its taint, regular Pods would be scheduled on a node with faulty hardware.
    weight: 10
    resource: nodes
    name: node02
    fields: [spec.taints]
explanation: |
  A node with a taint that the Pods do not tolerate is not counted in DESIRED, so a DaemonSet can look healthy while it
  skips nodes. The DaemonSet controller automatically adds tolerations for node conditions such as `not-ready`, but not
  for the control plane taint or for custom taints.
