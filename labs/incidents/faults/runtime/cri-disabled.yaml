# yaml-language-server: $schema=../../fault.schema.json
id: cri-disabled
layer: runtime
skills: [node-health, extension-interfaces]
title: The CRI plugin of containerd is disabled
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: extension-interfaces#container-runtime
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      sed -i '1a disabled_plugins = ["io.containerd.grpc.v1.cri"]' /etc/containerd/config.toml
      systemctl restart containerd
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo crictl ps
  pattern: unknown service
  isError: true
investigation: |
  # Read the Ready condition
  # `Unknown` means that the kubelet no longer reports to the API server.
  kubectl describe node __NODE__
  #> (Ready +Unknown) .*(Kubelet stopped posting node status)

  # Look at the kubelet service
  # It exits after each start, and systemd keeps restarting it.
  ssh __NODE__ "systemctl status kubelet --no-pager || true"
  #> (Active: activating .*?\))

  # Read the kubelet's journal
  # containerd responds, but does not offer the CRI.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> unknown service

  # Look for disabled plugins
  ssh __NODE__ sudo grep disabled_plugins /etc/containerd/config.toml
repair: |
  # Enable the CRI plugin, and restart both services
  ssh __NODE__ sudo sed -i /disabled_plugins/d /etc/containerd/config.toml
  ssh __NODE__ sudo systemctl restart containerd
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  containerd is running, but it does not serve the CRI API that the kubelet and `crictl` use, because
  `disabled_plugins` lists it.
