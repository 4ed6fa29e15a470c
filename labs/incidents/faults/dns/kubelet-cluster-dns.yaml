# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-cluster-dns
layer: dns
skills: [dns-failures, kubelet]
title: A kubelet gives its Pods the wrong DNS server
symptom: network
observed: {as: services-unreachable-from-node, subject: __NODE__}
changes: [kubelet, deployment]
inject:
  - host: __NODE__
    run: |
      sed -i s/10.96.0.10/10.96.0.100/ /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo grep -A 1 clusterDNS /var/lib/kubelet/config.yaml
  pattern: 10\.96\.0\.100
repair: |
  ssh __NODE__ sudo sed -i s/10.96.0.100/10.96.0.10/ /var/lib/kubelet/config.yaml
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl rollout restart deployment -n __NS__
explanation: >-
  The `/etc/resolv.conf` of new Pods on `__NODE__` does not have the address of the `kube-dns` Service. The kubelet
  writes that file when it creates a Pod, so replace the Pods that were created meanwhile.
