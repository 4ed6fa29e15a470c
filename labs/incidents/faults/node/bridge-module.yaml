# yaml-language-server: $schema=../../fault.schema.json
id: bridge-module
layer: node
skills: [node-networking, host-preparation]
title: The br_netfilter module is not loaded at boot
symptom: pods
observed: {as: pods-not-starting, subject: __NODE__}
passage: prepare-machines#disable-swap-and-configure-the-kernel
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
  isError: true
investigation: |
  # Read the log of the network plugin
  # New Pods get their network from Flannel, whose Pod on this node is crashing. Flannel needs this kernel module.
  kubectl get pods -A -L app
  #> ^kube-flannel +(\S+) +(\d/\d) .* (flannel)$
  kubectl logs -n kube-flannel -l app=flannel -c kube-flannel --tail=3
  #> br_netfilter

  # Check whether the node loads the module
  # It is neither loaded nor listed for the next boot.
  ssh __NODE__ "lsmod | grep -c br_netfilter || true"
  ssh __NODE__ cat /etc/modules-load.d/k8s.conf
repair: |
  # Load the module, now and at every boot
  # Deleting the Flannel Pod skips its back-off delay.
  ssh __NODE__ sudo modprobe br_netfilter
  ssh __NODE__ "echo br_netfilter | sudo tee -a /etc/modules-load.d/k8s.conf"
  kubectl delete pods -n kube-flannel --field-selector spec.nodeName=__NODE__
explanation: >-
  flannel exits without the module, so Pods on `__NODE__` get no network. `modprobe` loads it now, and a file in
  `/etc/modules-load.d` loads it at every boot.
