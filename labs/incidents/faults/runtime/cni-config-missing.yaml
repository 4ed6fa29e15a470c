# yaml-language-server: $schema=../../fault.schema.json
id: cni-config-missing
layer: runtime
skills: [node-networking, extension-interfaces]
title: A node has no CNI configuration
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet, hosts]
inject:
  - host: __NODE__
    run: rm /etc/cni/net.d/10-flannel.conflist
evidence:
  run: kubectl describe node __NODE__ | grep KubeletNotReady
  pattern: ^ +Ready .*cni plugin not initialized
repair: |
  kubectl delete pods -n kube-flannel --field-selector spec.nodeName=__NODE__
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  `/etc/cni/net.d` is empty on `__NODE__`. An init container of the flannel Pod installs the file, so replacing that
  Pod restores it.
