# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-config-type
layer: node
skills: [kubelet]
title: A setting of the kubelet has the wrong type
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      sed -i 's/^rotateCertificates: true/rotateCertificates: enabled/' /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: failed to load kubelet config
repair: |
  ssh __NODE__ "sudo sed -i 's/^rotateCertificates:.*/rotateCertificates: true/' /var/lib/kubelet/config.yaml"
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
candidates:
  delete-line:
    wrong: Rotation is off by default, so the node fails when its certificate expires.
explanation: >-
  The kubelet exits because `rotateCertificates` is not a boolean, and systemd restarts it every ten seconds. The
  journal names the file and the field.
