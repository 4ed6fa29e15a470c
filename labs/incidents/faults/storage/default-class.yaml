# yaml-language-server: $schema=../../fault.schema.json
id: default-class
layer: storage
skills: [inspect-resources, storage-classes]
title: The cluster has no default StorageClass
symptom: volumes
observed: {as: claim-pending}
passage: storage-classes#default-storageclass
inject:
  - kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class-
  - |
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: Namespace
    metadata: {name: analytics}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: scratch, namespace: analytics}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: notebook, namespace: analytics}
    spec:
      containers:
        - name: notebook
          image: busybox:1.37
          command: [sleep, infinity]
          volumeMounts:
            - {name: scratch, mountPath: /scratch}
      volumes:
        - name: scratch
          persistentVolumeClaim: {claimName: scratch}
    EOF
evidence:
  run: kubectl get storageclasses
  pattern: ^local-path +rancher
investigation: |
  # Look at the StorageClasses
  # A PVC without a class gets the default one, and none is marked `(default)`.
  kubectl get storageclasses
  #> (PROVISIONER)
repair: |
  # Mark the class as the default
  # Waiting PVCs then get it too. To find the annotation, search kubernetes.io for "default storage class".
  kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class=true
explanation: >-
  A PVC without `storageClassName` is provisioned only if a StorageClass is marked as the default. Pending PVCs are
  assigned to it as soon as there is one.
