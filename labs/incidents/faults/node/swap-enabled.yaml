# yaml-language-server: $schema=../../fault.schema.json
id: swap-enabled
layer: node
skills: [node-health, kubelet]
title: Swap is enabled on a node
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: prepare-machines#disable-swap-and-configure-the-kernel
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
  isError: true
investigation: |
  # Read the Ready condition
  # `Unknown` means that the kubelet no longer reports to the API server.
  kubectl describe node __NODE__
  #> (Ready +Unknown) .*(Kubelet stopped posting node status)

  # Look at the kubelet service
  # It exits after each start, and systemd keeps restarting it.
  ssh __NODE__ "systemctl status kubelet --no-pager || true"
  #> (Active: activating .*?\))

  # Read the kubelet's journal
  # By default, the kubelet refuses to run with swap.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> running with swap on
repair: |
  # Turn off swap, now and at every boot
  # systemd restarts the kubelet by itself.
  ssh __NODE__ sudo swapoff -a
  ssh __NODE__ "sudo sed -i '/ swap /d' /etc/fstab"
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
verification: |
  # Verify that swap stays off after a reboot
  # The file must have no swap entry.
  ssh __NODE__ cat /etc/fstab
temporary:
  - ssh __NODE__ sudo swapoff -a
explanation: >-
  By default, the kubelet refuses to start while swap is on. `swapoff` lasts only until the next boot, so remove the
  entry from `/etc/fstab` too.
