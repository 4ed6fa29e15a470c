# yaml-language-server: $schema=../../fault.schema.json
id: provisioner-config
layer: storage
title: The ConfigMap of the volume provisioner is missing
symptom: volumes
observed: {as: claim-pending}
passage: persistent-volumes#if-a-pvc-stays-pending
inject:
  - |
    kubectl get configmap local-path-config -n local-path-storage -o yaml |
      sed 's/name: local-path-config/name: local-path-settings/' | kubectl create -f -
    kubectl delete configmap local-path-config -n local-path-storage
    kubectl delete pods -n local-path-storage --all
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
  run: kubectl get pods,configmaps -n local-path-storage
  pattern: ContainerCreating(?![^]*local-path-config)
investigation: |
  # Read the Events of the PVC
  # It waits for the provisioner that its class names.
  kubectl describe pvc scratch -n analytics
  #> (Waiting for a volume to be created either by the external provisioner \S+)

  # Look at the provisioner
  # It does not start.
  kubectl get pods -A | grep provisioner
  #> ^(local-path-storage +\S+) .*?((?:\d/\d +)?(?:ContainerCreating))

  # Compare its volume with the ConfigMaps
  # The ConfigMap has been renamed.
  pod=$(kubectl get pods -n local-path-storage | grep ContainerCreating | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n local-path-storage
  #> configmap "\S+" not found
  kubectl get configmaps -n local-path-storage
repair: |
  # Copy the ConfigMap to the expected name
  # The provisioner also reads it through the API, by this name. Deleting its Pod skips the delay before the next mount.
  kubectl get configmap local-path-settings -n local-path-storage -o yaml |
    sed 's/name: local-path-settings/name: local-path-config/' | kubectl create -f -
  kubectl delete pods --all -n local-path-storage
explanation: >-
  The PVC waits for a provisioner whose Pod cannot mount the ConfigMap `local-path-config`. The configuration exists
  under the name `local-path-settings`. Copy it with `kubectl create -f`, and retry the mount with `kubectl delete pod`.
