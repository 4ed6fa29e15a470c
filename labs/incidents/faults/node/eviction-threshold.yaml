# yaml-language-server: $schema=../../fault.schema.json
id: eviction-threshold
layer: node
skills: [node-health, kubelet]
title: The memory eviction threshold of a kubelet is always exceeded
symptom: node
observed: {as: node-pressure, subject: __NODE__}
passage: kubelet#overview
changes: [kubelet, hosts]
inject:
  - host: __NODE__
    run: |
      echo 'evictionHard: {memory.available: 99%}' >> /var/lib/kubelet/config.yaml
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo grep -A 1 evictionHard /var/lib/kubelet/config.yaml
  pattern: 99%
investigation: |
  # Compare the free memory with the kubelet's threshold
  # The node has enough memory, but the threshold requires 99% of it to be free.
  ssh __NODE__ "grep -E 'MemTotal|MemAvailable' /proc/meminfo"
  ssh __NODE__ sudo grep eviction /var/lib/kubelet/config.yaml
  #> evictionHard
repair: |
  # Restore the default thresholds
  # Setting one threshold disables the others, so delete the line. Then restart the kubelet.
  ssh __NODE__ sudo sed -i /^evictionHard/d /var/lib/kubelet/config.yaml
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=MemoryPressure=false node/__NODE__ --timeout=2m
explanation: >-
  The node reports `MemoryPressure` although it is idle, because the threshold is 99% of its memory instead of 100Mi.
