# yaml-language-server: $schema=../../fault.schema.json
id: runtime-endpoint
layer: runtime
skills: [kubelet, extension-interfaces]
title: The kubelet connects to the wrong runtime socket
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: extension-interfaces#container-runtime
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      sed -i s,containerd/containerd.sock,crio/crio.sock, /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: crio\.sock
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
  # It connects to the socket of CRI-O.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> crio\.sock

  # Find the runtime that this node has
  ssh __NODE__ systemctl is-active containerd
  ssh __NODE__ sudo ls /run/containerd/containerd.sock
  ssh __NODE__ sudo grep containerRuntimeEndpoint /var/lib/kubelet/config.yaml
repair: |
  # Use the socket of containerd
  # The kubelet reads its settings only at startup, so restart it.
  ssh __NODE__ sudo sed -i s,crio/crio.sock,containerd/containerd.sock, /var/lib/kubelet/config.yaml
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
candidates:
  delete-line:
    right: The default endpoint is the socket of containerd.
explanation: >-
  `containerRuntimeEndpoint` names the socket of CRI-O, but this node runs containerd.
