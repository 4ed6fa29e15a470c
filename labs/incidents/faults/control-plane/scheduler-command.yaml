# yaml-language-server: $schema=../../fault.schema.json
id: scheduler-command
layer: control-plane
skills: [scheduler-controllers, static-pods]
title: The manifest of kube-scheduler runs a command that does not exist
symptom: pods
observed: {as: pod-pending}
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
repair: |
  ssh controlplane "sudo sed -i 's,- kube-schedule$,- kube-scheduler,' /etc/kubernetes/manifests/kube-scheduler.yaml"
  sleep 30
explanation: >-
  New Pods are Pending without Events, so no scheduler has seen them. The status of its mirror Pod shows that the
  executable is not found.
