# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-flag
layer: node
skills: [kubelet]
title: The kubelet is started with a flag that was removed
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: kubelet#overview
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      echo 'KUBELET_EXTRA_ARGS=--network-plugin=cni' > /etc/default/kubelet
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: unknown flag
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
  # This flag was removed in Kubernetes 1.24.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> unknown flag

  # Find the file that sets it
  # `systemctl cat kubelet` lists the files from which the kubelet gets its flags.
  ssh __NODE__ systemctl cat kubelet
  #> ^EnvironmentFile
  ssh __NODE__ sudo grep network-plugin /etc/default/kubelet /var/lib/kubelet/kubeadm-flags.env
repair: |
  # Remove the flag
  # The kubelet reads its settings only at startup, so restart it.
  ssh __NODE__ "sudo sed -i 's/--network-plugin=cni//' /etc/default/kubelet"
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
candidates:
  delete-line:
    right: The line has no other argument.
explanation: >-
  The kubelet exits on an unknown flag. `systemctl cat kubelet` lists the environment files from which it gets its
  arguments.
