# yaml-language-server: $schema=../../fault.schema.json
id: apiserver-admission-plugin
layer: control-plane
skills: [apiserver, crictl]
title: kube-apiserver enables an admission plugin that does not exist
symptom: api
observed: {as: api-unavailable}
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: sed -i 's,=NodeRestriction,=NodeRestrictions,' /etc/kubernetes/manifests/kube-apiserver.yaml
evidence:
  run: ssh controlplane 'sudo crictl logs --tail=5 $(sudo crictl ps -aq --name kube-apiserver | head -n 1)'
  pattern: NodeRestrictions
repair: |
  ssh controlplane "sudo sed -i 's,=NodeRestrictions,=NodeRestriction,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
candidates:
  delete-line:
    wrong: Without NodeRestriction, a kubelet can modify other nodes and their Pods.
explanation: >-
  kube-apiserver validates the plugin names at startup and exits. The plugin is named `NodeRestriction`.
