# yaml-language-server: $schema=../../fault.schema.json
id: node-authorizer
layer: control-plane
skills: [apiserver, static-pods]
title: The Node authorizer is not enabled
symptom: node
observed: {as: nodes-not-ready}
passage: control-plane#fix-a-manifest
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: sed -i 's,mode=Node\,RBAC,mode=RBAC,' /etc/kubernetes/manifests/kube-apiserver.yaml
evidence:
  run: ssh controlplane sudo grep authorization-mode /etc/kubernetes/manifests/kube-apiserver.yaml
  pattern: mode=RBAC$
investigation: |
  # Read the journal of one kubelet
  # When all nodes fail together, look for a shared cause. The API server denies the kubelet's requests.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> (is forbidden: User \S+ cannot \w+ resource \S+)

  # Look at the authorizers
  # Kubelets get their permissions from the Node authorizer, which is missing.
  ssh controlplane sudo grep authorization-mode /etc/kubernetes/manifests/kube-apiserver.yaml
repair: |
  # Enable the Node authorizer
  # The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's,mode=RBAC,mode=Node\,RBAC,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  sleep 30
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
candidates:
  delete-line:
    wrong: The default mode is AlwaysAllow.
explanation: >-
  Every node is NotReady, and the kubelets log that their requests are forbidden. They get their permissions only from
  the Node authorizer.
