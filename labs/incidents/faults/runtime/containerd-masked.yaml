# yaml-language-server: $schema=../../fault.schema.json
id: containerd-masked
layer: runtime
skills: [node-health]
title: containerd is masked
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: nodes#repair-a-service
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      systemctl mask --now containerd
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ systemctl status containerd
  pattern: 'Loaded: masked'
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
  # It cannot connect to the container runtime.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> containerd\.sock

  # Look at the containerd service
  # A masked unit cannot be started.
  ssh __NODE__ "systemctl status containerd --no-pager || true"
  #> Loaded:|Active:
repair: |
  # Unmask, enable and start containerd
  # systemd restarts the kubelet by itself.
  ssh __NODE__ sudo systemctl unmask containerd
  ssh __NODE__ sudo systemctl enable --now containerd
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  The kubelet exits because the CRI socket is missing. A masked unit is linked to `/dev/null` and cannot be started
  until it is unmasked.
