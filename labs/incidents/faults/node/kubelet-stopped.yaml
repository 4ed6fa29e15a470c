# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-stopped
layer: node
skills: [kubelet]
title: The kubelet is stopped and disabled
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet]
inject:
  - host: __NODE__
    run: systemctl disable --now kubelet
evidence:
  run: ssh __NODE__ systemctl status kubelet
  pattern: 'Active: inactive'
repair: |
  ssh __NODE__ sudo systemctl enable --now kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
temporary:
  - ssh __NODE__ sudo systemctl start kubelet
explanation: >-
  The conditions of the node are `Unknown`, which means that its kubelet has stopped reporting. Enable the unit as
  well as starting it, or the node fails again at the next boot.
