# yaml-language-server: $schema=../../fault.schema.json
id: bridge-module
layer: node
skills: [node-networking, host-preparation]
title: The br_netfilter module is not loaded at boot
symptom: pods
observed: {as: pods-not-starting, subject: __NODE__}
changes: [kubelet, hosts]
inject:
  - host: __NODE__
    run: |
      sed -i /br_netfilter/d /etc/modules-load.d/k8s.conf
      reboot
  - sleep 90
evidence:
  run: kubectl logs -n kube-flannel -l app=flannel -c kube-flannel --tail=3
  pattern: br_netfilter
repair: |
  ssh __NODE__ sudo modprobe br_netfilter
  echo br_netfilter | ssh __NODE__ sudo tee -a /etc/modules-load.d/k8s.conf
  kubectl delete pods -n kube-flannel --field-selector spec.nodeName=__NODE__
explanation: >-
  flannel exits without the module, so Pods on `__NODE__` get no network. `modprobe` loads it now, and a file in
  `/etc/modules-load.d` loads it at every boot.
