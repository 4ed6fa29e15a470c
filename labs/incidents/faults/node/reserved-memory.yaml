# yaml-language-server: $schema=../../fault.schema.json
id: reserved-memory
layer: node
skills: [kubelet, node-health]
title: The kubelet reserves more memory than the node has
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: kubelet#overview
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      echo 'systemReserved: {memory: 256Gi}' >> /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: invalid Node Allocatable configuration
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
  # The reservation exceeds the memory of the node.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> (invalid Node Allocatable configuration.*? has a reservation).*(Expected capacity >= reservation)

  # Find the setting
  # `Gi` was written for `Mi`.
  ssh __NODE__ sudo grep Reserved /var/lib/kubelet/config.yaml
repair: |
  # Correct the unit
  # The kubelet reads its settings only at startup, so restart it.
  ssh __NODE__ sudo sed -i s/256Gi/256Mi/ /var/lib/kubelet/config.yaml
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  The kubelet exits because `systemReserved` is 256Gi instead of 256Mi, which is more than the node's capacity. On a real
  cluster, the node can stay Ready, because the kubelet renews its Lease each time before it exits.
