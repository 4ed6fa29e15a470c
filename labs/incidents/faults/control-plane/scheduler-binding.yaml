# yaml-language-server: $schema=../../fault.schema.json
id: scheduler-binding
layer: control-plane
skills: [scheduler-controllers, rbac]
title: kube-scheduler has lost its permissions
symptom: pods
observed: {as: pod-pending}
passage: rbac#overview
changes: [kube-apiserver]
inject:
  - |
    kubectl patch clusterrolebinding system:kube-scheduler --type=json \
      -p '[{"op": "replace", "path": "/subjects/0/name", "value": "kube-scheduler"}]'
  - host: controlplane
    run: crictl stop $(crictl ps -q --name kube-scheduler)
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
  run: kubectl auth can-i create pods --subresource=binding --as=system:kube-scheduler
  pattern: ^no
investigation: |
  # Read the Events of the Pod
  # It has no node and no Events, so the scheduler has not looked at it.
  pod=$(kubectl get pods -l app=preview | grep Pending | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod
  #> ^Node: |^Events:

  # Look at the control plane
  # kube-scheduler has a Pod, so read its log.
  kubectl get pods -n kube-system -l tier=control-plane
  #> (READY|STATUS)

  # Read the scheduler's log
  # The API server denies the requests of the user `system:kube-scheduler`.
  kubectl logs kube-scheduler-controlplane -n kube-system --tail=3
  #> (is forbidden: User \S+ cannot \w+ resource \S+)

  # Look at its binding
  # It names another user.
  kubectl get clusterrolebindings -o name | grep scheduler
  kubectl describe clusterrolebinding system:kube-scheduler
  #> Kind +Name|User
repair: |
  # Correct the name of the user
  kubectl patch clusterrolebinding system:kube-scheduler --type=json \
    -p '[{"op": "replace", "path": "/subjects/0/name", "value": "system:kube-scheduler"}]'
explanation: >-
  The scheduler is running, but it logs that its requests are forbidden. Its user name is `system:kube-scheduler`, and
  the ClusterRoleBinding names another user.
