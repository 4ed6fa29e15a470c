# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-server-ca
layer: certificates
skills: [certificates, kubeconfig]
title: The kubelet verifies the API server with the wrong CA
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      sed -i 's,certificate-authority-data: .*,certificate-authority: /var/lib/kubelet/pki/kubelet.crt,' /etc/kubernetes/kubelet.conf
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: certificate signed by unknown authority
repair: |
  ssh __NODE__ sudo sed -i s,/var/lib/kubelet/pki/kubelet.crt,/etc/kubernetes/pki/ca.crt, /etc/kubernetes/kubelet.conf
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  The journal shows an x509 error, so the kubelet reaches the API server but does not trust it. Its kubeconfig names the
  kubelet's own serving certificate instead of the cluster CA, `/etc/kubernetes/pki/ca.crt`.
