# yaml-language-server: $schema=../../fault.schema.json
id: ip-forward
layer: node
skills: [node-networking, host-preparation]
title: IP forwarding is disabled on a node
symptom: network
observed: {as: services-unreachable-from-node, subject: __NODE__}
passage: prepare-machines#disable-swap-and-configure-the-kernel
changes: [hosts]
inject:
  - host: __NODE__
    run: |
      sed -i 's/ip_forward = 1/ip_forward = 0/' /etc/sysctl.d/k8s.conf
      sysctl --system
evidence:
  run: ssh __NODE__ sudo sysctl net.ipv4.ip_forward
  pattern: '= 0'
investigation: |
  # Call a Pod on another node by its IP address
  # This needs neither DNS nor a Service, and it fails too. So the Pod network of `__NODE__` is broken.
  kubectl get pods -n kube-system -l k8s-app=kube-dns -o wide
  #> (IP|NODE) +[N]
  ip=$(kubectl get pods -n kube-system -l k8s-app=kube-dns --field-selector spec.nodeName!=__NODE__ -o jsonpath='{.items[0].status.podIP}')
  kubectl run test --image=busybox:1.37 --overrides='{"spec":{"nodeName":"__NODE__"}}' --rm -i --restart=Never -- wget -qO- -T 3 $ip:8080/health 2>&1 || true
  #> timed out

  # Check that the node forwards packets
  # Traffic between a Pod and another node is routed through the host.
  ssh __NODE__ sudo sysctl net.ipv4.ip_forward
  ssh __NODE__ grep -r ip_forward /etc/sysctl.d
repair: |
  # Enable forwarding in the file, and load it
  # `sysctl -w` alone would last only until the next reboot.
  ssh __NODE__ "sudo sed -i 's/ip_forward = 0/ip_forward = 1/' /etc/sysctl.d/k8s.conf"
  ssh __NODE__ sudo sysctl --system
verification: |
  # Verify that forwarding stays on after a reboot
  # The file must set it to 1.
  ssh __NODE__ grep -r ip_forward /etc/sysctl.d
temporary:
  - ssh __NODE__ sudo sysctl -w net.ipv4.ip_forward=1
explanation: >-
  A node routes the traffic of its Pods, so without forwarding they cannot reach other nodes. `sysctl -w` lasts only
  until the next boot, so correct the file in `/etc/sysctl.d`. On a real cluster, the CNI plugin `bridge` turns
  forwarding on again whenever a Pod starts, which can hide this fault.
