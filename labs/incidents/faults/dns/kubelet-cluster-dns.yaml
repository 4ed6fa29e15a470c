# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-cluster-dns
layer: dns
skills: [dns-failures, kubelet]
title: A kubelet gives its Pods the wrong DNS server
symptom: network
observed: {as: services-unreachable-from-node, subject: __NODE__}
passage: kubelet#overview
changes: [kubelet, deployment]
inject:
  - host: __NODE__
    run: |
      sed -i s/10.96.0.10/10.96.0.100/ /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo grep -A 1 clusterDNS /var/lib/kubelet/config.yaml
  pattern: 10\.96\.0\.100
investigation: |
  # Compare the DNS server of a Pod on this node with the kube-dns Service
  # The name did not resolve. The kubelet writes this address into every new Pod.
  kubectl run test --image=busybox:1.37 --overrides='{"spec":{"nodeName":"__NODE__"}}' --rm -i --restart=Never -- cat /etc/resolv.conf
  #> nameserver
  kubectl get service kube-dns -n kube-system
  #> (CLUSTER-IP)
  ssh __NODE__ sudo grep -A 1 clusterDNS /var/lib/kubelet/config.yaml
repair: |
  # Correct the address
  # Running Pods keep their `resolv.conf`, so restart the application in `__NS__` too.
  ssh __NODE__ sudo sed -i s/10.96.0.100/10.96.0.10/ /var/lib/kubelet/config.yaml
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl rollout restart deployment -n __NS__
explanation: >-
  The `/etc/resolv.conf` of new Pods on `__NODE__` does not have the address of the `kube-dns` Service. The kubelet
  writes that file when it creates a Pod, so replace the Pods that were created meanwhile.
