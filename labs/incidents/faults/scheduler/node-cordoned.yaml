# yaml-language-server: $schema=../../fault.schema.json
id: node-cordoned
layer: scheduler
skills: [inspect-resources, node-maintenance]
title: A node is still cordoned after maintenance
symptom: pods
observed: {as: pod-pending}
passage: node-maintenance#overview
inject:
  - kubectl cordon __NODE__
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
  run: kubectl get nodes
  pattern: SchedulingDisabled
investigation: |
  # Read the Events of the Pod
  # The Pod must run on `__NODE__`, which accepts no new Pods.
  pod=$(kubectl get pods -l app=preview | grep Pending | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod
  #> ^Node-Selectors|unschedulable
  kubectl get nodes
  #> (STATUS)
repair: |
  # Uncordon the node
  kubectl uncordon __NODE__
explanation: >-
  A cordoned node keeps its Pods and stays Ready, but the scheduler places no ordinary Pods on it.
