# yaml-language-server: $schema=../../fault.schema.json
id: apiserver-admission-plugin
layer: control-plane
skills: [apiserver, crictl]
title: kube-apiserver enables an admission plugin that does not exist
symptom: api
observed: {as: api-unavailable}
passage: control-plane#fix-a-manifest
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: sed -i 's,=NodeRestriction,=NodeRestrictions,' /etc/kubernetes/manifests/kube-apiserver.yaml
evidence:
  run: ssh controlplane 'sudo crictl logs --tail=5 $(sudo crictl ps -aq --name kube-apiserver | head -n 1)'
  pattern: NodeRestrictions
  isError: true
investigation: |
  # List the containers of the control plane
  # kube-apiserver has exited, while etcd is running.
  ssh controlplane sudo crictl ps -a
  #> (Running|Exited) +(etcd|kube-apiserver) +(\d+)

  # Read the log of kube-apiserver
  # The inner command prints the ID of its newest container. You can also copy the ID from the list.
  ssh controlplane 'sudo crictl logs --tail=10 $(sudo crictl ps -aq --name kube-apiserver | head -1)' 2>&1
  #> NodeRestrictions
repair: |
  # Correct the name of the plugin
  # It is `NodeRestriction`. The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's,=NodeRestrictions,=NodeRestriction,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
candidates:
  delete-line:
    wrong: Without NodeRestriction, a kubelet can modify other nodes and their Pods.
explanation: >-
  kube-apiserver validates the plugin names at startup and exits. The plugin is named `NodeRestriction`.
