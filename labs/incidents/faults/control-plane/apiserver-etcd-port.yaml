# yaml-language-server: $schema=../../fault.schema.json
id: apiserver-etcd-port
layer: control-plane
skills: [apiserver, etcd]
title: kube-apiserver connects to the wrong etcd port
symptom: api
observed: {as: api-unavailable}
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: sed -i 's,127.0.0.1:2379,127.0.0.1:2380,' /etc/kubernetes/manifests/kube-apiserver.yaml
evidence:
  run: ssh controlplane 'sudo crictl logs --tail=5 $(sudo crictl ps -aq --name kube-apiserver | head -n 1)'
  pattern: ':2380|Error creating leases'
repair: |
  ssh controlplane "sudo sed -i 's,127.0.0.1:2380,127.0.0.1:2379,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  etcd serves clients on port 2379 and its peers on 2380. Compare `--etcd-servers` with `--listen-client-urls` in the
  manifest of etcd.
