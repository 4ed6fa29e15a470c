# yaml-language-server: $schema=../../fault.schema.json
id: cni-config-missing
layer: runtime
skills: [node-networking, extension-interfaces]
title: A node has no CNI configuration
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: extension-interfaces#network-plugin
changes: [kubelet, hosts]
inject:
  - host: __NODE__
    run: rm /etc/cni/net.d/10-flannel.conflist
evidence:
  run: kubectl describe node __NODE__ | grep KubeletNotReady
  pattern: ^ +Ready .*cni plugin not initialized
  isError: true
investigation: |
  # Read the Ready condition
  # The kubelet runs, and reports that the node has no Pod network.
  kubectl describe node __NODE__
  #> (Ready +False) .*(cni plugin not initialized)

  # Compare the CNI configuration of the worker nodes
  # On `__NODE__`, the directory is empty.
  ssh __OTHER_NODE__ sudo ls /etc/cni/net.d
  ssh __NODE__ sudo ls -l /etc/cni/net.d
repair: |
  # Recreate the Flannel Pod of the node
  # Its init container writes the configuration.
  kubectl get daemonsets -A
  #> (NAME|READY)
  kubectl delete pods -n kube-flannel --field-selector spec.nodeName=__NODE__
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  `/etc/cni/net.d` is empty on `__NODE__`. An init container of the flannel Pod installs the file, so replacing that
  Pod restores it.
