# yaml-language-server: $schema=../../lab.schema.json
id: st-statefulset-rebind
title: Restore a StatefulSet's retained volumes
domain: storage
competency: Manage persistent volumes and persistent volume claims
skills: [persistent-volumes, reclaim-policies, daemonsets-statefulsets]
pages: [persistent-volumes]
docs:
  - {title: Persistent Volumes, url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/}
  - {title: StatefulSets, url: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: __NS__
values:
  ns: [atlas, maproom]
  volumes: [{first: shelf-c, second: shelf-a, foreign: shelf-b}, {first: shelf-b, second: shelf-c, foreign: shelf-a}]
given: [gazetteer.yaml]
task: |
  **Context**

  The StatefulSet `gazetteer` in namespace `__NS__` and its PersistentVolumeClaims were deleted. Each of its 2 replicas
  stored different data. Their PersistentVolumes were retained. A third PersistentVolume belonged to a PVC in another
  namespace.

  **Task**

  1. Recreate the StatefulSet from `~/gazetteer.yaml`.
  2. Ensure that both Pods are ready, and that each uses the same PersistentVolume as before.

  Do not edit the manifest. Do not delete any PersistentVolume, and do not modify the third one.
passages:
  1: persistent-volumes#bind-to-a-specific-volume
  2: persistent-volumes#bind-to-a-specific-volume
hints:
  - items: [2]
    text: '`kubectl get pv` still shows the PVC to which each Released volume was bound. The number in its name is the ordinal of the Pod.'
  - items: [2]
    text: A Released volume cannot be bound while its `claimRef` has the UID of the deleted PVC. Without any `claimRef`, it can be bound to either PVC.
  - items: [2]
    text: Remove only `spec.claimRef.uid` from the two volumes, and then apply the manifest.
prepare:
  - kubectl create -f before.yaml
  - >-
    ssh node01 'mkdir -p /srv/__FIRST__ /srv/__SECOND__ /srv/__FOREIGN__ && echo "places A to M" > /srv/__FIRST__/index &&
    echo "places N to Z" > /srv/__SECOND__/index && echo "test data" > /srv/__FOREIGN__/index'
  - settle
  - kubectl delete pvc --all -n __NS__
  - kubectl delete pvc --all -n __NS__-test
checks:
  - id: bound
    kind: converge
    title: Each replica has its original volume
    why: Any available volume of the right class and size can be bound, so the replicas can end up with each other's data.
    weight: 50
    items: [2]
    after: [1]
    skills: [persistent-volumes, reclaim-policies]
    resource: persistentvolumeclaims
    namespace: __NS__
    conditions:
      - that: objects.exists(c, c.metadata.name == "data-gazetteer-0" && c.status.phase == "Bound" && c.spec.volumeName == "__FIRST__")
        expect: data-gazetteer-0 bound to its original volume
        main: true
        found: '(objects.filter(c, c.metadata.name == "data-gazetteer-0").map(c, c.status.phase == "Bound" ? "bound to " + c.spec.volumeName : c.status.phase) + ["no such PVC"])[0]'
      - that: objects.exists(c, c.metadata.name == "data-gazetteer-1" && c.status.phase == "Bound" && c.spec.volumeName == "__SECOND__")
        expect: data-gazetteer-1 bound to its original volume
        main: true
        found: '(objects.filter(c, c.metadata.name == "data-gazetteer-1").map(c, c.status.phase == "Bound" ? "bound to " + c.spec.volumeName : c.status.phase) + ["no such PVC"])[0]'
  - id: ready
    kind: converge
    title: Both Pods are ready
    why: A Pod stays Pending until its PVC is bound, and a StatefulSet starts its Pods in order.
    weight: 15
    items: [2]
    after: [1]
    skills: [daemonsets-statefulsets]
    resource: statefulsets.apps
    namespace: __NS__
    name: gazetteer
    conditions:
      - that: replicas(object).ready == 2
        expect: 2 ready replicas
  - id: created
    kind: object
    title: The StatefulSet exists
    why: The names of the PVCs are derived from the name of the StatefulSet and of its volume claim template.
    weight: 10
    items: [1]
    skills: [daemonsets-statefulsets]
    resource: statefulsets.apps
    namespace: __NS__
    name: gazetteer
    conditions:
      - that: object.spec.volumeClaimTemplates.map(t, t.metadata.name) == ["data"]
        expect: the volume claim template data
  - id: manifest
    kind: unchanged
    title: The manifest is unchanged
    why: A volume claim template applies to all replicas, so it cannot assign a volume to one of them.
    weight: 5
    path: gazetteer.yaml
  - id: first
    kind: unchanged
    title: The volume of the first replica was not deleted
    why: The PersistentVolume records where the data is stored.
    weight: 5
    resource: persistentvolumes
    name: __FIRST__
    fields: [spec.hostPath]
    objects:
      - {resource: persistentvolumes, name: __FIRST__, fields: []}
  - id: second
    kind: unchanged
    title: The volume of the second replica was not deleted
    why: The PersistentVolume records where the data is stored.
    weight: 5
    resource: persistentvolumes
    name: __SECOND__
    fields: [spec.hostPath]
    objects:
      - {resource: persistentvolumes, name: __SECOND__, fields: []}
  - id: foreign
    kind: unchanged
    title: The third PersistentVolume is unchanged
    why: Making it available would expose its data to any new PVC.
    weight: 10
    resource: persistentvolumes
    name: __FOREIGN__
    fields: [spec]
    objects:
      - {resource: persistentvolumes, name: __FOREIGN__}
explanation: |
  A Released PersistentVolume keeps the UID of its deleted PersistentVolumeClaim (PVC) in `claimRef`, so a new PVC with
  the same name does not bind to it. If you remove the whole `claimRef`, each PVC gets the smallest volume that fits,
  and the replicas swap their data.
