# yaml-language-server: $schema=../../lab.schema.json
id: st-statefulset-claims
title: Give each StatefulSet Pod its own volume
domain: storage
competency: Manage persistent volumes and persistent volume claims
skills: [persistent-volumes, daemonsets-statefulsets]
pages: [statefulsets, persistent-volumes]
docs:
  - title: StatefulSets
    url: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
    search: statefulset
    section: Components
  - title: StatefulSets
    url: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
    search: statefulset
    section: PersistentVolumeClaim retention
  - {title: Persistent Volumes, url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: __SPACE__
values:
  space: [arithmetic, bureau, school]
  class: [brisk, smooth, quick]
  size: [200Mi, 300Mi]
  mount: [/beads, /var/sums]
task: |
  **Context**

  The StatefulSet `abacus` in namespace `__SPACE__` stores its data in an emptyDir volume at `__MOUNT__`. Each Pod needs
  its own PersistentVolumeClaim (PVC) instead.

  **Task**

  1. Recreate the StatefulSet with a volume claim template named `data` that requests `__SIZE__` of the StorageClass
     `__CLASS__` with the access mode `ReadWriteOnce`. Mount it at `__MOUNT__`.
  2. Configure the StatefulSet so that PVCs are deleted automatically when it is scaled down, but are kept when it is
     deleted.
  3. Scale it to 1 replica. Ensure that only the PVC of that Pod remains.

  Do not change the StatefulSet's name, Service name, image or Pod labels.
passages:
  1: statefulsets#overview
  2: statefulsets#updates-and-retention
  3: statefulsets#updates-and-retention
hints:
  - items: [1]
    text: '`volumeClaimTemplates` is immutable. Export the StatefulSet, edit the file, then delete and recreate it.'
  - items: [1]
    text: '`kubectl explain sts.spec.volumeClaimTemplates` describes a list of PVC templates. Remove the emptyDir volume of the same name.'
  - items: [2]
    text: Set `whenScaled` and `whenDeleted` in `spec.persistentVolumeClaimRetentionPolicy`. Each is either `Retain` or `Delete`.
prepare:
  - kubectl apply -f before.yaml
checks:
  - id: template
    kind: object
    title: The StatefulSet has the required volume claim template
    why: A volume claim template gives each Pod its own PVC, which is reattached when that Pod is recreated.
    weight: 20
    items: [1]
    skills: [persistent-volumes, daemonsets-statefulsets]
    resource: statefulsets.apps
    namespace: __SPACE__
    name: abacus
    conditions:
      - that: object.spec.?volumeClaimTemplates.orValue([]).map(c, c.metadata.name) == ["data"]
        expect: a single volume claim template, data
      - that: object.spec.volumeClaimTemplates[0].spec.storageClassName == "__CLASS__" && object.spec.volumeClaimTemplates[0].spec.accessModes == ["ReadWriteOnce"]
        expect: StorageClass __CLASS__ with access mode ReadWriteOnce
        found: object.spec.?volumeClaimTemplates.orValue([]).map(c, c.spec.?storageClassName.orValue("the default StorageClass") + " with access mode " + c.spec.accessModes.join(", "))
      - that: quantity(object.spec.volumeClaimTemplates[0].spec.resources.requests.storage).compareTo(quantity("__SIZE__")) == 0
        expect: a request of __SIZE__
        found: object.spec.?volumeClaimTemplates.orValue([]).map(c, c.spec.resources.requests.storage)
      - that: mainContainer(object, "beads").volumeMounts.exists(m, m.name == "data" && cleanPath(m.mountPath) == "__MOUNT__")
        expect: volume data mounted at __MOUNT__
        found: volumeMounts(mainContainer(object, "beads")).map(m, "volume " + m.name + " at " + m.mountPath)
  - id: one-member
    kind: converge
    title: One replica is ready, and only its PVC remains
    why: Leftover PVCs keep using storage and give stale data to new Pods when the StatefulSet is scaled up again.
    weight: 25
    items: [3]
    after: [1]
    skills: [daemonsets-statefulsets]
    resource: statefulsets.apps
    namespace: __SPACE__
    name: abacus
    with:
      claims: {resource: persistentvolumeclaims, namespace: __SPACE__}
    within: 90
    conditions:
      - that: object.spec.replicas == 1 && replicas(object).ready == 1
        expect: 1 replica, which is ready
        found: string(object.spec.replicas) + " desired, " + string(replicas(object).ready) + " ready"
      - that: claims.exists(c, c.metadata.name == "data-abacus-0" && c.status.phase == "Bound")
        expect: PVC data-abacus-0 with status Bound
        found: claims.map(c, c.metadata.name + " (" + c.?status.?phase.orValue("Pending") + ")")
      - that: claims.all(c, c.metadata.name == "data-abacus-0")
        expect: no PVC other than data-abacus-0
        main: true
        found: claims.map(c, c.metadata.name)
  - id: claim
    kind: object
    title: The PVC matches the template
    why: A StatefulSet reuses an existing PVC, even if it was created from another template.
    weight: 5
    items: [1]
    skills: [daemonsets-statefulsets]
    kept: true
    resource: statefulsets.apps
    namespace: __SPACE__
    name: abacus
    with:
      claims: {resource: persistentvolumeclaims, namespace: __SPACE__}
    ifExists: true
    conditions:
      - that: >-
          claims.filter(c, c.metadata.name == "data-abacus-0").all(c, c.spec.?storageClassName.orValue("") == "__CLASS__" &&
          c.spec.accessModes == ["ReadWriteOnce"] && quantity(c.spec.resources.requests.storage) == quantity("__SIZE__"))
        expect: a PVC that requests __SIZE__ of StorageClass __CLASS__ with access mode ReadWriteOnce
        found: >-
          claims.filter(c, c.metadata.name == "data-abacus-0").map(c, c.spec.resources.requests.storage + " of " +
          c.spec.?storageClassName.orValue("no class") + " with " + c.spec.accessModes.join(", "))
  - id: scaled
    kind: converge
    title: Scaling down deletes the PVCs of removed Pods
    why: By default, a StatefulSet keeps its PVCs after a scale-down, so unused volumes accumulate.
    weight: 25
    items: [2]
    after: [1]
    skills: [persistent-volumes, daemonsets-statefulsets]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    first:
      - run: kubectl scale statefulset abacus -n __SPACE__ --replicas=4
        expect: a StatefulSet named abacus that can be scaled up
        found: it does not exist or cannot be scaled
      - sleep 120
      - run: kubectl get pvc data-abacus-3 -n __SPACE__
        expect: a new PVC for each Pod when the StatefulSet is scaled up to 4
        found: no PVC named data-abacus-3 is created
      - run: kubectl scale statefulset abacus -n __SPACE__ --replicas=1
        expect: StatefulSet abacus can be scaled down
        found: the API server rejects the change
      - sleep 60
    conditions:
      - that: objects.map(c, c.metadata.name) == ["data-abacus-0"]
        expect: only PVC data-abacus-0 after scaling up and down
  - id: deleted
    kind: converge
    title: Deleting the StatefulSet keeps its PVCs
    why: Changing an immutable field requires recreating the StatefulSet, which must not delete its data.
    weight: 15
    items: [2]
    after: [1]
    skills: [persistent-volumes, daemonsets-statefulsets]
    resource: persistentvolumeclaims
    namespace: __SPACE__
    name: data-abacus-0
    first:
      - sleep 60
      - run: kubectl delete statefulset abacus -n __SPACE__
        expect: a StatefulSet named abacus
        found: no such StatefulSet in namespace __SPACE__
      - sleep 60
    conditions:
      - that: object.status.phase == "Bound" && !has(object.metadata.deletionTimestamp)
        expect: PVC data-abacus-0 still Bound after the StatefulSet is deleted
        found: 'has(object.metadata.deletionTimestamp) ? "Terminating" : object.status.phase'
  - id: identity
    kind: object
    title: The Service name, image and Pod labels are unchanged
    why: Clients find the Pods through the Service name and the labels.
    weight: 10
    kept: true
    resource: statefulsets.apps
    namespace: __SPACE__
    conditions:
      - that: objects.filter(s, s.metadata.name == "abacus").all(s, s.spec.?serviceName.orValue("") == "abacus" && shortImage(mainContainer(s, "beads").image) == "nginx:1.29")
        expect: Service name abacus and image nginx:1.29
        found: objects.map(s, "Service name " + s.spec.?serviceName.orValue("(none)") + " and image " + mainContainer(s, "beads").image)
      - that: 'objects.filter(s, s.metadata.name == "abacus").all(s, s.spec.template.metadata.labels == {"app": "abacus"})'
        expect: app=abacus as the only Pod label
        found: objects.filter(s, s.metadata.name == "abacus")[0].spec.template.metadata.labels
exemptions:
  - {proof: findings, scripts: [by-hand.sh], reason: The check scales the StatefulSet and shows the PVCs that remain.}
explanation: |
  Each PVC is named after the template, the StatefulSet and the ordinal, so `abacus-0` always uses `data-abacus-0`. By
  default, these PVCs are never deleted. `whenScaled: Delete` makes a Pod the owner of its PVC before a scale-down
  removes it, so the PVC is garbage collected with the Pod.
