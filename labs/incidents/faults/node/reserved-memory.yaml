# yaml-language-server: $schema=../../fault.schema.json
id: reserved-memory
layer: node
skills: [kubelet, node-health]
title: The kubelet's memory reservation has an invalid unit
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: kubelet#overview
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      echo 'systemReserved: {memory: 256MB}' >> /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: system-reserved value failed to parse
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
  # The kubelet cannot parse the memory that it reserves for the system.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> (--system-reserved value failed to parse: failed to parse quantity \S+)

  # Find the setting
  # `MB` is not a unit of Kubernetes, which has `M` and `Mi`.
  ssh __NODE__ sudo grep Reserved /var/lib/kubelet/config.yaml
repair: |
  # Correct the unit
  # The kubelet reads its settings only at startup, so restart it.
  ssh __NODE__ sudo sed -i s/256MB/256Mi/ /var/lib/kubelet/config.yaml
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  The kubelet exits because `systemReserved` is 256MB, which is not a valid quantity. Memory takes suffixes such as `Mi` and
  `M`, without a `B`.
