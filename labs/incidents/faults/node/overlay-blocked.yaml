# yaml-language-server: $schema=../../fault.schema.json
id: overlay-blocked
layer: node
skills: [node-networking, pod-connectivity]
title: A firewall rule drops the traffic of the overlay network
symptom: network
observed: {as: services-unreachable-from-node, subject: __NODE__}
changes: [hosts]
inject:
  - host: __NODE__
    run: iptables -I INPUT -p udp --dport 8472 -j DROP
evidence:
  run: ssh __NODE__ sudo iptables -nL INPUT
  pattern: DROP.*8472
repair: |
  ssh __NODE__ sudo iptables -D INPUT -p udp --dport 8472 -j DROP
explanation: >-
  Pods on the same node can connect to each other, but Pods on different nodes cannot. flannel sends that traffic
  through VXLAN on UDP port 8472.
