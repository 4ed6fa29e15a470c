# yaml-language-server: $schema=../../fault.schema.json
id: apiserver-yaml
layer: control-plane
skills: [apiserver, static-pods]
title: The manifest of kube-apiserver is not valid YAML
symptom: api
observed: {as: api-unavailable}
passage: control-plane#fix-a-manifest
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: sed -i 's,^    - --secure-port,   - --secure-port,' /etc/kubernetes/manifests/kube-apiserver.yaml
evidence:
  run: ssh controlplane sudo journalctl -u kubelet --since=-1min --no-pager | grep manifest
  pattern: Could not process manifest file
  isError: true
investigation: |
  # List the containers of the control plane
  # There is no container for kube-apiserver, so there is no log to read.
  ssh controlplane sudo crictl ps -a
  #> (Running|Exited) +(etcd|kube-apiserver) +(\d+)

  # Read the kubelet's journal
  # It cannot parse the manifest. The faulty line is at or after the one that it names.
  ssh controlplane "sudo journalctl -u kubelet | grep manifest | tail -3"
  #> (couldn't parse as pod.*?\)),
repair: |
  # Correct the indentation
  # All items of a list must be aligned. The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i 's,^   - --secure-port,    - --secure-port,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
candidates:
  delete-line:
    right: The default port is 6443.
explanation: >-
  There is no container to inspect, because the kubelet cannot parse the manifest. Its journal reports the line, which
  is indented by one space too few.
