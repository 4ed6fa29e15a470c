# yaml-language-server: $schema=../../lab.schema.json
id: wl-dedicated-node
title: Dedicate a node to one workload
domain: workloads-scheduling
competency: Configure Pod admission and scheduling (limits, node affinity, etc.)
skills: [taints, pod-placement]
pages: [taints, node-affinity]
docs:
  - title: Taints and Tolerations
    url: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
    search: taints
    section: Concepts
  - {title: Assigning Pods to Nodes, url: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/}
  - title: Assign Pods to Nodes
    url: https://kubernetes.io/docs/tasks/configure-pod-container/assign-pods-nodes/
    search: assign pods to nodes
    section: Create a pod that gets scheduled to your chosen node
difficulty: 2
minutes: 6
kubernetes: current
namespace: __NS__
values:
  ns: [ironworks, glassworks, quarry]
  app: [smelter, kiln, crusher]
  node: [node02, node01]
  key: [purpose, duty]
  value: [batch, heavy, furnace]
task: |
  **Context**

  Node `__NODE__` is to be reserved for the Deployment `__APP__` in namespace `__NS__`.

  **Task**

  1. Label `__NODE__` with `__KEY__=__VALUE__`.
  2. Taint `__NODE__` with the same key and value, so that Pods that do not tolerate the taint are evicted and cannot be scheduled there.
  3. Configure `__APP__` so that its Pods can be scheduled only on nodes with that label. Ensure that both replicas are available on `__NODE__`.
  4. Ensure that the only other Pods on `__NODE__` belong to DaemonSets, and that the Deployments `ledger` and `porter` remain available.

  Do not modify `ledger` or `porter`. Do not cordon the node or set `nodeName`.
passages:
  1: node-affinity#overview
  2: taints#overview
  3: taints#overview
  4: taints#overview
hints:
  - items: [3]
    text: A taint repels Pods, and a toleration only allows a Pod onto a tainted node. Neither one attracts Pods to the node.
  - items: [2]
    text: The syntax is `kubectl taint node NAME KEY=VALUE:EFFECT`. Only one of the three effects evicts running Pods.
  - items: [2, 3]
    text: Use the `NoExecute` effect. In the Pod template of `__APP__`, add a matching toleration and a `nodeSelector` (or a required node affinity).
prepare:
  - kubectl apply -f works.yaml
