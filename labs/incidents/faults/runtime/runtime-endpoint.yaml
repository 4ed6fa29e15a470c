# yaml-language-server: $schema=../../fault.schema.json
id: runtime-endpoint
layer: runtime
skills: [kubelet, extension-interfaces]
title: The kubelet connects to the wrong runtime socket
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      sed -i s,containerd/containerd.sock,crio/crio.sock, /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: crio\.sock
repair: |
  ssh __NODE__ sudo sed -i s,crio/crio.sock,containerd/containerd.sock, /var/lib/kubelet/config.yaml
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
candidates:
  delete-line:
    right: The default endpoint is the socket of containerd.
explanation: >-
  `containerRuntimeEndpoint` names the socket of CRI-O, but this node runs containerd.
