# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-serving-certificate
layer: certificates
title: The serving certificate of a kubelet has not been approved
symptom: logs
observed: {as: logs-fail-on-node, subject: __NODE__}
changes: [kubelet, hosts]
inject:
  - host: __NODE__
    run: |
      echo 'serverTLSBootstrap: true' >> /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: kubectl get csr
  pattern: kubelet-serving .* Pending$
repair: |
  kubectl certificate approve $(kubectl get csr | awk '/kubelet-serving.*Pending/ { print $1 }')
also:
  - |
    ssh __NODE__ sudo sed -i /serverTLSBootstrap/d /var/lib/kubelet/config.yaml
    ssh __NODE__ sudo systemctl restart kubelet
explanation: >-
  With `serverTLSBootstrap`, the kubelet on `__NODE__` requests its serving certificate from the API, and fails every
  TLS handshake until it has one. No built-in controller approves such a CertificateSigningRequest.
