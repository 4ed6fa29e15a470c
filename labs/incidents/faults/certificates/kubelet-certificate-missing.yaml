# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-certificate-missing
layer: certificates
skills: [certificates, kubelet]
title: The client certificate of a kubelet is missing
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
passage: certificates#kubelet-client-certificate
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      rm /var/lib/kubelet/pki/kubelet-client-*
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: bootstrap-kubelet.conf|kubelet-client-current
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
  # The kubelet has no usable credentials, so it looks for a bootstrap kubeconfig.
  ssh __NODE__ sudo journalctl -u kubelet -n 10 --no-pager
  #> bootstrap-kubelet.conf|kubelet-client-current

  # Look for the certificate that its kubeconfig names
  # The file does not exist.
  ssh __NODE__ sudo grep client-certificate /etc/kubernetes/kubelet.conf
  ssh __NODE__ sudo ls /var/lib/kubelet/pki
repair: |
  # Issue a new kubeconfig for the node
  # Only the control plane node has the CA's key. The user must be `system:node:__NODE__`, in the group `system:nodes`.
  ssh controlplane sudo kubeadm kubeconfig user --org system:nodes --client-name system:node:__NODE__ > kubelet.conf
  scp kubelet.conf __NODE__:
  ssh __NODE__ sudo cp kubelet.conf /etc/kubernetes/kubelet.conf
  ssh __NODE__ sudo systemctl restart kubelet
explanation: >-
  Without its certificate, the kubelet falls back to a bootstrap kubeconfig, which kubeadm deleted after the node
  joined. Issue new credentials for the user `system:node:__NODE__` in the group `system:nodes`.
  The embedded certificate expires, so outside the exam, point the file to `kubelet-client-current.pem` afterward.
