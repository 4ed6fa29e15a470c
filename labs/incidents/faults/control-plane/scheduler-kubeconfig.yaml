# yaml-language-server: $schema=../../fault.schema.json
id: scheduler-kubeconfig
layer: control-plane
skills: [scheduler-controllers, static-pods]
title: kube-scheduler cannot find its kubeconfig
symptom: pods
observed: {as: pod-pending}
changes: [kube-scheduler]
inject:
  - host: controlplane
    run: sed -i 's,--kubeconfig=/etc/kubernetes/scheduler.conf,--kubeconfig=/etc/kubernetes/sched.conf,' /etc/kubernetes/manifests/kube-scheduler.yaml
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
  run: ssh controlplane 'sudo crictl logs --tail=3 $(sudo crictl ps -aq --name kube-scheduler | head -n 1)'
  pattern: sched.conf
repair: |
  ssh controlplane "sudo sed -i 's,--kubeconfig=/etc/kubernetes/sched.conf,--kubeconfig=/etc/kubernetes/scheduler.conf,' /etc/kubernetes/manifests/kube-scheduler.yaml"
  sleep 30
explanation: >-
  New Pods are Pending without Events, so no scheduler has seen them. The path must be one that the manifest mounts
  into the container.
