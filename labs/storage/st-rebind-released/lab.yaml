# yaml-language-server: $schema=../../lab.schema.json
id: st-rebind-released
title: Reuse a Released PersistentVolume
domain: storage
competency: Manage persistent volumes and persistent volume claims
skills: [persistent-volumes, reclaim-policies]
docs:
  - title: Persistent Volumes
    url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    search: persistent volumes
    section: Reserving a PersistentVolume
  - title: Persistent Volumes
    url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    search: persistent volumes
    section: Claims As Volumes
difficulty: 3
minutes: 9
kubernetes: current
namespace: __SPACE__
values:
  space: [ledger, counting, cashbook]
  disk: [ledger-disk, till-disk]
  claim: [ledger-data, ledger-store]
  record: ['1867;ropes;214', '1902;lamps;77', '1911;sails;350']
given: [deploy.yaml]
task: |
  **Context**

  The database `ledger` in namespace `__SPACE__` and its PersistentVolumeClaim (PVC) were deleted by accident. The
  PersistentVolume `__DISK__` still holds the data and is in the `Released` state.

  **Task**

  1. Create a PVC named `__CLAIM__` in `__SPACE__` that requests `400Mi` with the access mode `ReadWriteOnce`. Ensure
     that it binds to `__DISK__`.
  2. Create the Deployment from `~/deploy.yaml`, with the PVC mounted at `/var/ledger`.
  3. Ensure that the Pod is running and can read the existing `records.csv`.

  Do not delete or recreate the PersistentVolume, and do not change its reclaim policy, class, capacity, access modes or
  path.
passages:
  1: persistent-volumes#bind-to-a-specific-volume
  2: persistent-volumes#overview
hints:
  - items: [1]
    text: Compare `kubectl get pv __DISK__ -o yaml` with the PVC. A volume binds only if its `claimRef` and its class allow it.
  - items: [1]
    text: A PersistentVolume cannot bind again while `spec.claimRef` contains the UID of the deleted PVC. Remove it with `kubectl edit pv` or a patch.
  - items: [1]
    text: 'The volume has no StorageClass, but a PVC that omits the field gets the default class. Set `storageClassName: ""` and `volumeName: __DISK__`.'
prepare:
  - kubectl apply -f before.yaml
  - sleep 20
  - kubectl delete pod old-ledger -n __SPACE__
  - kubectl delete pvc old-ledger -n __SPACE__
checks:
  - id: bound
    kind: converge
    title: PVC __CLAIM__ is bound to __DISK__
    why: If the PVC binds to a different volume, the database starts with an empty directory and reports no error.
    weight: 30
    items: [1]
    skills: [persistent-volumes, reclaim-policies]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: __CLAIM__
    conditions:
      - that: object.status.phase == "Bound"
        expect: status Bound
      - that: object.spec.volumeName == "__DISK__"
        expect: PersistentVolume __DISK__
        main: true
        found: 'object.spec.?volumeName.orValue("") == "" ? "no PersistentVolume" : "PersistentVolume " + object.spec.volumeName'
      - that: quantity(object.spec.resources.requests.storage).compareTo(quantity("400Mi")) == 0
        expect: a request of 400Mi
        found: object.spec.resources.requests.storage
  - id: running
    kind: object
    title: Deployment ledger mounts the PVC
    why: The data is only available to the application when the PVC is mounted at its data directory.
    weight: 20
    items: [2]
    skills: [persistent-volumes]
    resource: deployments.apps
    namespace: __SPACE__
    name: ledger
    conditions:
      - that: >-
          volumes(object).exists(v, v.claimName == "__CLAIM__" &&
          volumeMounts(mainContainer(object, "ledger")).exists(m, m.name == v.name &&
          m.mountPath == "/var/ledger"))
        expect: PVC __CLAIM__ mounted at /var/ledger
        found: describeMounts(object)
  - id: available
    kind: converge
    title: The Pod is running
    why: A Pod stays Pending until all of its PVCs are bound.
    weight: 5
    items: [3]
    after: [1, 2]
    skills: [persistent-volumes]
    resource: deployments.apps
    namespace: __SPACE__
    name: ledger
    within: 60
    conditions:
      - that: replicas(object).available == 1
        expect: 1 available replica
        found: replicas(object).available
  - id: records
    kind: converge
    title: The database can read the existing records
    why: A database that starts empty looks healthy and accepts new writes, which makes recovery harder.
    weight: 25
    items: [3]
    after: [1, 2]
    skills: [persistent-volumes]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: __CLAIM__
    first:
      - sleep 20
      - run: kubectl exec -n __SPACE__ deployment/ledger -- grep -q "__RECORD__" /var/ledger/records.csv
        expect: a running ledger Pod that can read the original /var/ledger/records.csv
        found: no Pod is running, or the file is missing or changed
    conditions:
      - that: object.spec.volumeName == "__DISK__"
        expect: the records on PersistentVolume __DISK__
        found: 'object.spec.?volumeName.orValue("") == "" ? "no PersistentVolume" : "PersistentVolume " + object.spec.volumeName'
  - id: volume-kept
    kind: unchanged
    title: The original PersistentVolume and its settings are kept
    why: Without the Retain policy, the next accidental deletion of the PVC would also delete the data.
    weight: 20
    resource: persistentvolumes
    name: __DISK__
    fields: [spec.persistentVolumeReclaimPolicy, spec.hostPath, spec.capacity, spec.accessModes, spec.storageClassName]
    objects:
      - {resource: persistentvolumes, name: __DISK__, fields: []}
explanation: |
  `claimRef` identifies the PVC that a PersistentVolume is bound to, including its UID. When that PVC is deleted, a
  retained volume becomes `Released` and does not bind to another PVC, even one with the same name, because it may
  contain private data.
