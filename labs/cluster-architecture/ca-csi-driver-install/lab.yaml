# yaml-language-server: $schema=../../lab.schema.json
id: ca-csi-driver-install
title: Install a CSI driver and create a StorageClass
domain: cluster-architecture
competency: Understand extension interfaces (CNI, CSI, CRI, etc.)
skills: [extension-interfaces, storage-classes]
pages: [extension-interfaces, storage-classes]
docs:
  - title: Storage Classes
    url: https://kubernetes.io/docs/concepts/storage/storage-classes/
    search: storage class
    section: StorageClass objects
  - {title: Dynamic Volume Provisioning, url: https://kubernetes.io/docs/concepts/storage/dynamic-provisioning/}
difficulty: 2
minutes: 8
kubernetes: current
namespace: treasury
values:
  kind: [gold, silver]
given: [csi/1-driver.yaml, csi/2-rights.yaml, csi/3-plugin.yaml]
task: |
  **Context**

  The PersistentVolumeClaim (PVC) `coins` in namespace `treasury` is `Pending` because its StorageClass does not exist.
  The manifests for the CSI driver that it needs are in `~/csi`.

  **Task**

  1. Install the CSI driver. Ensure that it is registered on both worker nodes.
  2. Create the StorageClass `vault-fast` for this driver, with the single parameter `kind: __KIND__`. Volumes must be
     retained when their PVC is deleted.
  3. Ensure that the PVC is bound and that the Deployment `counter`, which mounts it, is available.

  Do not modify or recreate the PVC. Do not create a PersistentVolume manually.
passages:
  1: extension-interfaces#storage-drivers
  2: storage-classes#overview
  3: persistent-volumes#if-a-pvc-stays-pending
hints:
  - items: [1]
    text: '`kubectl apply -f csi` applies every manifest in the directory. Verify the result with `kubectl get csidriver,csinode`.'
  - items: [2]
    text: The `provisioner` of a StorageClass must be exactly the name of the CSIDriver.
  - items: [2, 3]
    text: 'Set `provisioner`, `parameters` and `reclaimPolicy: Retain` at the top level of the StorageClass. If the PVC stays `Pending`, read the events in `kubectl describe pvc coins -n treasury`.'
prepare:
  - kubectl apply -f treasury.yaml
checks:
  - id: driver
    kind: converge
    title: The driver is registered on both worker nodes
    why: The kubelet cannot mount a CSI volume on a node where the driver is not registered.
    weight: 30
    items: [1]
    skills: [extension-interfaces]
    resource: csidrivers.storage.k8s.io
    name: vault.csi.example.com
    within: 60
    with:
      nodes: {resource: csinodes.storage.k8s.io}
    conditions:
      - that: '["node01", "node02"].all(name, nodes.exists(n, n.metadata.name == name && n.spec.drivers != null && n.spec.drivers.exists(d, d.name == "vault.csi.example.com")))'
        expect: vault.csi.example.com registered on node01 and node02
        found: '["node01", "node02"].filter(name, !nodes.exists(n, n.metadata.name == name && n.spec.drivers != null && n.spec.drivers.exists(d, d.name == "vault.csi.example.com"))).map(name, "not registered on " + name)'
  - id: class
    kind: object
    title: The StorageClass has the required provisioner and parameter
    why: The provisioner and parameters decide which volumes are created, and the Delete policy removes data along with the PVC.
    weight: 20
    items: [2]
    skills: [storage-classes]
    resource: storageclasses.storage.k8s.io
    name: vault-fast
    conditions:
      - that: object.provisioner == "vault.csi.example.com"
        expect: provisioner vault.csi.example.com
        main: true
        found: object.provisioner
      - that: object.?parameters.orValue({}) == {"kind":"__KIND__"}
        expect: 'the single parameter kind: __KIND__'
        main: true
        found: object.?parameters.orValue({})
  - id: reclaim
    kind: object
    title: The StorageClass retains its volumes
    why: By default, a provisioned volume and its data are deleted together with the PVC.
    weight: 10
    items: [2]
    skills: [storage-classes]
    resource: storageclasses.storage.k8s.io
    name: vault-fast
    conditions:
      - that: object.reclaimPolicy == "Retain"
        expect: reclaim policy Retain
        found: object.reclaimPolicy
  - id: volume
    kind: converge
    title: The PVC is bound and the Pod is running
    why: Dynamic provisioning serves every future PVC, whereas a manually created PersistentVolume serves only one.
    weight: 25
    items: [3]
    after: [1, 2]
    skills: [extension-interfaces, storage-classes]
    resource: deployments.apps
    namespace: treasury
    name: counter
    within: 120
    with:
      claim: {resource: persistentvolumeclaims, namespace: treasury, name: coins}
    conditions:
      - that: volumes(object).exists(v, v.claimName == "coins")
        expect: the Deployment counter using the PVC coins
        found: describeMounts(object)
      - that: replicas(object).ready == 1
        expect: 1 ready replica of counter
        found: replicas(object).ready
      - that: claim.status.phase == "Bound"
        expect: the PVC coins with status Bound
  - id: retained
    kind: object
    title: The provisioned volume is retained
    why: A volume keeps the reclaim policy that its class had when it was provisioned.
    weight: 5
    items: [2]
    skills: [extension-interfaces, storage-classes]
    kept: true
    resource: deployments.apps
    namespace: treasury
    name: counter
    with:
      volumes: {resource: persistentvolumes}
    conditions:
      - that: volumes.filter(v, v.spec.?claimRef.?namespace.orValue("") == "treasury" && v.spec.claimRef.?name.orValue("") == "coins").all(v, v.spec.persistentVolumeReclaimPolicy == "Retain")
        expect: a PersistentVolume that is retained when the PVC coins is deleted
        found: '"its reclaim policy is Delete"'
  - id: claim
    kind: unchanged
    title: The PVC is unchanged, and no volume was created manually
    why: A Pending PVC is provisioned as soon as its StorageClass exists, so there is no need to recreate it.
    weight: 10
    resource: persistentvolumeclaims
    namespace: treasury
    name: coins
    fields: [metadata.uid, spec.storageClassName, spec.resources]
    objects:
      - {resource: persistentvolumeclaims, namespace: treasury, name: coins}
      - {resource: persistentvolumes, forbidNew: true}
exemptions:
  - proof: widening
    reason: The roles come from the driver's manifests, and the task does not restrict their permissions.
explanation: |
  A CSI driver runs in Pods together with sidecar containers. `node-driver-registrar` registers it with the kubelet, and
  `csi-provisioner` watches PVCs and calls the driver to create their volumes. The API server validates neither the
  `provisioner` nor the `parameters` of a StorageClass, so a typo shows up only in the PVC's events.
