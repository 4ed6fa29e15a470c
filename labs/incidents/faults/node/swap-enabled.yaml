# yaml-language-server: $schema=../../fault.schema.json
id: swap-enabled
layer: node
skills: [node-health, kubelet]
title: Swap is enabled on a node
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      touch /swap.img
      chmod 600 /swap.img
      echo "/swap.img none swap sw 0 0" >> /etc/fstab
      swapon -a
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: running with swap on
repair: |
  ssh __NODE__ sudo swapoff -a
  ssh __NODE__ "sudo sed -i '/ swap /d' /etc/fstab"
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
temporary:
  - ssh __NODE__ sudo swapoff -a
explanation: >-
  By default, the kubelet refuses to start while swap is on. `swapoff` lasts only until the next boot, so remove the
  entry from `/etc/fstab` too.
