# yaml-language-server: $schema=../../fault.schema.json
id: provisioner-binding
layer: storage
title: The volume provisioner has no permissions
symptom: volumes
observed: {as: claim-pending}
passage: rbac#overview
inject:
  - |
    kubectl patch clusterrolebinding local-path-provisioner-bind --type=json \
      -p '[{"op": "replace", "path": "/subjects/0/namespace", "value": "kube-system"}]'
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
  run: kubectl auth can-i create pv --as=system:serviceaccount:local-path-storage:local-path-provisioner-service-account
  pattern: ^no
investigation: |
  # Read the Events of the PVC
  # It waits for the provisioner that its class names.
  kubectl describe pvc scratch -n analytics
  #> (Waiting for a volume to be created either by the external provisioner \S+)

  # Look at the provisioner
  # It is running, but does nothing about the PVC.
  kubectl get pods -A | grep provisioner
  #> ^(local-path-storage +\S+) .*?((?:\d/\d +)?(?:1/1 +Running))

  # Check its permissions
  # It does not see the PVC. Its ServiceAccount is in `local-path-storage`, but the binding names another namespace.
  kubectl describe pods -n local-path-storage | grep 'Service Account'
  kubectl auth can-i list pvc -A --as=system:serviceaccount:local-path-storage:local-path-provisioner-service-account || true
  kubectl get clusterrolebindings -o name | grep local-path
  kubectl describe clusterrolebinding local-path-provisioner-bind
  #> Kind +Name|ServiceAccount
repair: |
  # Correct the namespace of the subject
  # The restart skips the delay before the provisioner tries again.
  kubectl patch clusterrolebinding local-path-provisioner-bind --type=json \
    -p '[{"op": "replace", "path": "/subjects/0/namespace", "value": "local-path-storage"}]'
  kubectl rollout restart deployment local-path-provisioner -n local-path-storage
explanation: >-
  The provisioner runs, but it cannot create PersistentVolumes, because its ClusterRoleBinding names a ServiceAccount in
  the wrong namespace.
