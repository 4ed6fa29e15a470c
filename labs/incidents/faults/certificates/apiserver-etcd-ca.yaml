# yaml-language-server: $schema=../../fault.schema.json
id: apiserver-etcd-ca
layer: certificates
skills: [certificates, apiserver]
title: kube-apiserver verifies etcd with the wrong CA
symptom: api
observed: {as: api-unavailable}
passage: certificates#who-presents-which-certificate
changes: [kube-apiserver, etcd]
inject:
  - host: controlplane
    run: sed -i 's,--etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt,--etcd-cafile=/etc/kubernetes/pki/ca.crt,' /etc/kubernetes/manifests/kube-apiserver.yaml
evidence:
  run: ssh controlplane sudo grep etcd-cafile /etc/kubernetes/manifests/kube-apiserver.yaml
  pattern: pki/ca.crt
investigation: |
  # List the containers of the control plane
  # kube-apiserver keeps exiting, while etcd is running.
  ssh controlplane sudo crictl ps -a
  #> (Running|Exited) +(etcd|kube-apiserver) +(\d+)

  # Read the log of kube-apiserver
  # The inner command prints the ID of its newest container. You can also copy the ID from the list.
  ssh controlplane 'sudo crictl logs --tail=10 $(sudo crictl ps -aq --name kube-apiserver | head -1)' 2>&1
  #> unknown authority|Error creating leases

  # Compare the CA that each side uses
  # etcd has its own CA, in `pki/etcd`. The API server verifies it with the cluster's CA instead.
  ssh controlplane "sudo grep -rh -E 'etcd-cafile|-trusted-ca-file' /etc/kubernetes/manifests"
repair: |
  # Use the CA of etcd
  # The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's,--etcd-cafile=/etc/kubernetes/pki/ca.crt,--etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  The log of kube-apiserver shows that the certificate of etcd is signed by an unknown authority. etcd has its own
  certificate authority (CA), in `/etc/kubernetes/pki/etcd`.
