# yaml-language-server: $schema=../../fault.schema.json
id: containerd-stopped
layer: runtime
skills: [node-health]
title: containerd is stopped and disabled
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet]
inject:
  - host: __NODE__
    run: systemctl disable --now containerd
evidence:
  run: ssh __NODE__ systemctl status containerd
  pattern: 'Active: inactive'
repair: |
  ssh __NODE__ sudo systemctl enable --now containerd
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
temporary:
  - ssh __NODE__ sudo systemctl start containerd
explanation: >-
  The kubelet logs that it cannot reach the container runtime. Enable the unit as well as starting it, or the node
  fails again at the next boot.
