# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-client-ca
layer: certificates
skills: [certificates, kubelet]
title: The kubelet cannot find the CA certificate for its clients
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: kubelet#the-kubelet-s-api
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      sed -i s,pki/ca.crt,pki/ca.pem, /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: ca\.pem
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
  # It cannot read a file.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> ca\.pem

  # Find the setting, and the file that exists
  ssh __NODE__ sudo grep ca.pem /var/lib/kubelet/config.yaml
  ssh __NODE__ ls /etc/kubernetes/pki
repair: |
  # Correct the path of the CA certificate
  # The kubelet reads its settings only at startup, so restart it.
  ssh __NODE__ sudo sed -i s,pki/ca.pem,pki/ca.crt, /var/lib/kubelet/config.yaml
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
candidates:
  delete-line:
    wrong: The kubelet can no longer authenticate the API server, so logs and exec fail.
explanation: >-
  The kubelet needs `clientCAFile` to authenticate the API server, and exits without it. The file in
  `/etc/kubernetes/pki` is named `ca.crt`.
