# yaml-language-server: $schema=../../fault.schema.json
id: max-pods
layer: node
skills: [kubelet]
title: A kubelet allows too few Pods
symptom: pods
observed: {as: pod-pending}
passage: kubelet#overview
changes: [kubelet, hosts]
inject:
  - host: __NODE__
    run: |
      echo 'maxPods: 3' >> /var/lib/kubelet/config.yaml
      systemctl restart kubelet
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
  run: kubectl get nodes -o custom-columns=NAME:.metadata.name,PODS:.status.allocatable.pods
  pattern: ' 3$'
investigation: |
  # Read the Events of the Pod
  # The Pod must run on `__NODE__`, which has reached its limit of Pods.
  pod=$(kubectl get pods -l app=preview | grep Pending | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod
  #> ^Node-Selectors|Too many pods

  # Find the limit
  # The default is 110.
  kubectl describe node __NODE__ | grep -m 1 ' pods:'
  ssh __NODE__ sudo grep maxPods /var/lib/kubelet/config.yaml
repair: |
  # Remove the setting
  # The kubelet reads its settings only at startup, so restart it.
  ssh __NODE__ sudo sed -i /^maxPods/d /var/lib/kubelet/config.yaml
  ssh __NODE__ sudo systemctl restart kubelet
explanation: >-
  The scheduler reports `Too many pods` for `__NODE__`. Its capacity comes from `maxPods` in the kubelet
  configuration, which defaults to 110.
