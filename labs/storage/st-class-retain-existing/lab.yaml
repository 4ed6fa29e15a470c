# yaml-language-server: $schema=../../lab.schema.json
id: st-class-retain-existing
title: Change the reclaim policy of a StorageClass in use
domain: storage
competency: Implement storage classes and dynamic volume provisioning
skills: [storage-classes, reclaim-policies]
pages: [storage-classes]
docs:
  - title: Storage Classes
    url: https://kubernetes.io/docs/concepts/storage/storage-classes/
    search: storage class
    section: StorageClass objects
  - title: Change the Reclaim Policy of a PersistentVolume
    url: https://kubernetes.io/docs/tasks/administer-cluster/change-pv-reclaim-policy/
    search: change reclaim policy
    section: Changing the reclaim policy of a PersistentVolume
difficulty: 2
minutes: 6
kubernetes: current
namespace: __NS__
values:
  ns: [herbarium, arboretum]
  class: [collections, specimens]
task: |
  **Context**

  Volumes of the default StorageClass `__CLASS__` are deleted together with their PersistentVolumeClaims (PVCs). A new
  rule requires that their data be kept.

  **Task**

  1. Ensure that `__CLASS__` retains new volumes and allows volume expansion. Keep its name and all of its other settings.
     It must remain the default class.
  2. Ensure that the existing PersistentVolumes of this class are also retained when their PVCs are deleted.

  Do not delete any PVC or PersistentVolume. Do not modify the volumes of other classes.
passages:
  1: storage-classes#overview
  2: access-modes#overview
hints:
  - items: [1]
    text: The reclaim policy of a StorageClass is immutable. Deleting a class does not affect its existing volumes.
  - items: [1]
    text: Save the class as YAML, edit the file, and run `kubectl replace --force`.
  - items: [2]
    text: A PersistentVolume gets its reclaim policy when it is provisioned. Patch `spec.persistentVolumeReclaimPolicy` on each one.
prepare:
  - kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class=false --overwrite
  - kubectl create -f plants.yaml
  - settle
  - kubectl exec -n __NS__ deployment/catalog -- sh -c 'echo fern > /srv/scans/index.txt; echo Polypodium > /srv/labels/index.txt'
checks:
  - id: class
    kind: object
    title: The StorageClass retains its volumes
    why: By default, a provisioned volume and its data are deleted together with the PVC.
    weight: 25
    items: [1]
    skills: [storage-classes]
    resource: storageclasses.storage.k8s.io
    name: __CLASS__
    conditions:
      - that: object.reclaimPolicy == "Retain"
        expect: the reclaim policy Retain
  - id: expansion
    kind: object
    title: The StorageClass allows expansion
    why: The API server rejects a larger storage request unless the class allows expansion.
    weight: 15
    items: [1]
    skills: [storage-classes]
    resource: storageclasses.storage.k8s.io
    name: __CLASS__
    conditions:
      - that: object.?allowVolumeExpansion.orValue(false)
        expect: volume expansion is allowed
        found: '"it is not allowed"'
  - id: existing
    kind: object
    title: The existing volumes of the class are retained
    why: A PersistentVolume keeps the reclaim policy that its class had when it was provisioned.
    weight: 35
    items: [2]
    skills: [reclaim-policies]
    resource: persistentvolumes
    conditions:
      - that: objects.filter(v, v.spec.?storageClassName.orValue("") == "__CLASS__" && v.spec.persistentVolumeReclaimPolicy != "Retain").map(v, v.metadata.name) == []
        expect: no volume of the class __CLASS__ that is deleted with its PVC
  - id: other-classes
    kind: absent
    title: The volumes of other classes are unchanged
    why: Retained scratch volumes must be cleaned up by hand, or they fill the disk.
    weight: 5
    resource: persistentvolumes
    with:
      original: {resource: persistentvolumes, when: start}
    where: >-
      original.exists(v, v.metadata.uid == object.metadata.uid && v.spec.?storageClassName.orValue("") != "__CLASS__" &&
      (v.spec != object.spec || v.metadata.?labels.orValue({}) != object.metadata.?labels.orValue({}) || object.spec.persistentVolumeReclaimPolicy != "Delete"))
    expect: no changed volume of another class
  - id: not-deleted
    kind: history
    title: No PersistentVolume or PVC was deleted
    why: Deleting a PVC destroys its data if the volume has the reclaim policy Delete.
    weight: 5
    resource: persistentvolumes
    with:
      claims: {resource: persistentvolumeclaims, namespace: __NS__}
    always:
      - that: >-
          begin.all(b, objects.exists(v, v.metadata.uid == b.metadata.uid && !has(v.metadata.deletionTimestamp)) &&
          claims.exists(c, c.metadata.uid == b.spec.claimRef.uid && !has(c.metadata.deletionTimestamp)))
        expect: all original PersistentVolumes and PVCs
        found: >-
          begin.filter(b, !objects.exists(v, v.metadata.uid == b.metadata.uid && !has(v.metadata.deletionTimestamp)) ||
          !claims.exists(c, c.metadata.uid == b.spec.claimRef.uid && !has(c.metadata.deletionTimestamp)))
          .map(b, "PVC " + b.spec.claimRef.name + " or its volume was deleted")
  - id: settings
    kind: object
    title: The class keeps its other settings
    why: A class that is recreated from an incomplete copy provisions different volumes, or is no longer the default.
    weight: 15
    items: [1]
    skills: [storage-classes]
    kept: true
    resource: storageclasses.storage.k8s.io
    name: __CLASS__
    conditions:
      - that: 'object.provisioner == "rancher.io/local-path" && object.volumeBindingMode == "WaitForFirstConsumer" && object.?parameters.?nodePath.orValue("no parameter nodePath") == "/opt/local-path-provisioner"'
        expect: the original provisioner, binding mode and parameters
        main: true
      - that: >-
          object.?parameters.orValue({}).filter(key, key != "nodePath").map(key, "parameters." + key) +
          ["allowedTopologies", "mountOptions"].filter(key, key in object) == []
        expect: no additional settings
        main: true
      - that: >-
          ["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"].exists(key, object.metadata.?annotations[?key].orValue("") == "true")
        expect: the class is marked as default
        main: true
        found: '"it is not marked as default"'
explanation: |
  The provisioner copies the reclaim policy of a StorageClass to each new PersistentVolume, so a new policy in the class
  does not affect existing volumes. Deleting a class is safe: volumes and PVCs refer to it only by name, and stay bound.
