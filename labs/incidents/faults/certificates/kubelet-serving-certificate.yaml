# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-serving-certificate
layer: certificates
title: The serving certificate of a kubelet has not been approved
symptom: logs
observed: {as: logs-fail-on-node, subject: __NODE__}
passage: certificate-signing#approve-the-request-and-get-the-certificate
changes: [kubelet, hosts]
inject:
  - host: __NODE__
    run: |
      echo 'serverTLSBootstrap: true' >> /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  # The request stays pending if the user removes the setting instead. So do the requests from before a restart.
  run: ssh __NODE__ sudo grep 'serverTLSBootstrap.*true' /var/lib/kubelet/config.yaml && kubectl get csr --sort-by=.metadata.creationTimestamp
  pattern: kubelet-serving .* Pending$(?![\s\S]*kubelet-serving)
investigation: |
  # Look for a certificate request
  # A TLS error from one kubelet suggests that it has no serving certificate. Such requests are never approved
  # automatically.
  kubectl get csr
  #> kubelet-serving +(system:node:\S+) .* (Pending)$
repair: |
  # Approve the request
  # Check first that the requestor is the node, and use the name from your own output.
  csr=$(kubectl get csr --no-headers | grep 'kubelet-serving.*Pending' | cut -d' ' -f1)
  kubectl certificate approve $csr
also:
  - |
    ssh __NODE__ sudo sed -i /serverTLSBootstrap/d /var/lib/kubelet/config.yaml
    ssh __NODE__ sudo systemctl restart kubelet
explanation: >-
  With `serverTLSBootstrap`, the kubelet on `__NODE__` requests its serving certificate from the API, and fails every
  TLS handshake until it has one. No built-in controller approves such a CertificateSigningRequest.
