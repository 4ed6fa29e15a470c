# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-config-type
layer: node
skills: [kubelet]
title: A setting of the kubelet has the wrong type
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: kubelet#overview
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      sed -i 's/^rotateCertificates: true/rotateCertificates: enabled/' /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: failed to load kubelet config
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
  # A value in `/var/lib/kubelet/config.yaml` must be a Boolean.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> rotateCertificates
repair: |
  # Correct the value
  # The kubelet reads its settings only at startup, so restart it.
  ssh __NODE__ "sudo sed -i 's/^rotateCertificates:.*/rotateCertificates: true/' /var/lib/kubelet/config.yaml"
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
candidates:
  delete-line:
    wrong: Rotation is off by default, so the node fails when its certificate expires.
explanation: >-
  The kubelet exits because `rotateCertificates` is not a boolean, and systemd restarts it every ten seconds. The
  journal names the file and the field.
