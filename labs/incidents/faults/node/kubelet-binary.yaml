# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-binary
layer: node
skills: [kubelet]
title: The kubelet unit has the wrong binary path
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      sed -i s,/usr/bin/kubelet,/usr/local/bin/kubelet, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
      systemctl daemon-reload
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ systemctl status kubelet
  pattern: 'Process: .*203/EXEC'
repair: |
  ssh __NODE__ sudo sed -i s,/usr/local/bin/kubelet,/usr/bin/kubelet, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
  ssh __NODE__ sudo systemctl daemon-reload
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  Status 203/EXEC means that systemd cannot execute the program. `systemctl cat kubelet` shows the drop-in file that
  sets `ExecStart`, and a change to it requires `daemon-reload`.
