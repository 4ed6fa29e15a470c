# yaml-language-server: $schema=../../lab.schema.json
id: st-wffc-local-volume
title: Use a local PersistentVolume
domain: storage
competency: Implement storage classes and dynamic volume provisioning
skills: [storage-classes, volumes, persistent-volumes]
pages: [storage-classes, access-modes]
docs:
  - title: Volume Types
    url: https://kubernetes.io/docs/reference/storage/volume-types/
    search: volume types
    section: local
  - title: Storage Classes
    url: https://kubernetes.io/docs/concepts/storage/storage-classes/
    search: storage class
    section: Local
difficulty: 2
minutes: 7
kubernetes: current
namespace: __SPACE__
values:
  space: [quarry, gravel, slate]
  claim: [quarry-data, stone-data]
  node: [node02, node01]
  volume: [fast-disk, quick-disk]
  serial: [SN-4471, SN-9203, SN-1188]
task: |
  **Context**

  Only `__NODE__` has a fast disk, mounted at `/mnt/fast`. The PersistentVolumeClaim (PVC) `__CLAIM__` in namespace
  `__SPACE__` is `Pending`.

  **Task**

  1. Create a StorageClass named `local-fast` that has no dynamic provisioning and delays binding until a Pod uses the
     PVC.
  2. Create a `local` PersistentVolume named `__VOLUME__` of this class for the disk, with a capacity of `2Gi`, the
     access mode `ReadWriteOnce` and the reclaim policy `Retain`.
  3. Create a Pod named `quarry-db` in `__SPACE__` that runs `sleep 1d` in the image `busybox:1.37` and mounts the PVC
     at `/data`.

  Do not set `nodeName`, `nodeSelector` or `affinity` on the Pod. Do not modify or recreate the PVC.
passages:
  1: storage-classes#static-provisioning
  2: access-modes#local-volumes
  3: persistent-volumes#overview
hints:
  - items: [1]
    text: The `provisioner` field is required. For a class without dynamic provisioning, use `kubernetes.io/no-provisioner`.
  - items: [2]
    text: A `local` volume requires node affinity. See `kubectl explain pv.spec.local` and `kubectl explain pv.spec.nodeAffinity`.
  - items: [2]
    text: 'In `nodeAffinity.required.nodeSelectorTerms`, use `matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [__NODE__]}]`.'
prepare:
  - kubectl apply -f before.yaml
  - sleep 20
  - kubectl delete pod setup -n __SPACE__
