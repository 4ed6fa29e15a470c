# yaml-language-server: $schema=../../fault.schema.json
id: disk-full
layer: node
skills: [node-health, resource-usage]
title: The disk of a node is almost full
symptom: node
observed: {as: node-pressure, subject: __NODE__}
passage: nodes#free-disk-space
changes: [kubelet, hosts]
inject:
  - host: __NODE__
    run: |
      mkdir -p /var/crash
      fallocate -l 14G /var/crash/core.2817
evidence:
  run: |
    ssh __NODE__ sudo du -ah /var/crash
    ssh __NODE__ df -h /
  pattern: ' (9\d|100)% /$'
investigation: |
  # Find out what fills the disk
  # Start at `/var`, where logs, images and crash dumps are stored.
  ssh __NODE__ df -h /
  ssh __NODE__ "sudo du -ah /var | sort -h | tail -3"
repair: |
  # Delete the crash dump
  # The kubelet keeps the condition for five minutes, unless you restart it.
  ssh __NODE__ sudo rm /var/crash/core.2817
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=DiskPressure=false node/__NODE__ --timeout=2m
also:
  - ssh __NODE__ sudo rm /var/crash/core.2817
explanation: >-
  The node reports `DiskPressure`, evicts Pods and accepts no new ones. `du` finds the core dump. The condition clears
  five minutes after there is enough space again, or at once if you restart the kubelet.
