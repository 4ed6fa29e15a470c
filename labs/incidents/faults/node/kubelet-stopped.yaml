# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-stopped
layer: node
skills: [kubelet]
title: The kubelet is stopped and disabled
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: nodes#repair-a-service
changes: [kubelet]
inject:
  - host: __NODE__
    run: systemctl disable --now kubelet
evidence:
  run: ssh __NODE__ systemctl status kubelet
  pattern: 'Active: inactive'
  isError: true
investigation: |
  # Read the Ready condition
  # `Unknown` means that the kubelet no longer reports to the API server.
  kubectl describe node __NODE__
  #> (Ready +Unknown) .*(Kubelet stopped posting node status)

  # Look at the kubelet service
  # It is stopped, and `disabled` means that it would not start after a reboot either.
  ssh __NODE__ "systemctl status kubelet --no-pager || true"
  #> Loaded:|Active:
repair: |
  # Enable and start the kubelet
  ssh __NODE__ sudo systemctl enable --now kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
verification: |
  # Verify that the kubelet starts at boot
  # It must be `enabled`.
  ssh __NODE__ systemctl is-enabled kubelet
temporary:
  - ssh __NODE__ sudo systemctl start kubelet
explanation: >-
  The conditions of the node are `Unknown`, which means that its kubelet has stopped reporting. Enable the unit as
  well as starting it, or the node fails again at the next boot.
