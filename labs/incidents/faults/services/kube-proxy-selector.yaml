# yaml-language-server: $schema=../../fault.schema.json
id: kube-proxy-selector
layer: services
skills: [node-networking]
title: kube-proxy does not run on every node
symptom: network
observed: {as: services-unreachable-from-node, subject: __NODE__}
changes: [endpoints, hosts]
inject:
  - kubectl label nodes controlplane __OTHER_NODE__ network.example.com/proxy=true
  - |
    kubectl patch daemonset kube-proxy -n kube-system \
      -p '{"spec": {"template": {"spec": {"nodeSelector": {"network.example.com/proxy": "true"}}}}}'
evidence:
  run: kubectl get daemonset kube-proxy -n kube-system
  pattern: ^kube-proxy +2 
repair: |
  kubectl patch daemonset kube-proxy -n kube-system --type=json \
    -p '[{"op": "remove", "path": "/spec/template/spec/nodeSelector/network.example.com~1proxy"}]'
explanation: >-
  The node selector of the DaemonSet excludes `__NODE__`. Nothing updates the Service rules on that node, so its Pods
  cannot reach new Services.
