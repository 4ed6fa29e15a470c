# yaml-language-server: $schema=../../fault.schema.json
id: kube-proxy-selector
layer: services
skills: [node-networking]
title: kube-proxy does not run on every node
symptom: network
observed: {as: services-unreachable-from-node, subject: __NODE__}
passage: daemonsets#select-the-nodes
changes: [endpoints, hosts]
inject:
  - kubectl label nodes controlplane __OTHER_NODE__ network.example.com/proxy=true
  - |
    kubectl patch daemonset kube-proxy -n kube-system \
      -p '{"spec": {"template": {"spec": {"nodeSelector": {"network.example.com/proxy": "true"}}}}}'
evidence:
  run: kubectl get daemonset kube-proxy -n kube-system
  pattern: ^kube-proxy +2 
investigation: |
  # Look at kube-proxy, which implements Services on each node
  # There is none on `__NODE__`.
  kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide
  #> (READY|STATUS)\s
  #> IP +(NODE)
  #> Running

  # Compare the DaemonSet with the nodes
  # Its selector requires a label that this node lacks.
  kubectl describe daemonset kube-proxy -n kube-system
  #> ^Node-Selector:
  kubectl get nodes -L network.example.com/proxy
  #> (PROXY)
repair: |
  # Remove the label from the selector
  # kube-proxy must run on every node, including future ones.
  kubectl patch daemonset kube-proxy -n kube-system --type=json \
    -p '[{"op": "remove", "path": "/spec/template/spec/nodeSelector/network.example.com~1proxy"}]'
explanation: >-
  The node selector of the DaemonSet excludes `__NODE__`. Nothing updates the Service rules on that node, so its Pods
  cannot reach new Services.
