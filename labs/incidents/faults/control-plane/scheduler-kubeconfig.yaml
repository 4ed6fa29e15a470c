# yaml-language-server: $schema=../../fault.schema.json
id: scheduler-kubeconfig
layer: control-plane
skills: [scheduler-controllers, static-pods]
title: kube-scheduler cannot find its kubeconfig
symptom: pods
observed: {as: pod-pending}
passage: control-plane#fix-a-manifest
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
  isError: true
investigation: |
  # Read the Events of the Pod
  # It has no node and no Events, so the scheduler has not looked at it.
  pod=$(kubectl get pods -l app=preview | grep Pending | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod
  #> ^Node: |^Events:

  # Look at the control plane
  # kube-scheduler is crashing.
  kubectl get pods -n kube-system -l tier=control-plane
  #> (READY|STATUS)

  # Read its log, and list the files that exist
  kubectl logs kube-scheduler-controlplane -n kube-system --tail=3
  #> sched.conf
  ssh controlplane ls /etc/kubernetes
repair: |
  # Correct the path of the kubeconfig
  # The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's,--kubeconfig=/etc/kubernetes/sched.conf,--kubeconfig=/etc/kubernetes/scheduler.conf,' /etc/kubernetes/manifests/kube-scheduler.yaml"
  sleep 30
explanation: >-
  New Pods are Pending without Events, so no scheduler has seen them. The path must be one that the manifest mounts
  into the container.
