# yaml-language-server: $schema=../../fault.schema.json
id: scheduler-cpu-request
layer: control-plane
skills: [scheduler-controllers, static-pods]
title: kube-scheduler requests more CPU than its node has
symptom: pods
observed: {as: pod-pending}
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
repair: |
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
