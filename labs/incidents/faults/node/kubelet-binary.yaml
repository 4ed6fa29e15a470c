# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-binary
layer: node
skills: [kubelet]
title: The kubelet unit has the wrong binary path
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: nodes#repair-a-service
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
  isError: true
investigation: |
  # Read the Ready condition
  # `Unknown` means that the kubelet no longer reports to the API server.
  kubectl describe node __NODE__
  #> (Ready +Unknown) .*(Kubelet stopped posting node status)

  # Look at the kubelet service
  # The status `203/EXEC` means that systemd could not run the program.
  ssh __NODE__ "systemctl status kubelet --no-pager -l || true"
  #> (Active: .*?\))|(ExecStart=\S+).*(status=203/EXEC)

  # Compare the unit with the location of the program
  # `systemctl cat` prints the name of each file as a comment.
  ssh __NODE__ systemctl cat kubelet
  #> ^# /|(^ExecStart=/\S+)
  ssh __NODE__ which kubelet
repair: |
  # Correct the path
  # systemd reads a changed unit only after `daemon-reload`.
  ssh __NODE__ sudo sed -i s,/usr/local/bin/kubelet,/usr/bin/kubelet, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
  ssh __NODE__ sudo systemctl daemon-reload
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  Status 203/EXEC means that systemd cannot execute the program. `systemctl cat kubelet` shows the drop-in file that
  sets `ExecStart`, and a change to it requires `daemon-reload`.
