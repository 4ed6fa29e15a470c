# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-server-port
layer: node
skills: [kubelet, kubeconfig]
title: The kubelet connects to the wrong API server port
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: nodes#common-causes
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      sed -i s/:6443/:8443/ /etc/kubernetes/kubelet.conf
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: ':8443'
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
  # It cannot connect to the API server.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> :8443

  # Compare its kubeconfig with the address that works
  kubectl cluster-info
  #> control plane
  ssh __NODE__ sudo grep server: /etc/kubernetes/kubelet.conf
repair: |
  # Correct the port
  # The kubelet reads its settings only at startup, so restart it.
  ssh __NODE__ sudo sed -i s/:8443/:6443/ /etc/kubernetes/kubelet.conf
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  The unit is active, but its journal shows refused connections. Compare the server in `/etc/kubernetes/kubelet.conf`
  with the output of `kubectl cluster-info`.
