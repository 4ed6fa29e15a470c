# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-server-port
layer: node
skills: [kubelet, kubeconfig]
title: The kubelet connects to the wrong API server port
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      sed -i s/:6443/:8443/ /etc/kubernetes/kubelet.conf
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: ':8443'
repair: |
  ssh __NODE__ sudo sed -i s/:8443/:6443/ /etc/kubernetes/kubelet.conf
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  The unit is active, but its journal shows refused connections. Compare the server in `/etc/kubernetes/kubelet.conf`
  with the output of `kubectl cluster-info`.