checks:
  - id: class
    kind: object
    title: StorageClass local-fast has the required settings
    why: With immediate binding, a PVC can bind to a local volume on a node where its Pod cannot be scheduled.
    weight: 20
    items: [1]
    skills: [storage-classes]
    resource: storageclasses.storage.k8s.io
    name: local-fast
    conditions:
      - that: object.provisioner == "kubernetes.io/no-provisioner"
        expect: a StorageClass without dynamic provisioning
        found: '"the provisioner " + object.provisioner'
      - that: object.volumeBindingMode == "WaitForFirstConsumer"
        expect: a binding mode that waits for a Pod to use the PVC
        main: true
        found: '"volumeBindingMode: " + object.volumeBindingMode'
  - id: volume
    kind: object
    title: PersistentVolume __VOLUME__ is a local volume on __NODE__
    why: The scheduler uses the node affinity of the volume to place Pods on the node that has the disk.
    weight: 35
    items: [2]
    skills: [persistent-volumes]
    resource: persistentvolumes
    name: __VOLUME__
    conditions:
      - that: cleanPath(object.spec.?local.?path.orValue("")) == "/mnt/fast"
        expect: a local volume with the path /mnt/fast
        found: 'has(object.spec.local) ? "the path " + object.spec.local.path : has(object.spec.hostPath) ? "a hostPath volume" : "a volume that is not of type local"'
      - that: >-
          size(nodeSelectorTerms(object)) > 0 && nodeSelectorTerms(object).all(t, requiresLabel(t,
          "kubernetes.io/hostname", "__NODE__"))
        expect: node affinity for the hostname __NODE__ only
        main: true
        found: nodeSelectorTerms(object).map(t, describeRequirements(t))
      - that: object.spec.storageClassName == "local-fast"
        expect: StorageClass local-fast
        found: 'object.spec.?storageClassName.orValue("") == "" ? "no StorageClass" : "StorageClass " + object.spec.storageClassName'
  - id: volume-settings
    kind: object
    title: The PersistentVolume has the required size, mode and policy
    why: The capacity and the access mode decide which PVCs can bind to the volume.
    weight: 10
    items: [2]
    skills: [persistent-volumes]
    resource: persistentvolumes
    name: __VOLUME__
    conditions:
      - that: quantity(object.spec.capacity.storage).compareTo(quantity("2Gi")) == 0 && object.spec.accessModes == ["ReadWriteOnce"]
        expect: a capacity of 2Gi with access mode ReadWriteOnce
        found: object.spec.capacity.storage + " with access mode " + object.spec.accessModes.join(", ")
      - that: object.spec.persistentVolumeReclaimPolicy == "Retain"
        expect: the reclaim policy Retain
  - id: running
    kind: converge
    title: Pod quarry-db is scheduled to the disk and uses the PVC
    why: The scheduler places the Pod on the node of the volume that its PVC binds to.
    weight: 25
    items: [3]
    after: [1, 2]
    skills: [volumes]
    resource: pods
    namespace: __SPACE__
    name: quarry-db
    with:
      claim: {resource: persistentvolumeclaims, namespace: __SPACE__, name: __CLAIM__}
    first:
      - sleep 60
      - run: kubectl exec -n __SPACE__ quarry-db -- grep -q __SERIAL__ /data/serial
        expect: a running Pod quarry-db with the disk of __NODE__ mounted at /data
        found: the Pod is not running, or /data is not that disk
    conditions:
      - that: object.status.phase == "Running" && nodeName(object) == "__NODE__"
        expect: a Running Pod on __NODE__
        found: object.status.phase + " on " + object.spec.?nodeName.orValue("no node")
      - that: >-
          mainContainer(object, "busybox").image.matches("^(docker[.]io/)?(library/)?busybox:1[.]37$") &&
          commandLine(mainContainer(object, "busybox")).join(" ").matches("^(/bin/)?(sh -c )?sleep (1d|24h|86400)$")
        expect: the image busybox:1.37 with the command [sleep 1d]
        found: mainContainer(object, "busybox").image + " with the command [" + commandLine(mainContainer(object, "busybox")).join(" ") + "]"
      - that: claim != null && claim.status.phase == "Bound" && claim.spec.volumeName == "__VOLUME__"
        expect: PVC __CLAIM__ bound to __VOLUME__
        found: 'claim == null ? "no PVC named __CLAIM__" : claim.status.phase == "Bound" ? "bound to " + claim.spec.volumeName : "status " + claim.status.phase'
  - id: unpinned
    kind: object
    title: The Pod does not select a node
    why: When the volume determines the node, the Pod spec does not need to change if the data moves to another node.
    weight: 5
    kept: true
    resource: pods
    namespace: __SPACE__
    name: quarry-db
    ifExists: true
    conditions:
      - that: '!has(object.spec.nodeSelector) && !has(object.spec.affinity) && !object.metadata.?managedFields.orValue([]).exists(m, m.manager.startsWith("kubectl") && "f:nodeName" in m.?fieldsV1[?"f:spec"].orValue({}))'
        expect: a Pod without nodeName, nodeSelector or affinity
        found: '"a Pod that sets " + (has(object.spec.nodeSelector) ? "nodeSelector" : has(object.spec.affinity) ? "affinity" : "nodeName")'
  - id: claim-kept
    kind: unchanged
    title: PVC __CLAIM__ is unchanged
    why: The PVC states what the application needs, so the storage must match the PVC rather than the reverse.
    weight: 5
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: __CLAIM__
    fields: [spec.storageClassName, spec.accessModes, spec.resources]
    objects:
      - {resource: persistentvolumeclaims, namespace: __SPACE__, name: __CLAIM__}
explanation: |
  With `Immediate` binding, a PVC is bound before its Pod is scheduled, so it can get a volume on a node where the Pod
  cannot run. With `WaitForFirstConsumer`, the scheduler chooses the node and the volume together. A `hostPath` volume
  without node affinity would refer to that path on whichever node runs the Pod.
