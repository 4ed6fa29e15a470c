# yaml-language-server: $schema=../../lab.schema.json
id: st-select-volume
title: Bind a PVC to a specific PersistentVolume
domain: storage
competency: Manage persistent volumes and persistent volume claims
skills: [persistent-volumes]
docs:
  - title: Persistent Volumes
    url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    search: persistent volumes
    section: PersistentVolumeClaims
  - title: Persistent Volumes
    url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    search: persistent volumes
    section: Claims As Volumes
difficulty: 2
minutes: 5
kubernetes: current
namespace: __SPACE__
values:
  space: [jeweller, goldsmith, bazaar]
  tier: [gold, silver, steel]
  claim: [jewel, crown, ring]
  size: [500Mi, 800Mi]
task: |
  **Context**

  Four PersistentVolumes of the storage class `safe` have the same capacity and access mode, but different `tier`
  labels.

  **Task**

  1. Create a PersistentVolumeClaim (PVC) named `__CLAIM__` in namespace `__SPACE__` that requests `__SIZE__` with the
     access mode `ReadWriteOnce`. Configure the PVC so that it can only bind to the volume labeled `tier=__TIER__`.
  2. Create a Pod named `keeper` in `__SPACE__` that uses the image `nginx:1.29` and mounts the PVC at `/treasure`.

  Do not create, modify or delete any PersistentVolume.
passages:
  1: persistent-volumes#bind-to-a-specific-volume
  2: persistent-volumes#overview
hints:
  - items: [1]
    text: List the volumes with `kubectl get pv -L tier`. Without further constraints, the PVC can bind to any of them.
  - items: [1]
    text: '`kubectl explain pvc.spec` shows two ways to choose a volume: `selector` and `volumeName`.'
  - items: [1]
    text: 'Set `storageClassName: safe` and `selector: {matchLabels: {tier: __TIER__}}`. The selector is immutable, so recreate the PVC if it is wrong.'
prepare:
  - kubectl apply -f safes.yaml
checks:
  - id: bound
    kind: converge
    title: PVC __CLAIM__ is bound to the volume labeled tier=__TIER__
    why: Volumes of the same class and size can differ in performance or durability, which only their labels show.
    weight: 20
    items: [1]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: __CLAIM__
    with:
      marked: {resource: persistentvolumes, selector: tier=__TIER__}
    conditions:
      - that: object.status.phase == "Bound"
        expect: status Bound
      - that: marked.exists(v, v.metadata.name == object.spec.?volumeName.orValue(""))
        expect: the PersistentVolume labeled tier=__TIER__
        main: true
        found: 'object.spec.?volumeName.orValue("") == "" ? "no PersistentVolume" : "PersistentVolume " + object.spec.volumeName'
      - that: quantity(object.spec.resources.requests.storage).compareTo(quantity("__SIZE__")) == 0 && object.spec.accessModes == ["ReadWriteOnce"]
        expect: a request of __SIZE__ with access mode ReadWriteOnce
        found: object.spec.resources.requests.storage + " with access mode " + object.spec.accessModes.join(", ")
  - id: chosen
    kind: object
    title: The PVC cannot bind to any other volume
    why: The controller can pick any matching volume, so an unconstrained PVC may bind differently the next time.
    weight: 35
    items: [1]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: __CLAIM__
    with:
      marked: {resource: persistentvolumes, selector: tier=__TIER__}
    conditions:
      - that: >-
          object.spec.?selector.?matchLabels[?"tier"].orValue("") == "__TIER__" ||
          object.spec.?selector.?matchExpressions.orValue([]).exists(e, e.key == "tier" && (e.operator == "In" && e.values == ["__TIER__"] || e.operator == "NotIn" && size(e.values) >= 3 && !("__TIER__" in e.values))) ||
          object.spec.?volumeName.orValue("") != "" && !("pv.kubernetes.io/bound-by-controller" in object.metadata.?annotations.orValue({}))
        expect: a PVC that only matches the volume labeled tier=__TIER__
        main: true
        found: 'has(object.spec.selector) ? "a selector that does not require tier=__TIER__" : "a PVC that matches any volume of its class"'
      - that: object.spec.?volumeName.orValue("") == "" || marked.exists(v, v.metadata.name == object.spec.volumeName)
        expect: a PVC for the volume labeled tier=__TIER__
        main: true
        found: '"PersistentVolume " + object.spec.volumeName'
  - id: pod
    kind: converge
    title: Pod keeper is running with the PVC
    why: Files that a container writes outside a mounted volume are lost when the container restarts.
    weight: 35
    items: [2]
    after: [1]
    resource: pods
    namespace: __SPACE__
    name: keeper
    within: 60
    conditions:
      - that: object.status.phase == "Running"
        expect: status Running
      - that: shortImage(mainContainer(object, "nginx").image) == "nginx:1.29"
        expect: the image nginx:1.29
        found: mainContainer(object, "nginx").image
      - that: >-
          volumes(object).exists(v, v.claimName == "__CLAIM__" && mainContainer(object, "nginx").volumeMounts.exists(m,
          m.name == v.name && cleanPath(m.mountPath) == "/treasure"))
        expect: PVC __CLAIM__ mounted at /treasure
        main: true
        found: describeMounts(object)
  - id: volumes-kept
    kind: unchanged
    title: The PersistentVolumes are unchanged
    why: Other PVCs select these volumes by label, so relabeling or deleting one changes where their data is stored.
    weight: 10
    objects:
      - {resource: persistentvolumes, forbidNew: true}
explanation: |
  The `selector` of a PVC matches the labels of PersistentVolumes. Labels on the PVC itself have no effect on binding,
  and without a selector or `volumeName` the controller can pick any volume that fits. A PVC with a selector is not
  provisioned dynamically.
