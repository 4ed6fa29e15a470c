# yaml-language-server: $schema=../../fault.schema.json
id: containerd-stopped
layer: runtime
skills: [node-health]
title: containerd is stopped and disabled
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: nodes#repair-a-service
changes: [kubelet]
inject:
  - host: __NODE__
    run: systemctl disable --now containerd
evidence:
  run: ssh __NODE__ systemctl status containerd
  pattern: 'Active: inactive'
  isError: true
investigation: |
  # Read the Ready condition
  # The kubelet runs, and reports a problem with the container runtime.
  kubectl describe node __NODE__
  #> (Ready +False) .*(container runtime is down)

  # Look at the containerd service
  # It is stopped, and `disabled` means that it would not start after a reboot either.
  ssh __NODE__ "systemctl status containerd --no-pager || true"
  #> Loaded:|Active:
repair: |
  # Enable and start containerd
  ssh __NODE__ sudo systemctl enable --now containerd
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
verification: |
  # Verify that containerd starts at boot
  # It must be `enabled`.
  ssh __NODE__ systemctl is-enabled containerd
temporary:
  - ssh __NODE__ sudo systemctl start containerd
explanation: >-
  The kubelet logs that it cannot reach the container runtime. Enable the unit as well as starting it, or the node
  fails again at the next boot.
