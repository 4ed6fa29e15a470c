# yaml-language-server: $schema=../../fault.schema.json
id: provisioner-stopped
layer: storage
skills: [inspect-resources, storage-classes]
title: The volume provisioner is not running
symptom: volumes
observed: {as: claim-pending}
passage: persistent-volumes#if-a-pvc-stays-pending
inject:
  - |
    kubectl scale deployment local-path-provisioner -n local-path-storage --replicas=0
    sleep 35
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
  run: kubectl get deployments -n local-path-storage
  pattern: ' 0/0 '
investigation: |
  # Read the Events of the PVC
  # It waits for the provisioner that its class names.
  kubectl describe pvc scratch -n analytics
  #> (Waiting for a volume to be created either by the external provisioner \S+)

  # Look at the provisioner
  # It has no replicas.
  kubectl get deployments -A
  #> ^local-path-storage +(\S+) +(0/0)
repair: |
  # Scale it up
  kubectl scale deployment local-path-provisioner -n local-path-storage --replicas=1
candidates:
  delete-field:
    right: The default is one replica, as before.
explanation: >-
  The Events of a new PVC report that it is waiting for the external provisioner `rancher.io/local-path`. Existing
  volumes keep working without it. Start it again with `kubectl scale`.
