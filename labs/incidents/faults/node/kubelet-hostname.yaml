# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-hostname
layer: node
skills: [kubelet]
title: The kubelet runs under another node name
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: kubelet#overview
changes: [kubelet, hosts]
inject:
  - host: __NODE__
    run: |
      echo KUBELET_EXTRA_ARGS=--hostname-override=worker-b > /etc/default/kubelet
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: only its own Node object
  isError: true
investigation: |
  # Read the Ready condition
  # `Unknown` means that the kubelet no longer reports to the API server.
  kubectl describe node __NODE__
  #> (Ready +Unknown) .*(Kubelet stopped posting node status)

  # Look at the kubelet service
  # It is running, so it has a problem with the API server.
  ssh __NODE__ systemctl status kubelet --no-pager
  #> (Active: active \(running\))

  # Read the kubelet's journal
  # It registers under another name than the one in its certificate.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> (node '\S+' cannot read 'worker-b', only its own Node object)

  # Find the file that sets it
  # `systemctl cat kubelet` lists the files from which the kubelet gets its flags.
  ssh __NODE__ systemctl cat kubelet
  #> ^EnvironmentFile
  ssh __NODE__ sudo grep worker-b /etc/default/kubelet /var/lib/kubelet/kubeadm-flags.env
repair: |
  # Remove the flag
  # The kubelet reads its settings only at startup, so restart it.
  ssh __NODE__ sudo sed -i s/--hostname-override=worker-b// /etc/default/kubelet
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
candidates:
  delete-line:
    right: The line has no other argument.
explanation: >-
  The kubelet tries to register as `worker-b`, but its certificate identifies it as `__NODE__`, and a kubelet may access
  only its own Node. The flag is in `/etc/default/kubelet`.
