# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-server-ca
layer: certificates
skills: [certificates, kubeconfig]
title: The kubelet verifies the API server with the wrong CA
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: certificates#common-errors
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      sed -i 's,certificate-authority-data: .*,certificate-authority: /var/lib/kubelet/pki/kubelet.crt,' /etc/kubernetes/kubelet.conf
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: certificate signed by unknown authority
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
  # It reaches the API server, but does not trust its certificate.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> certificate signed by unknown authority

  # Look at the CA in its kubeconfig
  # This is the kubelet's own certificate. The cluster's CA is `/etc/kubernetes/pki/ca.crt`.
  ssh __NODE__ sudo grep certificate-authority /etc/kubernetes/kubelet.conf
repair: |
  # Use the cluster's CA
  # The kubelet reads its settings only at startup, so restart it.
  ssh __NODE__ sudo sed -i s,/var/lib/kubelet/pki/kubelet.crt,/etc/kubernetes/pki/ca.crt, /etc/kubernetes/kubelet.conf
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  The journal shows an x509 error, so the kubelet reaches the API server but does not trust it. Its kubeconfig names the
  kubelet's own serving certificate instead of the cluster CA, `/etc/kubernetes/pki/ca.crt`.
