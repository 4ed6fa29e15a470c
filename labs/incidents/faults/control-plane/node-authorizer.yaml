# yaml-language-server: $schema=../../fault.schema.json
id: node-authorizer
layer: control-plane
skills: [apiserver, static-pods]
title: The Node authorizer is not enabled
symptom: node
observed: {as: nodes-not-ready}
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: sed -i 's,mode=Node\,RBAC,mode=RBAC,' /etc/kubernetes/manifests/kube-apiserver.yaml
evidence:
  run: ssh controlplane sudo grep authorization-mode /etc/kubernetes/manifests/kube-apiserver.yaml
  pattern: mode=RBAC$
repair: |
  ssh controlplane "sudo sed -i 's,mode=RBAC,mode=Node\,RBAC,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  sleep 30
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
candidates:
  delete-line:
    wrong: The default mode is AlwaysAllow.
explanation: >-
  Every node is NotReady, and the kubelets log that their requests are forbidden. They get their permissions only from
  the Node authorizer.
