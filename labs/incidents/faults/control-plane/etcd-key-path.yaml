# yaml-language-server: $schema=../../fault.schema.json
id: etcd-key-path
layer: control-plane
skills: [etcd, crictl]
title: etcd cannot find its private key
symptom: api
observed: {as: api-unavailable}
passage: control-plane#fix-a-manifest
changes: [etcd]
inject:
  - host: controlplane
    run: sed -i 's,etcd/server.key,etcd/server-key.pem,' /etc/kubernetes/manifests/etcd.yaml
evidence:
  run: ssh controlplane 'sudo crictl logs --tail=5 $(sudo crictl ps -aq --name etcd | head -n 1)'
  pattern: server-key.pem
  isError: true
investigation: |
  # List the containers of the control plane
  # Both have exited. Start with etcd, because the API server depends on it.
  ssh controlplane sudo crictl ps -a
  #> (Running|Exited) +(etcd|kube-apiserver) +(\d+)

  # Read the log of etcd
  # The inner command prints the ID of its newest container. You can also copy the ID from the list.
  ssh controlplane 'sudo crictl logs --tail=10 $(sudo crictl ps -aq --name etcd | head -1)' 2>&1
  #> server-key.pem

  # List the keys that exist
  ssh controlplane sudo ls /etc/kubernetes/pki/etcd
repair: |
  # Correct the path of the key
  # The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's,etcd/server-key.pem,etcd/server.key,' /etc/kubernetes/manifests/etcd.yaml"

  # Restart the kubelet
  # This resets its back-off delays, so it starts the crashing components at once.
  ssh controlplane sudo systemctl restart kubelet
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  kube-apiserver fails only because etcd does, so start with the lowest component that is failing. The key in
  `/etc/kubernetes/pki/etcd` is named `server.key`.
