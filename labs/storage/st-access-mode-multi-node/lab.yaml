# yaml-language-server: $schema=../../lab.schema.json
id: st-access-mode-multi-node
title: Share a volume between Pods on two nodes
domain: storage
competency: Configure volume types, access modes and reclaim policies
skills: [access-modes, persistent-volumes]
pages: [access-modes]
docs:
  - title: Persistent Volumes
    url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    search: persistent volumes
    section: PersistentVolumeClaims
difficulty: 2
minutes: 7
kubernetes: current
namespace: __SPACE__
values:
  space: [chapel, minster, rotunda]
  app: [choir, chant, psalter]
  class: [share, common]
  claim: [hymns-shared, hymn-book]
  size: [800Mi, 1Gi]
task: |
  **Context**

  The two replicas of the Deployment `__APP__` in namespace `__SPACE__` must run on different nodes. Both use the
  PersistentVolumeClaim (PVC) `hymns`, and one is stuck in `Pending`. The PersistentVolumes of the storage class
  `__CLASS__` can be mounted on every node. They stand in for a file server, and do not actually share files.

  **Task**

  1. Create a PVC named `__CLAIM__` in `__SPACE__` that requests `__SIZE__` of the class `__CLASS__` and can be mounted
     read-write by several nodes.
  2. Update the Deployment to mount the new PVC at `/hymns` instead of the old one. You do not need to copy any data.
  3. Ensure that both replicas are available.

  Do not change the anti-affinity rule. Do not modify or delete the PVC `hymns`.
passages:
  1: access-modes#overview
  2: persistent-volumes#overview
hints:
  - items: [1, 3]
    text: Describe the pending Pod to see why each node is ruled out. Then check the `nodeAffinity` of the PersistentVolume that `hymns` is bound to.
  - items: [1]
    text: The access mode determines how many nodes can mount a volume. `kubectl get pv` shows which volume offers `RWX`.
  - items: [1, 2]
    text: 'Create the PVC with `accessModes: [ReadWriteMany]`, then change `claimName` in the volumes of the Deployment.'
prepare:
  - kubectl apply -f before.yaml
checks:
  - id: claim
    kind: converge
    title: PVC __CLAIM__ is bound and writable from several nodes
    why: A volume that only one node can mount forces all Pods that use it onto that node.
    weight: 35
    items: [1]
    skills: [access-modes]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: __CLAIM__
    conditions:
      - that: object.spec.storageClassName == "__CLASS__"
        expect: StorageClass __CLASS__
        found: 'object.spec.?storageClassName.orValue("") == "" ? "no StorageClass" : "StorageClass " + object.spec.storageClassName'
      - that: '"ReadWriteMany" in object.spec.accessModes'
        expect: an access mode that allows writes from several nodes
        main: true
        found: object.spec.accessModes
      - that: quantity(object.spec.resources.requests.storage).compareTo(quantity("__SIZE__")) == 0
        expect: a request of __SIZE__
        found: object.spec.resources.requests.storage
      - that: object.status.phase == "Bound"
        expect: status Bound
  - id: spread
    kind: converge
    title: Both replicas are available
    why: The application only survives a node failure if an available replica runs on another node.
    weight: 20
    items: [3]
    after: [1, 2]
    skills: [persistent-volumes]
    resource: deployments.apps
    namespace: __SPACE__
    name: __APP__
    within: 90
    conditions:
      - that: rolloutComplete(object, 2)
        expect: 2 available replicas
        found: describeRollout(object)
  - id: mounted
    kind: object
    title: The Deployment mounts the new PVC
    why: The Pods keep using the old volume until the Pod template names the new PVC.
    weight: 25
    items: [2]
    skills: [persistent-volumes]
    resource: deployments.apps
    namespace: __SPACE__
    name: __APP__
    conditions:
      - that: >-
          mounts(object).exists(m, m.container == mainContainer(object, "singer").name &&
          m.volume.claimName == "__CLAIM__" && m.mountPath == "/hymns" && !m.readOnly)
        expect: PVC __CLAIM__ mounted read-write at /hymns
        found: describeMounts(object)
  - id: apart
    kind: unchanged
    allowRecreate: true
    title: The anti-affinity rule is unchanged
    why: Without the rule, both replicas can be scheduled on the same node, which becomes a single point of failure.
    weight: 10
    resource: deployments.apps
    namespace: __SPACE__
    name: __APP__
    fields: [spec.template.spec.affinity, spec.selector]
  - id: old-claim
    kind: unchanged
    title: PVC hymns is unchanged
    why: Its PersistentVolume has the reclaim policy Delete, so deleting the PVC also deletes the data.
    weight: 10
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: hymns
    fields: [spec]
    objects:
      - {resource: persistentvolumeclaims, namespace: __SPACE__, name: hymns}
explanation: |
  The old PersistentVolume is a directory on one node, so its `nodeAffinity` restricts every Pod that uses it to that
  node. A `ReadWriteOnce` block device would not help either: Pods on other nodes would fail with a Multi-Attach error.

  `ReadWriteOnce` limits the number of nodes, not Pods. To limit a volume to a single Pod, use `ReadWriteOncePod`.
