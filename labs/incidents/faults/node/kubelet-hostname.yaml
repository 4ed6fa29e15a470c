# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-hostname
layer: node
skills: [kubelet]
title: The kubelet runs under another node name
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet, hosts]
inject:
  - host: __NODE__
    run: |
      echo KUBELET_EXTRA_ARGS=--hostname-override=worker-b > /etc/default/kubelet
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: is not allowed to modify node
repair: |
  ssh __NODE__ sudo sed -i s/--hostname-override=worker-b// /etc/default/kubelet
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
candidates:
  delete-line:
    right: The line has no other argument.
explanation: >-
  The kubelet tries to register as `worker-b`, but its certificate identifies it as `__NODE__`, and a kubelet may change
  only its own Node. The flag is in `/etc/default/kubelet`.