checks:
  - id: node
    kind: object
    title: __NODE__ is labeled
    why: A taint only keeps other Pods away. The Deployment needs a label to select the node.
    weight: 10
    items: [1]
    skills: [taints]
    resource: nodes
    name: __NODE__
    conditions:
      - that: object.metadata.labels["__KEY__"] == "__VALUE__"
        expect: the label __KEY__=__VALUE__
        found: '"__KEY__" in object.metadata.labels ? "__KEY__=" + object.metadata.labels["__KEY__"] : "no label __KEY__"'
  - id: taint
    kind: object
    title: __NODE__ is tainted
    why: Without a taint that evicts, other Pods keep using the capacity that is reserved for this workload.
    weight: 17
    items: [2]
    skills: [taints]
    resource: nodes
    name: __NODE__
    conditions:
      - that: taints(object).exists(t, t.key == "__KEY__" && t.value == "__VALUE__" && t.effect == "NoExecute")
        expect: a taint __KEY__=__VALUE__ that evicts running Pods
        found: describeTaints(object)
  - id: schedulable
    kind: object
    title: __NODE__ is not cordoned
    why: A cordoned node gets no new Pods, even if they tolerate its taint.
    weight: 3
    kept: true
    resource: nodes
    name: __NODE__
    conditions:
      - that: '!isCordoned(object)'
        expect: a schedulable node
        found: '"__NODE__ is cordoned"'
  - id: there
    kind: converge
    title: __APP__ runs on __NODE__
    why: Replacement Pods must also be scheduled on the dedicated node, for example after a rollout restart.
    weight: 20
    items: [3]
    after: [1, 2]
    skills: [taints, pod-placement]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      pods: {resource: pods, namespace: __NS__, selector: app=__APP__}
    first:
      - kubectl uncordon __NODE__
      - run: kubectl rollout restart deployment __APP__ -n __NS__
        expect: a Deployment __APP__ that can be restarted
        found: the Deployment is missing or paused
    within: 90
    conditions:
      - that: rolloutComplete(object, 2)
        expect: 2 updated and available replicas after a restart
        main: true
        found: describeRollout(object)
      - that: size(ownedPods(object, pods)) == 2 && ownedPods(object, pods).all(p, nodeName(p) == "__NODE__")
        expect: both Pods on __NODE__
        main: true
        found: ownedPods(object, pods).map(p, p.spec.?nodeName.orValue("unscheduled"))
      - that: '!tolerations(object).exists(t, has(t.tolerationSeconds) && t.key in ["", "__KEY__"])'
        expect: Pods that can stay on __NODE__
        found: '"a toleration with tolerationSeconds, after which the Pods are evicted"'
  - id: bound
    kind: object
    title: __APP__ is restricted to nodes with the label
    why: A toleration allows Pods on the tainted node, but the scheduler can still place them on any other node.
    weight: 17
    items: [3]
    skills: [pod-placement]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: >-
          object.spec.template.spec.?nodeSelector.orValue({})[?"__KEY__"].orValue("") == "__VALUE__" ||
          (size(nodeSelectorTerms(object)) > 0 && nodeSelectorTerms(object).all(t, requiresLabel(t, "__KEY__",
          "__VALUE__")))
        expect: a Pod template that requires the node label __KEY__=__VALUE__
        found: >-
          describeRequirements({"matchLabels": object.spec.template.spec.?nodeSelector.orValue({})}) +
          nodeSelectorTerms(object).map(t, describeRequirements(t)).flatten()
  - id: no-node-name
    kind: object
    title: __APP__ does not set nodeName
    why: nodeName bypasses the scheduler, and ties the Pods to one node.
    weight: 3
    kept: true
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: '!has(object.spec.template.spec.nodeName)'
        expect: Pods that are placed by the scheduler
        found: '"nodeName: " + object.spec.template.spec.nodeName'
  - id: others
    kind: converge
    title: The other workloads run on other nodes
    why: Evicted Pods must be replaced on another node, or their applications lose capacity.
    weight: 20
    items: [4]
    after: [2]
    skills: [taints]
    resource: deployments.apps
    namespace: __NS__
    with:
      all: {resource: pods}
    within: 90
    conditions:
      - that: objects.filter(d, d.metadata.name in ["ledger", "porter"] && replicas(d).available == d.spec.replicas && d.spec.replicas == 2).size() == 2
        expect: 2 available replicas each of ledger and porter
        found: 'objects.map(d, d.metadata.name + ": " + string(replicas(d).available))'
      - that: all.filter(p, nodeName(p) == "__NODE__" && p.metadata.?labels.?app.orValue("") != "__APP__").all(p, ownedBy(p, "DaemonSet"))
        expect: only __APP__ and DaemonSet Pods on __NODE__
        found: all.filter(p, nodeName(p) == "__NODE__" && p.metadata.?labels.?app.orValue("") != "__APP__" && !ownedBy(p, "DaemonSet")).map(p, p.metadata.name)
  - id: ledger-kept
    kind: unchanged
    title: Deployment ledger is unchanged
    why: The taint moves these Pods by itself, and a manual edit would drift from the owner's manifests.
    weight: 5
    resource: deployments.apps
    namespace: __NS__
    name: ledger
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: ledger, allowRecreate: true}
  - id: porter-kept
    kind: unchanged
    title: Deployment porter is unchanged
    why: Dedicating a node must not require changes to unrelated workloads.
    weight: 5
    resource: deployments.apps
    namespace: __NS__
    name: porter
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: porter, allowRecreate: true}
explanation: |
  Dedicating a node takes two mechanisms: the taint keeps other Pods off the node, and the label with a `nodeSelector`
  keeps the workload on it.

  `NoExecute` also applies to DaemonSet Pods. kube-proxy stays because it tolerates all taints, but Flannel tolerates
  only `NoSchedule` taints and is evicted. In production, add the toleration to the network plugin and other node agents
  before you taint the node.
