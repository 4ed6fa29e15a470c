# yaml-language-server: $schema=../../lab.schema.json
id: st-claim-pending-mismatch
title: PersistentVolumeClaim is stuck in Pending
domain: storage
competency: Manage persistent volumes and persistent volume claims
skills: [persistent-volumes, access-modes]
docs:
  - title: Persistent Volumes
    url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    search: persistent volumes
    section: PersistentVolumeClaims
difficulty: 2
minutes: 6
kubernetes: current
namespace: __SPACE__
values:
  space: [archive, stacks, reading-room]
  claim: [folio, atlas, codex]
  size: [1500Mi, 1200Mi, 1800Mi]
task: |
  **Context**

  The Pod `reader` in namespace `__SPACE__` cannot start because its PersistentVolumeClaim (PVC) `__CLAIM__` is
  `Pending`, although three PersistentVolumes are available. The application needs a filesystem of at least `__SIZE__`
  that several nodes can mount read-write.

  **Task**

  1. Investigate why the PVC does not bind.
  2. Recreate the PVC with the same name, so that it meets these requirements and binds to the smallest
     suitable PersistentVolume.
  3. Ensure that the Pod `reader` is running and uses this PVC.

  Do not create, modify or delete any PersistentVolume.
ungradedItems: [1]
passages:
  1: persistent-volumes#if-a-pvc-stays-pending
  2: persistent-volumes#if-a-pvc-stays-pending
hints:
  - items: [2]
    text: Compare the PVC with the output of `kubectl get pv -o wide`.
  - items: [2]
    text: The storage class, access modes, capacity and volume mode must all be compatible. More than one of them is wrong.
  - items: [2]
    text: Save the PVC with `kubectl get pvc __CLAIM__ -n __SPACE__ -o yaml`, make sure that `storageClassName` and `volumeMode` match the volume, then delete the PVC and create it from the file.
prepare:
  - kubectl apply -f archive.yaml
checks:
  - id: bound
    kind: converge
    title: PVC __CLAIM__ is bound to the smallest suitable volume
    why: A PVC takes a whole PersistentVolume, so binding to a larger one than necessary wastes capacity.
    weight: 45
    items: [2]
    skills: [persistent-volumes, access-modes]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: __CLAIM__
    conditions:
      - that: object.status.phase == "Bound"
        expect: status Bound
      - that: object.spec.volumeName == "shelf-c"
        expect: the smallest PersistentVolume that meets the requirements
        main: true
        found: 'object.spec.?volumeName.orValue("") == "" ? "no PersistentVolume" : "PersistentVolume " + object.spec.volumeName'
      - that: quantity(object.spec.resources.requests.storage).compareTo(quantity("__SIZE__")) >= 0
        expect: a request of at least __SIZE__
        main: true
        found: object.spec.resources.requests.storage
      - that: '"ReadWriteMany" in object.spec.accessModes'
        expect: an access mode that allows writes from several nodes
        found: object.spec.accessModes
  - id: running
    kind: converge
    title: Pod reader is running with the PVC
    why: A Pod stays Pending until its PVCs are bound and their volumes can be mounted.
    weight: 35
    items: [3]
    after: [2]
    skills: [persistent-volumes]
    resource: pods
    namespace: __SPACE__
    name: reader
    within: 120
    conditions:
      - that: object.status.phase == "Running"
        expect: status Running
      - that: volumes(object).exists(v, v.claimName == "__CLAIM__")
        expect: a volume that uses PVC __CLAIM__
        found: volumes(object).filter(v, has(v.persistentVolumeClaim)).map(v, "PVC " + v.persistentVolumeClaim.claimName)
  - id: shelf-b-kept
    kind: unchanged
    title: PersistentVolume shelf-b is unchanged
    why: Other PVCs may depend on the class, capacity and access modes that this PersistentVolume offers.
    weight: 5
    resource: persistentvolumes
    name: shelf-b
    fields: [spec.capacity, spec.accessModes, spec.storageClassName, spec.volumeMode]
    objects:
      - {resource: persistentvolumes, name: shelf-b}
  - id: shelf-a-kept
    kind: unchanged
    title: PersistentVolume shelf-a is unchanged
    why: Declaring an access mode that the underlying storage does not support can lead to data corruption.
    weight: 5
    resource: persistentvolumes
    name: shelf-a
    fields: [spec.capacity, spec.accessModes, spec.storageClassName, spec.volumeMode]
    objects:
      - {resource: persistentvolumes, name: shelf-a}
  - id: shelf-c-kept
    kind: unchanged
    title: PersistentVolume shelf-c is unchanged
    why: A PersistentVolume only describes existing storage, and editing the object does not change that storage.
    weight: 5
    resource: persistentvolumes
    name: shelf-c
    fields: [spec.capacity, spec.accessModes, spec.storageClassName, spec.volumeMode]
    objects:
      - {resource: persistentvolumes, name: shelf-c}
  - id: no-more-volumes
    kind: absent
    title: No PersistentVolume was added
    why: A PersistentVolume that is created only to satisfy a PVC is not backed by managed storage.
    weight: 5
    resource: persistentvolumes
    where: '!(object.metadata.name in ["shelf-a", "shelf-b", "shelf-c"])'
    expect: no PersistentVolumes other than shelf-a, shelf-b and shelf-c
explanation: |
  A PVC binds to a PersistentVolume that has the same storage class and volume mode, offers all requested access modes,
  and has at least the requested capacity. The controller prefers the fewest access modes, and then the smallest size.
  The event reports only the missing class, so compare all four properties.
