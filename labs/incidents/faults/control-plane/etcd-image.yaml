# yaml-language-server: $schema=../../fault.schema.json
id: etcd-image
layer: control-plane
skills: [etcd, static-pods]
title: The image of etcd does not exist
symptom: api
observed: {as: api-unavailable}
passage: control-plane#fix-a-manifest
changes: [etcd]
inject:
  - host: controlplane
    run: sed -i 's,etcd:__K8S_ETCD__,etcd:__K8S_ETCD__-rc,' /etc/kubernetes/manifests/etcd.yaml
evidence:
  run: 'ssh controlplane sudo grep image: /etc/kubernetes/manifests/etcd.yaml'
  pattern: '-rc'
investigation: |
  # List the containers of the control plane
  # There is no container for etcd, on which the API server depends.
  ssh controlplane sudo crictl ps -a
  #> (Running|Exited) +(etcd|kube-apiserver) +(\d+)

  # Read the kubelet's journal
  # It cannot pull the image.
  ssh controlplane "sudo journalctl -u kubelet | grep etcd | tail -3"
  #> etcd:\S+-rc

  # Compare the tag with the image that the node has
  ssh controlplane "sudo crictl images | grep etcd"
  #> (\S+/etcd +\S+)
repair: |
  # Correct the tag
  # The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's,etcd:__K8S_ETCD__-rc,etcd:__K8S_ETCD__,' /etc/kubernetes/manifests/etcd.yaml"

  # Restart the kubelet
  # This resets its back-off delays, so it starts the crashing components at once.
  ssh controlplane sudo systemctl restart kubelet
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  There is no etcd container, and the journal of the kubelet shows that the pull fails. `crictl images` lists the tag
  that the node ran before.
