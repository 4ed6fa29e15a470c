# yaml-language-server: $schema=../../fault.schema.json
id: apiserver-flag
layer: control-plane
skills: [apiserver, crictl]
title: kube-apiserver is started with an unknown flag
symptom: api
observed: {as: api-unavailable}
passage: control-plane#fix-a-manifest
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: sed -i 's,--authorization-mode=,--authorization-modes=,' /etc/kubernetes/manifests/kube-apiserver.yaml
evidence:
  run: ssh controlplane 'sudo crictl logs --tail=5 $(sudo crictl ps -aq --name kube-apiserver | head -n 1)'
  pattern: unknown flag
  isError: true
investigation: |
  # List the containers of the control plane
  # kube-apiserver has exited, while etcd is running.
  ssh controlplane sudo crictl ps -a
  #> (Running|Exited) +(etcd|kube-apiserver) +(\d+)

  # Read the log of kube-apiserver
  # The inner command prints the ID of its newest container. You can also copy the ID from the list.
  ssh controlplane 'sudo crictl logs --tail=10 $(sudo crictl ps -aq --name kube-apiserver | head -1)' 2>&1
  #> unknown flag
repair: |
  # Correct the name of the flag
  # It is `--authorization-mode`. The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's,--authorization-modes=,--authorization-mode=,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
candidates:
  delete-line:
    wrong: The default mode is AlwaysAllow.
explanation: >-
  The container exits at once, so it appears only in `crictl ps -a`. Its log names the flag, which should be
  `--authorization-mode`.
