# yaml-language-server: $schema=../../lab.schema.json
id: st-dynamic-retain
title: Provision a volume with the Retain policy
domain: storage
competency: Implement storage classes and dynamic volume provisioning
skills: [storage-classes, reclaim-policies]
docs:
  - title: Storage Classes
    url: https://kubernetes.io/docs/concepts/storage/storage-classes/
    search: storage class
    section: StorageClass objects
  - {title: Dynamic Volume Provisioning, url: https://kubernetes.io/docs/concepts/storage/dynamic-provisioning/}
  - title: Persistent Volumes
    url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    search: persistent volumes
    section: PersistentVolumeClaims
difficulty: 2
minutes: 6
kubernetes: current
namespace: __SPACE__
values:
  space: [memoir, journal, logbook]
  class: [keepsafe, hold, strongroom]
  claim: [diary-data, diary-pages]
  size: [300Mi, 400Mi]
  mount: [/var/diary, /srv/pages]
task: |
  **Context**

  The Deployment `diary` in namespace `__SPACE__` writes to an emptyDir volume at `__MOUNT__` and loses its data
  whenever its Pod is replaced.

  **Task**

  1. Create a StorageClass named `__CLASS__` with the provisioner `rancher.io/local-path`. It must allow volume
     expansion, delay binding until a Pod uses the volume, and retain volumes after their PersistentVolumeClaim (PVC) is
     deleted.
  2. Create a PVC named `__CLAIM__` in `__SPACE__` that requests `__SIZE__` of this class with the access mode
     `ReadWriteOnce`.
  3. Update the Deployment to persist `__MOUNT__` on this PVC instead of the emptyDir volume. Ensure that its Pod is
     running.
passages:
  1: storage-classes#overview
  2: storage-classes#overview
  3: storage-classes#overview
hints:
  - items: [1]
    text: '`kubectl explain storageclass` lists the fields for the reclaim policy, volume expansion and the binding mode.'
  - items: [2, 3]
    text: 'With `volumeBindingMode: WaitForFirstConsumer`, the PVC stays `Pending` until a Pod uses it. This is expected.'
  - items: [3]
    text: 'Run `kubectl edit deployment diary -n __SPACE__` and replace `emptyDir: {}` with `persistentVolumeClaim: {claimName: __CLAIM__}`. The volume mount does not need to change.'
prepare:
  - kubectl apply -f diary.yaml
checks:
  - id: class
    kind: object
    title: The StorageClass has the required provisioner
    why: The provisioner creates the volumes of the class.
    weight: 5
    items: [1]
    skills: [storage-classes, reclaim-policies]
    resource: storageclasses.storage.k8s.io
    name: __CLASS__
    conditions:
      - that: object.provisioner == "rancher.io/local-path"
        expect: the provisioner rancher.io/local-path
  - id: reclaim
    kind: object
    title: The StorageClass retains its volumes
    why: By default, a provisioned volume and its data are deleted together with the PVC.
    weight: 25
    items: [1]
    skills: [storage-classes, reclaim-policies]
    resource: storageclasses.storage.k8s.io
    name: __CLASS__
    conditions:
      - that: object.reclaimPolicy == "Retain"
        expect: the reclaim policy Retain
  - id: expansion
    kind: object
    title: The StorageClass allows expansion
    why: The API server rejects a larger storage request unless the class allows expansion.
    weight: 5
    items: [1]
    skills: [storage-classes, reclaim-policies]
    resource: storageclasses.storage.k8s.io
    name: __CLASS__
    conditions:
      - that: object.?allowVolumeExpansion.orValue(false)
        expect: volume expansion allowed
        found: '"volume expansion is not allowed"'
  - id: binding
    kind: object
    title: The StorageClass delays binding
    why: With immediate binding, a volume is provisioned before the node of its Pod is known.
    weight: 5
    items: [1]
    skills: [storage-classes, reclaim-policies]
    resource: storageclasses.storage.k8s.io
    name: __CLASS__
    conditions:
      - that: object.volumeBindingMode == "WaitForFirstConsumer"
        expect: a binding mode that waits for a Pod to use the PVC
        found: '"volumeBindingMode: " + object.volumeBindingMode'
  - id: retained
    kind: object
    title: The volumes of the class are retained
    why: A volume keeps the reclaim policy that its class had when it was provisioned.
    weight: 10
    items: [1]
    skills: [storage-classes, reclaim-policies]
    kept: true
    resource: persistentvolumes
    conditions:
      - that: >-
          objects.filter(v, v.spec.?storageClassName.orValue("") == "__CLASS__" &&
          v.spec.persistentVolumeReclaimPolicy != "Retain").map(v, v.metadata.name + " with " +
          v.spec.persistentVolumeReclaimPolicy) == []
        expect: only PersistentVolumes with the reclaim policy Retain
  - id: claim
    kind: object
    title: PVC __CLAIM__ has the required settings
    why: The reclaim policy of the bound PersistentVolume determines whether the data survives the deletion of the PVC.
    weight: 15
    items: [2]
    skills: [storage-classes, reclaim-policies]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: __CLAIM__
    conditions:
      - that: object.spec.storageClassName == "__CLASS__"
        expect: StorageClass __CLASS__
        found: 'object.spec.?storageClassName.orValue("") == "" ? "no StorageClass" : "StorageClass " + object.spec.storageClassName'
      - that: object.spec.accessModes == ["ReadWriteOnce"]
        expect: the access mode ReadWriteOnce
      - that: quantity(object.spec.resources.requests.storage).compareTo(quantity("__SIZE__")) == 0
        expect: a request of __SIZE__
        found: object.spec.resources.requests.storage
  - id: mounted
    kind: converge
    title: Deployment diary is running with the PVC
    why: Data is only persisted if the PVC is mounted at the directory that the container writes to.
    weight: 15
    items: [3]
    after: [1, 2]
    skills: [storage-classes]
    resource: deployments.apps
    namespace: __SPACE__
    name: diary
    within: 60
    conditions:
      - that: rolloutComplete(object, 1)
        expect: 1 replica that is available and up to date
        found: describeRollout(object)
      - that: >-
          volumes(object).exists(v, v.claimName == "__CLAIM__" &&
          mainContainer(object, "writer").volumeMounts.exists(m, m.name == v.name &&
          cleanPath(m.mountPath) == "__MOUNT__"))
        expect: PVC __CLAIM__ mounted at __MOUNT__
        main: true
        found: describeMounts(object)
  - id: survives
    kind: converge
    title: Data persists when the Pod is replaced
    why: Pods are replaced during every rollout and node drain, and their emptyDir volumes are deleted with them.
    weight: 20
    items: [3]
    after: [1, 2]
    skills: [storage-classes]
    resource: deployments.apps
    namespace: __SPACE__
    name: diary
    first:
      - sleep 40
      - run: kubectl exec -n __SPACE__ deployment/diary -- sh -c "echo kept > __MOUNT__/kept.txt"
        expect: a running diary Pod that can write to __MOUNT__
        found: no Pod is running, or the directory is missing or read-only
      - kubectl delete pod -n __SPACE__ -l app=diary
      - sleep 40
      - run: kubectl exec -n __SPACE__ deployment/diary -- grep -q kept __MOUNT__/kept.txt
        expect: a file in __MOUNT__ still exists after the Pod is replaced
        found: the file is lost, or the new Pod does not start
    conditions:
      - that: replicas(object).available == 1
        expect: 1 available replica after the Pod is replaced
        found: replicas(object).available
explanation: |
  The `reclaimPolicy` of a StorageClass is copied to each PersistentVolume when it is provisioned, so it must be correct
  before the PVC is bound. After that, you can only change it on the PersistentVolume itself. The default policy is
  `Delete`.
