# yaml-language-server: $schema=../../fault.schema.json
id: apiserver-etcd-port
layer: control-plane
skills: [apiserver, etcd]
title: kube-apiserver connects to the wrong etcd port
symptom: api
observed: {as: api-unavailable}
passage: control-plane#fix-a-manifest
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: sed -i 's,127.0.0.1:2379,127.0.0.1:2380,' /etc/kubernetes/manifests/kube-apiserver.yaml
evidence:
  run: ssh controlplane 'sudo crictl logs --tail=5 $(sudo crictl ps -aq --name kube-apiserver | head -n 1)'
  pattern: ':2380|Error creating leases'
  isError: true
  unless:
    run: kubectl get namespace kube-system
    pattern: Active
investigation: |
  # List the containers of the control plane
  # kube-apiserver keeps exiting, while etcd is running.
  ssh controlplane sudo crictl ps -a
  #> (Running|Exited) +(etcd|kube-apiserver) +(\d+)

  # Read the log of kube-apiserver
  # The inner command prints the ID of its newest container. You can also copy the ID from the list.
  ssh controlplane 'sudo crictl logs --tail=10 $(sudo crictl ps -aq --name kube-apiserver | head -1)' 2>&1
  #> :2380|Error creating leases

  # Compare its etcd address with the one on which etcd listens
  # Clients use port 2379. Port 2380 is for other etcd members.
  ssh controlplane "sudo grep -rh -E 'etcd-servers|listen-client-urls' /etc/kubernetes/manifests"
repair: |
  # Use the client port of etcd
  # The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's,127.0.0.1:2380,127.0.0.1:2379,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  etcd serves clients on port 2379 and its peers on 2380. Compare `--etcd-servers` with `--listen-client-urls` in the
  manifest of etcd.
