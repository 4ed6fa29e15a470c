# yaml-language-server: $schema=../../fault.schema.json
id: scheduler-command
layer: control-plane
skills: [scheduler-controllers, static-pods]
title: The manifest of kube-scheduler runs a command that does not exist
symptom: pods
observed: {as: pod-pending}
passage: control-plane#fix-a-manifest
changes: [kube-scheduler]
inject:
  - host: controlplane
    run: sed -i 's,- kube-scheduler$,- kube-schedule,' /etc/kubernetes/manifests/kube-scheduler.yaml
  - sleep 30
  - |
    kubectl create -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: {generateName: preview-, namespace: default}
    spec:
      selector:
        matchLabels: {app: preview}
      template:
        metadata:
          labels: {app: preview}
        spec:
          nodeSelector: {kubernetes.io/hostname: __NODE__}
          containers:
            - {name: preview, image: "nginx:1.29"}
    EOF
evidence:
  run: kubectl get pods -n kube-system -l tier=control-plane
  pattern: ^kube-scheduler\S+ +0/1
  isError: true
investigation: |
  # Read the Events of the Pod
  # It has no node and no Events, so the scheduler has not looked at it.
  pod=$(kubectl get pods -l app=preview | grep Pending | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod
  #> ^Node: |^Events:

  # Look at the control plane
  # kube-scheduler is not ready.
  kubectl get pods -n kube-system -l tier=control-plane
  #> (READY|STATUS)

  # Find out why its container does not start
  # The command is misspelled.
  kubectl describe pod kube-scheduler-controlplane -n kube-system
  #> (exec: "kube-schedule": .*\$PATH)
repair: |
  # Correct the command
  # Edit the file, because the Pod in the API is only a mirror. The kubelet restarts the static Pod when its manifest
  # changes.
  ssh controlplane "sudo sed -i 's,- kube-schedule$,- kube-scheduler,' /etc/kubernetes/manifests/kube-scheduler.yaml"
  sleep 30
explanation: >-
  New Pods are Pending without Events, so no scheduler has seen them. The status of its mirror Pod shows that the
  executable is not found.
