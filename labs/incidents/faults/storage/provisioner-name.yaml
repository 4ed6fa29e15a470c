# yaml-language-server: $schema=../../fault.schema.json
id: provisioner-name
layer: storage
title: The default StorageClass names a provisioner that does not exist
symptom: volumes
observed: {as: claim-pending}
inject:
  - kubectl get storageclass local-path -o yaml | sed 's,rancher.io/local-path,rancher.io/localpath,' | kubectl replace --force -f -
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
  pattern: rancher\.io/localpath
repair: |
  kubectl get storageclass local-path -o yaml | sed 's,rancher.io/localpath,rancher.io/local-path,' | kubectl replace --force -f -
explanation: >-
  The PVC waits for the external provisioner `rancher.io/localpath`, but the one that runs is `rancher.io/local-path`.
  The provisioner of a StorageClass is immutable, so recreate the StorageClass.
