# yaml-language-server: $schema=../../lab.schema.json
id: st-reclaim-before-delete
title: Move a PersistentVolume to another namespace
domain: storage
competency: Configure volume types, access modes and reclaim policies
skills: [reclaim-policies, persistent-volumes]
pages: [access-modes, persistent-volumes]
docs:
  - title: Change the Reclaim Policy of a PersistentVolume
    url: https://kubernetes.io/docs/tasks/administer-cluster/change-pv-reclaim-policy/
    search: change reclaim policy
    section: Changing the reclaim policy of a PersistentVolume
  - title: Persistent Volumes
    url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    search: persistent volumes
    section: Reserving a PersistentVolume
difficulty: 2
minutes: 6
kubernetes: current
namespace: __OLD__
values:
  old: [abbey, cloister, priory]
  new: [vault, crypt, library]
  size: [250Mi, 500Mi]
  record: [in the year of the flood, the bell was cast, three kings came by]
task: |
  **Context**

  The Deployment `chronicle` in namespace `__OLD__` is being decommissioned. Its data is on a dynamically provisioned
  PersistentVolume (PV) that is bound to the PersistentVolumeClaim (PVC) `annals`. The data must be preserved.

  **Task**

  1. Ensure that the PV is kept whenever its PVC is deleted.
  2. Delete the Deployment `chronicle` and the PVC `annals`.
  3. Create a PVC named `archive` in namespace `__NEW__` that requests `__SIZE__` with the access mode `ReadWriteOnce`.
     Ensure that it binds to the same PV, and that the data is still there.

  Do not delete or recreate the PV.
passages:
  1: access-modes#overview
  2: kubectl#update-and-delete-objects
  3: persistent-volumes#bind-to-a-specific-volume
hints:
  - items: [1]
    text: Check the reclaim policy in `kubectl get pv`. What would happen to the volume if you deleted the PVC now?
  - items: [1, 2]
    text: Patch the reclaim policy first, then delete the Deployment, and then the PVC. A PVC stays in `Terminating` while a Pod uses it.
  - items: [3]
    text: Remove `spec.claimRef` from the `Released` volume. In the new PVC, set `volumeName` and the same `storageClassName` as the volume.
prepare:
  - kubectl apply -f before.yaml
checks:
  - id: archive
    kind: converge
    title: PVC archive is bound to the original volume
    why: Pods can only mount a PersistentVolume through a bound PVC in their own namespace.
    weight: 25
    items: [3]
    after: [1, 2]
    skills: [reclaim-policies, persistent-volumes]
    resource: persistentvolumeclaims
    namespace: __NEW__
    name: archive
    with:
      volumes: {resource: persistentvolumes}
    conditions:
      - that: object.status.phase == "Bound"
        expect: status Bound
      - that: volumes.exists(v, v.metadata.name == object.spec.?volumeName.orValue("") && v.spec.?hostPath.?path.orValue("").endsWith(["/" + v.metadata.name, "__OLD__", "annals"].join("_")))
        expect: the PersistentVolume that was provisioned for PVC annals
        found: 'object.spec.?volumeName.orValue("") == "" ? "no PersistentVolume" : "PersistentVolume " + object.spec.volumeName'
      - that: quantity(object.spec.resources.requests.storage).compareTo(quantity("__SIZE__")) == 0 && object.spec.accessModes == ["ReadWriteOnce"]
        expect: a request of __SIZE__ with access mode ReadWriteOnce
        found: object.spec.resources.requests.storage + " with access mode " + object.spec.accessModes.join(", ")
  - id: content
    kind: converge
    title: The original data is readable through PVC archive
    why: A PVC can be Bound to an empty volume, so only reading the data shows that it was preserved.
    weight: 25
    items: [3]
    after: [1, 2]
    skills: [persistent-volumes]
    resource: pods
    namespace: __NEW__
    name: reading-room
    first:
      - run: kubectl apply -f probe.yaml
        expect: a Pod that mounts PVC archive can be created in namespace __NEW__
        found: the API server rejects the Pod
      - sleep 60
      - run: kubectl exec -n __NEW__ reading-room -- grep -q "__RECORD__" /data/first.txt
        expect: a Pod that mounts PVC archive can read the original first.txt
        found: the PVC cannot be mounted, or the file is missing or changed
    conditions:
      - that: object.status.phase == "Running"
        expect: a Running Pod that mounts PVC archive
  - id: policy
    kind: object
    title: The volume is kept when its PVC is deleted
    why: With the reclaim policy Delete, deleting the PVC permanently deletes the data.
    weight: 25
    items: [1]
    skills: [reclaim-policies]
    resource: persistentvolumes
    with:
      original: {resource: persistentvolumeclaims, namespace: __OLD__, name: annals, when: start}
    conditions:
      - that: objects.filter(v, v.metadata.name == original.spec.volumeName).map(v, v.spec.persistentVolumeReclaimPolicy) == ["Retain"]
        expect: the original PersistentVolume with the reclaim policy Retain
  - id: same-volume
    kind: history
    title: The PersistentVolume was never deleted
    why: Deleting a PersistentVolume can delete its storage, and a new object with the same name does not restore the data.
    weight: 10
    resource: persistentvolumes
    always:
      - that: begin.all(b, objects.exists(o, o.metadata.uid == b.metadata.uid && !has(o.metadata.deletionTimestamp)))
        expect: the original PersistentVolume
        found: '"the PersistentVolume was deleted"'
  - id: no-deployment
    kind: absent
    title: Deployment chronicle is deleted
    why: A PVC stays in Terminating for as long as a Pod uses it.
    weight: 5
    items: [2]
    skills: [persistent-volumes]
    resource: deployments.apps
    namespace: __OLD__
    name: chronicle
    expect: no Deployment named chronicle
    goal: true
  - id: no-claim
    kind: absent
    title: PVC annals is deleted
    why: A PersistentVolume can only be bound to one PVC at a time.
    weight: 10
    items: [2]
    skills: [persistent-volumes]
    resource: persistentvolumeclaims
    namespace: __OLD__
    name: annals
    expect: no PVC named annals
    goal: true
explanation: |
  A dynamically provisioned PersistentVolume inherits the reclaim policy of its StorageClass, which is usually `Delete`.
  The order therefore matters: once the PVC is deleted, the data is gone. PersistentVolumes are cluster-scoped, so the
  next PVC can be in any namespace.
