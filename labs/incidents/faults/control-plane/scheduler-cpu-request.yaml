# yaml-language-server: $schema=../../fault.schema.json
id: scheduler-cpu-request
layer: control-plane
skills: [scheduler-controllers, static-pods]
title: kube-scheduler requests more CPU than its node has
symptom: pods
observed: {as: pod-pending}
passage: control-plane#fix-a-manifest
changes: [kube-scheduler]
inject:
  - host: controlplane
    run: |
      sed -i 's,cpu: 100m,cpu: 100,' /etc/kubernetes/manifests/kube-scheduler.yaml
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
  run: ssh controlplane sudo grep -A 2 resources /etc/kubernetes/manifests/kube-scheduler.yaml
  pattern: 'cpu: 100$'
investigation: |
  # Read the Events of the Pod
  # It has no node and no Events, so the scheduler has not looked at it.
  pod=$(kubectl get pods -l app=preview | grep Pending | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod
  #> ^Node: |^Events:

  # Look at the control plane
  # kube-scheduler is not running.
  kubectl get pods -n kube-system -l tier=control-plane
  #> (READY|STATUS)

  # Look at its manifest
  # `cpu: 100` requests 100 CPUs, so the kubelet refuses the Pod.
  ssh controlplane sudo grep -A 2 resources /etc/kubernetes/manifests/kube-scheduler.yaml
repair: |
  # Request 100 millicores
  # The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's,cpu: 100\$,cpu: 100m,' /etc/kubernetes/manifests/kube-scheduler.yaml"
  sleep 30
wrong:
  - |
    ssh controlplane "sudo sed -i 's,cpu: 100\$,cpu: 10,' /etc/kubernetes/manifests/kube-scheduler.yaml"
candidates:
  delete-line:
    wrong: Without a request, the scheduler gets almost no CPU on a busy node.
explanation: >-
  New Pods are Pending without Events, so no scheduler has seen them. The kubelet rejects the static Pod, because
  `cpu: 100` requests 100 cores instead of 100 millicores (`100m`).
