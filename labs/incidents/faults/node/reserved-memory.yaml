# yaml-language-server: $schema=../../fault.schema.json
id: reserved-memory
layer: node
skills: [kubelet, node-health]
title: The kubelet reserves more memory than the node has
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      echo 'systemReserved: {memory: 256Gi}' >> /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: invalid Node Allocatable configuration
repair: |
  ssh __NODE__ sudo sed -i s/256Gi/256Mi/ /var/lib/kubelet/config.yaml
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  The kubelet exits because `systemReserved` is 256Gi instead of 256Mi, which is more than the node's capacity.
