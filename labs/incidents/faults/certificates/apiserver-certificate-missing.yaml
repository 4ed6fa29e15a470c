# yaml-language-server: $schema=../../fault.schema.json
id: apiserver-certificate-missing
layer: certificates
skills: [certificates, apiserver]
title: The serving certificate of kube-apiserver is missing
symptom: api
observed: {as: api-unavailable}
changes: [kube-apiserver, etcd]
inject:
  - host: controlplane
    run: |
      rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key
      crictl stop $(crictl ps -q --name kube-apiserver)
evidence:
  run: ssh controlplane 'sudo crictl logs --tail=5 $(sudo crictl ps -aq --name kube-apiserver | head -n 1)'
  pattern: 'apiserver.crt: no such file'
repair: |
  ssh controlplane sudo kubeadm init phase certs apiserver
  # A restarted kubelet forgets its back-offs, so it starts the crashing components at once.
  ssh controlplane sudo systemctl restart kubelet
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  kube-apiserver cannot start without its certificate. kubeadm issues a new one from the cluster CA, so clients trust
  it without any change.
