# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-flag
layer: node
skills: [kubelet]
title: The kubelet is started with a flag that was removed
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      echo 'KUBELET_EXTRA_ARGS=--network-plugin=cni' > /etc/default/kubelet
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: unknown flag
repair: |
  ssh __NODE__ "sudo sed -i 's/--network-plugin=cni//' /etc/default/kubelet"
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
candidates:
  delete-line:
    right: The line has no other argument.
explanation: >-
  The kubelet exits on an unknown flag. `systemctl cat kubelet` lists the environment files from which it gets its
  arguments.
