# yaml-language-server: $schema=../../fault.schema.json
id: containerd-masked
layer: runtime
skills: [node-health]
title: containerd is masked
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      systemctl mask --now containerd
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ systemctl status containerd
  pattern: 'Loaded: masked'
repair: |
  ssh __NODE__ sudo systemctl unmask containerd
  ssh __NODE__ sudo systemctl enable --now containerd
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  The kubelet exits because the CRI socket is missing. A masked unit is linked to `/dev/null` and cannot be started
  until it is unmasked.
