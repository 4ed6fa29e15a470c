# yaml-language-server: $schema=../../fault.schema.json
id: overlay-blocked
layer: node
skills: [node-networking, pod-connectivity]
title: A firewall rule drops the traffic of the overlay network
symptom: network
observed: {as: services-unreachable-from-node, subject: __NODE__}
passage: service-faults#check-the-firewall
changes: [hosts]
inject:
  - host: __NODE__
    run: iptables -I INPUT -p udp --dport 8472 -j DROP
evidence:
  run: ssh __NODE__ sudo iptables -nL INPUT
  pattern: DROP.*8472
investigation: |
  # Call a Pod on another node by its IP address
  # This needs neither DNS nor a Service, and it fails too. So the Pod network of `__NODE__` is broken.
  kubectl get pods -n kube-system -l k8s-app=kube-dns -o wide
  #> (IP|NODE) +[N]
  ip=$(kubectl get pods -n kube-system -l k8s-app=kube-dns --field-selector spec.nodeName!=__NODE__ -o jsonpath='{.items[0].status.podIP}')
  kubectl run test --image=busybox:1.37 --overrides='{"spec":{"nodeName":"__NODE__"}}' --rm -i --restart=Never -- wget -qO- -T 3 $ip:8080/health 2>&1 || true
  #> timed out

  # List the firewall rules of the node
  # Flannel sends the traffic between nodes through VXLAN, on UDP port 8472.
  ssh __NODE__ sudo iptables -S INPUT
  #> 8472
repair: |
  # Delete the rule
  ssh __NODE__ sudo iptables -D INPUT -p udp --dport 8472 -j DROP
explanation: >-
  Pods on the same node can connect to each other, but Pods on different nodes cannot. flannel sends that traffic
  through VXLAN on UDP port 8472.
