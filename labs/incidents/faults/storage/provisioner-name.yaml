# yaml-language-server: $schema=../../fault.schema.json
id: provisioner-name
layer: storage
title: The default StorageClass names a provisioner that does not exist
symptom: volumes
observed: {as: claim-pending}
passage: storage-classes#common-mistakes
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
investigation: |
  # Read the Events of the PVC
  # It waits for the provisioner that its class names.
  kubectl describe pvc scratch -n analytics
  #> (Waiting for a volume to be created either by the external provisioner \S+)

  # Look at the provisioner
  # It is running, so compare its name with the one in the class.
  kubectl get pods -A | grep provisioner
  #> ^(local-path-storage +\S+) .*?((?:\d/\d +)?(?:1/1 +Running))

  # Find the name under which it provisioned other volumes
  # The name in the class lacks the hyphen.
  kubectl logs deployment/local-path-provisioner -n local-path-storage
  #> (rancher.io/local-path)
  kubectl get storageclasses
  #> (PROVISIONER)
repair: |
  # Recreate the class with the right provisioner
  # The field is immutable, so `kubectl edit` cannot change it.
  kubectl get storageclass local-path -o yaml | sed 's,rancher.io/localpath,rancher.io/local-path,' | kubectl replace --force -f -
explanation: >-
  The PVC waits for the external provisioner `rancher.io/localpath`, but the one that runs is `rancher.io/local-path`.
  The provisioner of a StorageClass is immutable, so recreate the StorageClass.
