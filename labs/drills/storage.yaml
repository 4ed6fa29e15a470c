group: storage
kubernetes: current
skills: [persistent-volumes]
values:
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
  name: [archive, media, reports, uploads, exports, records, assets, backups, photos, drafts, metrics, scans]
  size: [2, 3, 5]
  class: [fast, bulk, local]
drills:
  - id: dr-pv-reclaim
    skills: [reclaim-policies]
    title: patch pv
    par_seconds: 26
    goal: Ensure that the data of the PersistentVolume `__NAME__` is kept when its PersistentVolumeClaim is deleted.
    tip: With `Retain`, deleting the PVC leaves the PV in the Released phase, with its data.
    files:
      storage.yaml: |
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: __NAME__}
        spec:
          capacity: {storage: __SIZE__Gi}
          accessModes: [ReadWriteOnce]
          storageClassName: __CLASS__
          persistentVolumeReclaimPolicy: Delete
          hostPath: {path: /mnt/__NAME__}
    prepare:
      - kubectl apply -f storage.yaml
    checks:
      - kind: object
        resource: persistentvolumes
        name: __NAME__
        conditions:
          - {that: object.spec.persistentVolumeReclaimPolicy == "Retain", expect: a reclaim policy that keeps the data}
    solution:
      - kubectl patch pv __NAME__ -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    also:
      - [kubectl get pv __NAME__ -o yaml | sed s/Delete/Retain/ | kubectl replace -f -]
    wrong:
      - ['kubectl patch pv __NAME__ -p ''{"spec":{"persistentVolumeReclaimPolicy":"Recycle"}}''']
  - id: dr-storageclass-default
    skills: [storage-classes]
    title: annotate sc
    par_seconds: 22
    goal: Mark the StorageClass `__CLASS__` as a default StorageClass.
    tip: The default is set with an annotation, not a label. `k get sc` then shows `(default)` after the name.
    files:
      storage.yaml: |
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: __CLASS__}
        provisioner: kubernetes.io/no-provisioner
    prepare:
      - kubectl apply -f storage.yaml
    checks:
      - kind: object
        resource: storageclasses.storage.k8s.io
        name: __CLASS__
        conditions:
          - {that: '["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"].exists(key, object.metadata.?annotations[?key].orValue("") == "true")', expect: __CLASS__ marked as a default StorageClass, found: '"no annotation is-default-class with the value true"'}
    solution:
      - kubectl annotate sc __CLASS__ storageclass.kubernetes.io/is-default-class=true
    also:
      - ['kubectl patch sc __CLASS__ -p ''{"metadata":{"annotations":{"storageclass.kubernetes.io/is-default-class":"true"}}}''']
      - [kubectl annotate sc __CLASS__ storageclass.beta.kubernetes.io/is-default-class=true]
    wrong:
      - [kubectl label sc __CLASS__ storageclass.kubernetes.io/is-default-class=true]
  - id: dr-pvc-bind
    title: bind a PVC
    par_seconds: 40
    goal: Edit `~/pvc.yaml` so that the PersistentVolumeClaim can bind to the PersistentVolume `__NAME__`, and create it.
    tip: The StorageClass must match, the PV must offer the access mode, and the request must not exceed the capacity.
    values:
      error:
        - {class_suffix: -old, mode: ReadWriteOnce, request: 1Gi}
        - {class_suffix: '', mode: ReadWriteMany, request: 1Gi}
        - {class_suffix: '', mode: ReadWriteOnce, request: 10Gi}
    files:
      storage.yaml: |
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: __NAME__}
        spec:
          capacity: {storage: __SIZE__Gi}
          accessModes: [ReadWriteOnce]
          storageClassName: __CLASS__
          persistentVolumeReclaimPolicy: Retain
          hostPath: {path: /mnt/__NAME__}
      pvc.yaml: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: data
        spec:
          accessModes: [__MODE__]
          storageClassName: __CLASS____CLASS_SUFFIX__
          resources:
            requests:
              storage: __REQUEST__
    given: [pvc.yaml]
    prepare:
      - kubectl apply -f storage.yaml
    checks:
      - kind: converge
        resource: persistentvolumeclaims
        namespace: default
        name: data
        conditions:
          - {that: object.status.phase == "Bound" && object.spec.volumeName == "__NAME__", expect: a PVC that is bound to __NAME__, found: object.status.phase}
    solution:
      - kubectl get pv
      - vim pvc.yaml
      - kubectl apply -f pvc.yaml
    edited:
      pvc.yaml: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: data
        spec:
          accessModes: [ReadWriteOnce]
          storageClassName: __CLASS__
          resources:
            requests:
              storage: 1Gi
    also:
      - [sed -i 's/-old//; s/Many/Once/; s/10Gi/__SIZE__Gi/' pvc.yaml, kubectl create -f pvc.yaml]
    wrong:
      - [kubectl apply -f pvc.yaml]
  - id: dr-pvc-expand
    title: edit pvc
    par_seconds: 30
    goal: In namespace `__SPACE__`, increase the storage request of the PersistentVolumeClaim `__NAME__` to `__LARGER__Gi` without recreating it.
    tip: 'Change the PVC, not the PV. Its StorageClass must have `allowVolumeExpansion: true`.'
    values:
      larger: [8, 10, 12]
    files:
      storage.yaml: |
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: __CLASS__}
        provisioner: kubernetes.io/no-provisioner
        allowVolumeExpansion: true
        ---
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: __NAME__}
        spec:
          capacity: {storage: __SIZE__Gi}
          accessModes: [ReadWriteOnce]
          storageClassName: __CLASS__
          persistentVolumeReclaimPolicy: Retain
          hostPath: {path: /mnt/__NAME__}
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: __NAME__
        spec:
          accessModes: [ReadWriteOnce]
          storageClassName: __CLASS__
          resources:
            requests:
              storage: __SIZE__Gi
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl apply -n __SPACE__ -f storage.yaml
      - settle
    checks:
      - kind: object
        resource: persistentvolumeclaims
        namespace: __SPACE__
        name: __NAME__
        conditions:
          - {that: quantity(object.spec.resources.requests.storage) == quantity("__LARGER__Gi"), expect: a request of __LARGER__Gi, found: object.spec.resources.requests.storage}
      - {kind: unchanged, resource: persistentvolumeclaims, namespace: __SPACE__, name: __NAME__, fields: [metadata.uid]}
    solution:
      - kubectl edit pvc __NAME__ -n __SPACE__
    diff:
      - '   resources:'
      - '     requests:'
      - '-      storage: __SIZE__Gi'
      - '+      storage: __LARGER__Gi'
    also:
      - ['kubectl patch pvc __NAME__ -n __SPACE__ -p ''{"spec":{"resources":{"requests":{"storage":"__LARGER__Gi"}}}}''']
    wrong:
      - ['kubectl patch pv __NAME__ -p ''{"spec":{"capacity":{"storage":"__LARGER__Gi"}}}''']
  - id: dr-pv-release
    skills: [persistent-volumes, reclaim-policies]
    title: remove a claimRef
    par_seconds: 18
    goal: Make the Released PersistentVolume `__NAME__` available again without recreating it.
    tip: A Released PV still refers to the deleted PVC in `claimRef`. In a merge patch, `null` removes a field.
    files:
      storage.yaml: |
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: __NAME__}
        spec:
          capacity: {storage: __SIZE__Gi}
          accessModes: [ReadWriteOnce]
          storageClassName: __CLASS__
          persistentVolumeReclaimPolicy: Retain
          hostPath: {path: /mnt/__NAME__}
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: data
        spec:
          accessModes: [ReadWriteOnce]
          storageClassName: __CLASS__
          resources:
            requests:
              storage: 1Gi
    prepare:
      - kubectl apply -f storage.yaml
      - settle
      - kubectl delete pvc data
      - settle
    checks:
      - kind: converge
        resource: persistentvolumes
        name: __NAME__
        conditions:
          - {that: object.status.phase == "Available", expect: an Available PersistentVolume}
      - {kind: unchanged, resource: persistentvolumes, name: __NAME__, fields: [metadata.uid]}
    solution:
      - kubectl patch pv __NAME__ -p '{"spec":{"claimRef":null}}'
    also:
      - ['kubectl patch pv __NAME__ --type=json -p ''[{"op":"remove","path":"/spec/claimRef"}]''']
    wrong:
      - ['kubectl patch pv __NAME__ -p ''{"status":{"phase":"Available"}}''']
