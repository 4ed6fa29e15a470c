# yaml-language-server: $schema=../../lab.schema.json
id: st-expand-claim
title: Expand a PersistentVolumeClaim
domain: storage
competency: Implement storage classes and dynamic volume provisioning
skills: [storage-classes, persistent-volumes]
docs:
  - title: Persistent Volumes
    url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
    search: persistent volumes
    section: Expanding Persistent Volumes Claims
  - {title: Storage Classes, url: https://kubernetes.io/docs/concepts/storage/storage-classes/}
difficulty: 2
minutes: 5
kubernetes: current
namespace: __SPACE__
values:
  space: [vineyard, orchard, cellars]
  class: [rack, shelving, boards]
  claim: [cellar, vault, cask-room]
  size: [3Gi, 4Gi, 2500Mi]
  year: [1987, 1992, 2004]
task: |
  **Context**

  The Deployment `vintner` in namespace `__SPACE__` needs more space on its `1Gi` PersistentVolumeClaim (PVC)
  `__CLAIM__`, which uses the StorageClass `__CLASS__`. The volume resizer will be installed later, so the reported
  capacity will not change yet.

  **Task**

  1. Ensure that existing and future PVCs of the StorageClass `__CLASS__` can be expanded.
  2. Increase the storage request of the PVC `__CLAIM__` to `__SIZE__`.
  3. Ensure that `vintner` is still running with this PVC and its data.

  Do not delete or recreate the PVC.
passages:
  1: storage-classes#expand-a-volume
  2: storage-classes#expand-a-volume
  3: storage-classes#expand-a-volume
hints:
  - items: [1]
    text: Try to increase the storage request of the PVC and read the error from the API server.
  - items: [1]
    text: One field of the StorageClass controls expansion, and unlike most of its fields, it is mutable. See `kubectl explain storageclass`.
  - items: [1, 2]
    text: Run `kubectl patch storageclass __CLASS__ -p '{"allowVolumeExpansion":true}'`, then increase `spec.resources.requests.storage` with `kubectl edit pvc`.
prepare:
  - kubectl apply -f before.yaml
checks:
  - id: request
    kind: object
    title: PVC __CLAIM__ requests __SIZE__
    why: The resizer only expands a volume when the request of its PVC exceeds the current capacity.
    weight: 45
    items: [2]
    after: [1]
    waitsWhile: '!storageClass.?allowVolumeExpansion.orValue(false)'
    with:
      storageClass: {resource: storageclasses.storage.k8s.io, name: __CLASS__}
    skills: [persistent-volumes]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: __CLAIM__
    conditions:
      - that: quantity(object.spec.resources.requests.storage).compareTo(quantity("__SIZE__")) == 0
        expect: a request of __SIZE__
        found: object.spec.resources.requests.storage
      - that: object.spec.storageClassName == "__CLASS__"
        expect: StorageClass __CLASS__
        found: 'object.spec.?storageClassName.orValue("") == "" ? "no StorageClass" : "StorageClass " + object.spec.storageClassName'
  - id: class
    kind: converge
    title: Other PVCs of StorageClass __CLASS__ can be expanded
    why: The API server rejects a larger storage request unless the StorageClass of the PVC allows expansion.
    weight: 35
    items: [1]
    skills: [storage-classes]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: another
    first:
      - run: kubectl apply -f probe.yaml
        expect: a new PVC and Pod can be created in namespace __SPACE__
        found: the API server rejects them
      - sleep 20
      - run: 'kubectl patch pvc another -n __SPACE__ -p ''{"spec":{"resources":{"requests":{"storage":"200Mi"}}}}'''
        expect: a new PVC of StorageClass __CLASS__ can be expanded
        found: the API server rejects the larger request
    conditions:
      - that: object.spec.resources.requests.storage == "200Mi"
        expect: a new PVC expanded to 200Mi
  - id: same-claim
    kind: unchanged
    title: The PVC is still bound to its original volume
    why: A recreated PVC gets a new, empty volume, and the original volume is deleted with its data.
    weight: 10
    maxPoints: 45
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: __CLAIM__
    fields: [spec.volumeName]
    objects:
      - {resource: persistentvolumeclaims, namespace: __SPACE__, name: __CLAIM__, fields: []}
  - id: content
    kind: converge
    title: vintner is running with its data
    why: Expanding a PVC in place keeps its data and does not require stopping the application.
    weight: 10
    items: [3]
    skills: [persistent-volumes]
    kept: true
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: __CLAIM__
    with:
      original: {resource: persistentvolumeclaims, namespace: __SPACE__, name: __CLAIM__, when: start}
      vintner: {resource: deployments.apps, namespace: __SPACE__, name: vintner}
    first:
      - sleep 40
      - run: kubectl exec -n __SPACE__ deployment/vintner -- grep -q "vintage __YEAR__" /bottles/list.txt
        expect: a running vintner Pod with its original data in /bottles
        found: no Pod is running, or /bottles/list.txt is missing or changed
    conditions:
      - that: >-
          vintner != null && replicas(vintner).available == 1 && volumes(vintner).exists(v, v.claimName == "__CLAIM__")
        expect: 1 available replica of vintner that uses PVC __CLAIM__
        found: 'vintner == null ? "no Deployment named vintner" : string(replicas(vintner).available) + " available, using the PVCs [" + volumes(vintner).filter(v, has(v.persistentVolumeClaim)).map(v, v.persistentVolumeClaim.claimName).join(", ") + "]"'
      - that: object.spec.volumeName == original.spec.volumeName
        expect: the original volume, which has the data
exemptions:
  - {proof: findings, scripts: [expansion-disabled-again.sh], reason: The check expands a new PVC and shows the error of the API server.}
explanation: |
  After you increase the request, the driver's resizer expands the volume and updates the PersistentVolume and the
  `status.capacity` of the PVC. Editing the capacity of the PersistentVolume manually does not resize the storage. A
  volume can never shrink.
