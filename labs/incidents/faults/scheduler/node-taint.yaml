# yaml-language-server: $schema=../../fault.schema.json
id: node-taint
layer: scheduler
skills: [inspect-resources, taints]
title: A node still has a maintenance taint
symptom: pods
observed: {as: pod-pending}
passage: taints#overview
inject:
  - kubectl taint node __NODE__ maintenance=disks:NoSchedule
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
  run: kubectl describe nodes | grep Taints
  pattern: maintenance=disks
investigation: |
  # Read the Events of the Pod
  # The Pod must run on `__NODE__`, whose taint it does not tolerate.
  pod=$(kubectl get pods -l app=preview | grep Pending | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod
  #> ^Node-Selectors|untolerated taint
  kubectl describe node __NODE__ | grep Taints
repair: |
  # Remove the taint
  # The maintenance is over. The trailing `-` removes the taint with this key.
  kubectl taint node __NODE__ maintenance-
explanation: >-
  Only Pods that tolerate the taint are scheduled on `__NODE__`. Unlike a cordon, a taint does not appear in the
  output of `kubectl get nodes`.
