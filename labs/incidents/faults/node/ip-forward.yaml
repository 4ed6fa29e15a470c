# yaml-language-server: $schema=../../fault.schema.json
id: ip-forward
layer: node
skills: [node-networking, host-preparation]
title: IP forwarding is disabled on a node
symptom: network
observed: {as: services-unreachable-from-node, subject: __NODE__}
changes: [hosts]
inject:
  - host: __NODE__
    run: |
      sed -i 's/ip_forward = 1/ip_forward = 0/' /etc/sysctl.d/k8s.conf
      sysctl --system
evidence:
  run: ssh __NODE__ sysctl net.ipv4.ip_forward
  pattern: '= 0'
repair: |
  ssh __NODE__ "sudo sed -i 's/ip_forward = 0/ip_forward = 1/' /etc/sysctl.d/k8s.conf"
  ssh __NODE__ sudo sysctl --system
temporary:
  - ssh __NODE__ sudo sysctl -w net.ipv4.ip_forward=1
explanation: >-
  A node routes the traffic of its Pods, so without forwarding they cannot reach other nodes. `sysctl -w` lasts only
  until the next boot, so correct the file in `/etc/sysctl.d`.
