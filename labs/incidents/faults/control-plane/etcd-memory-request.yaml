# yaml-language-server: $schema=../../fault.schema.json
id: etcd-memory-request
layer: control-plane
skills: [etcd, static-pods]
title: The memory request of etcd exceeds its limit
symptom: api
observed: {as: api-unavailable}
passage: control-plane#fix-a-manifest
changes: [etcd]
inject:
  - host: controlplane
    run: |
      sed -i 's,^    resources:$,&\n      limits:\n        memory: 512m,' /etc/kubernetes/manifests/etcd.yaml
evidence:
  run: |
    ssh controlplane 'sudo journalctl -u kubelet | grep "manifest file" | tail -n 1'
    ssh controlplane sudo grep -A 5 resources /etc/kubernetes/manifests/etcd.yaml
  pattern: 'memory: 512m$'
  isError: true
investigation: |
  # List the containers of the control plane
  # There is no container for etcd, on which the API server depends.
  ssh controlplane sudo crictl ps -a
  #> (Running|Exited) +(etcd|kube-apiserver) +(\d+)

  # Read the kubelet's journal
  # It rejects the manifest of etcd.
  ssh controlplane "sudo journalctl -u kubelet | grep manifest | tail -3"
  #> must be less than

  # Look at the resources
  # For memory, `512m` means 0.512 bytes. The unit must be `Mi`.
  ssh controlplane sudo grep -A 5 resources /etc/kubernetes/manifests/etcd.yaml
repair: |
  # Correct the unit of the limit
  # The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's,memory: 512m,memory: 512Mi,' /etc/kubernetes/manifests/etcd.yaml"

  # Restart the kubelet
  # This resets its back-off delays, so it starts the crashing components at once.
  ssh controlplane sudo systemctl restart kubelet
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  There is no etcd container, and the journal of the kubelet reports that the manifest is invalid. The suffix `m` means
  one thousandth, so the limit `512m` is less than a byte and below the request. Mebibytes are written `Mi`.
