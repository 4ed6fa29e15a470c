# yaml-language-server: $schema=../../fault.schema.json
id: etcd-key-path
layer: control-plane
skills: [etcd, crictl]
title: etcd cannot find its private key
symptom: api
observed: {as: api-unavailable}
changes: [etcd]
inject:
  - host: controlplane
    run: sed -i 's,etcd/server.key,etcd/server-key.pem,' /etc/kubernetes/manifests/etcd.yaml
evidence:
  run: ssh controlplane 'sudo crictl logs --tail=5 $(sudo crictl ps -aq --name etcd | head -n 1)'
  pattern: server-key.pem
repair: |
  ssh controlplane "sudo sed -i 's,etcd/server-key.pem,etcd/server.key,' /etc/kubernetes/manifests/etcd.yaml"
  # A restarted kubelet forgets its back-offs, so it starts the crashing components at once.
  ssh controlplane sudo systemctl restart kubelet
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  kube-apiserver fails only because etcd does, so start with the lowest component that is failing. The key in
  `/etc/kubernetes/pki/etcd` is named `server.key`.
