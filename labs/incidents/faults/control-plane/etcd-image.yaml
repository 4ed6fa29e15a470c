# yaml-language-server: $schema=../../fault.schema.json
id: etcd-image
layer: control-plane
skills: [etcd, static-pods]
title: The image of etcd does not exist
symptom: api
observed: {as: api-unavailable}
changes: [etcd]
inject:
  - host: controlplane
    run: sed -i 's,etcd:__K8S_ETCD__,etcd:__K8S_ETCD__-rc,' /etc/kubernetes/manifests/etcd.yaml
evidence:
  run: 'ssh controlplane sudo grep image: /etc/kubernetes/manifests/etcd.yaml'
  pattern: '-rc'
repair: |
  ssh controlplane "sudo sed -i 's,etcd:__K8S_ETCD__-rc,etcd:__K8S_ETCD__,' /etc/kubernetes/manifests/etcd.yaml"
  # A restarted kubelet forgets its back-offs, so it starts the crashing components at once.
  ssh controlplane sudo systemctl restart kubelet
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  There is no etcd container, and the journal of the kubelet shows that the pull fails. `crictl images` lists the tag
  that the node ran before.
