# yaml-language-server: $schema=../../fault.schema.json
id: apiserver-etcd-ca
layer: certificates
skills: [certificates, apiserver]
title: kube-apiserver verifies etcd with the wrong CA
symptom: api
observed: {as: api-unavailable}
changes: [kube-apiserver, etcd]
inject:
  - host: controlplane
    run: sed -i 's,--etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt,--etcd-cafile=/etc/kubernetes/pki/ca.crt,' /etc/kubernetes/manifests/kube-apiserver.yaml
evidence:
  run: ssh controlplane sudo grep etcd-cafile /etc/kubernetes/manifests/kube-apiserver.yaml
  pattern: pki/ca.crt
repair: |
  ssh controlplane "sudo sed -i 's,--etcd-cafile=/etc/kubernetes/pki/ca.crt,--etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  The log of kube-apiserver shows that the certificate of etcd is signed by an unknown authority. etcd has its own
  certificate authority (CA), in `/etc/kubernetes/pki/etcd`.
