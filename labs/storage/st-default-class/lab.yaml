# yaml-language-server: $schema=../../lab.schema.json
id: st-default-class
title: Change the default StorageClass
domain: storage
competency: Implement storage classes and dynamic volume provisioning
skills: [storage-classes]
docs:
  - {title: Change the default StorageClass, url: https://kubernetes.io/docs/tasks/administer-cluster/change-default-storage-class/}
  - title: Storage Classes
    url: https://kubernetes.io/docs/concepts/storage/storage-classes/
    search: storage class
    section: StorageClass objects
difficulty: 1
minutes: 4
kubernetes: current
namespace: __SPACE__
values:
  space: [parcel, courier, postroom]
  class: [brisk, swift, rapid]
task: |
  **Context**

  The default StorageClass of the cluster is `slowdisk`.

  **Task**

  1. Create a StorageClass named `__CLASS__` with the provisioner `rancher.io/local-path`. Configure it to delay volume
     binding until a Pod uses the PersistentVolumeClaim.
  2. Make `__CLASS__` the only default StorageClass.

  Do not delete or recreate the existing StorageClasses. Do not modify or recreate the PersistentVolumeClaim `inbox`
  in namespace `__SPACE__`.
passages:
  1: storage-classes#overview
  2: storage-classes#default-storageclass
hints:
  - items: [2]
    text: '`kubectl get storageclass` marks the default. Inspect that StorageClass with `-o yaml` to see where this is set.'
  - items: [2]
    text: The default is set by the annotation `storageclass.kubernetes.io/is-default-class`, whose value is the string `"true"`.
  - items: [1]
    text: The new class needs a `volumeBindingMode`.
  - items: [2]
    text: Run `kubectl annotate storageclass slowdisk storageclass.kubernetes.io/is-default-class=false --overwrite`, and set the same annotation to `true` on the new class.
prepare:
  - kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class=false --overwrite
  - kubectl apply -f classes.yaml
checks:
  - id: class
    kind: object
    title: The StorageClass has the required provisioner
    why: The provisioner creates the volumes of the class.
    weight: 20
    items: [1]
    resource: storageclasses.storage.k8s.io
    name: __CLASS__
    conditions:
      - that: object.provisioner == "rancher.io/local-path"
        expect: the provisioner rancher.io/local-path
  - id: binding
    kind: object
    title: The StorageClass delays binding
    why: With immediate binding, a volume is provisioned before the node of its Pod is known.
    weight: 20
    items: [1]
    resource: storageclasses.storage.k8s.io
    name: __CLASS__
    conditions:
      - that: object.volumeBindingMode == "WaitForFirstConsumer"
        expect: a binding mode that waits for a Pod to use the PVC
        found: '"volumeBindingMode: " + object.volumeBindingMode'
  - id: marked
    kind: object
    title: StorageClass __CLASS__ is marked as default
    why: A PVC without a class gets only a class that has this annotation.
    weight: 5
    items: [2]
    after: [1]
    resource: storageclasses.storage.k8s.io
    name: __CLASS__
    conditions:
      - that: >-
          ["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"].exists(key, object.metadata.?annotations[?key].orValue("") == "true")
        expect: the annotation that marks the default StorageClass, set to "true"
        found: '"storageclass.kubernetes.io/is-default-class" in object.metadata.?annotations.orValue({}) ? "the value \"" + object.metadata.annotations["storageclass.kubernetes.io/is-default-class"] + "\"" : "no such annotation"'
  - id: only-one
    kind: absent
    title: No other StorageClass is marked as default
    why: If several StorageClasses are marked as default, the newest one is used, so the result depends on the creation order.
    weight: 35
    items: [2]
    resource: storageclasses.storage.k8s.io
    where: >-
      object.metadata.name != "__CLASS__" &&
      ["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"].exists(key, object.metadata.?annotations[?key].orValue("") == "true")
    expect: no default StorageClass other than __CLASS__
    goal: true
  - id: used
    kind: converge
    title: A new PVC without a class gets __CLASS__
    why: Once a PVC has a StorageClass, even as a default, it cannot be changed.
    weight: 5
    items: [2]
    after: [1]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: without-class
    first:
      - run: kubectl apply -f probe.yaml
        expect: a new PVC can be created in namespace __SPACE__
        found: the API server rejects the PVC
    conditions:
      - that: object.spec.storageClassName == "__CLASS__"
        expect: StorageClass __CLASS__ on a new PVC
        found: 'object.spec.?storageClassName.orValue("") == "" ? "no StorageClass" : "StorageClass " + object.spec.storageClassName'
  - id: old-class
    kind: unchanged
    title: StorageClass slowdisk still exists
    why: New PVCs that request a deleted StorageClass stay Pending because no volume is provisioned for them.
    weight: 5
    resource: storageclasses.storage.k8s.io
    name: slowdisk
    fields: [provisioner, reclaimPolicy, volumeBindingMode]
  - id: other-class
    kind: unchanged
    title: StorageClass local-path still exists
    why: Workloads that request this StorageClass by name need it to provision new volumes.
    weight: 5
    resource: storageclasses.storage.k8s.io
    name: local-path
    fields: [provisioner, reclaimPolicy, volumeBindingMode]
  - id: claim-kept
    kind: unchanged
    title: PVC inbox is unchanged
    why: The default only applies to PVCs without a class, and recreating an existing PVC can delete its data.
    weight: 5
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: inbox
    fields: [spec.accessModes, spec.resources, spec.storageClassName]
    objects:
      - {resource: persistentvolumeclaims, namespace: __SPACE__, name: inbox}
explanation: |
  An admission controller sets the default class on each new PVC that names no class. PVCs that already have a class
  keep it. If several classes are marked as the default, the newest one is used, so a leftover default can go unnoticed.
