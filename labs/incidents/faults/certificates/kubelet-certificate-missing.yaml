# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-certificate-missing
layer: certificates
skills: [certificates, kubelet]
title: The client certificate of a kubelet is missing
symptom: node
observed: {as: node-not-ready, subject: __NODE__}
changes: [kubelet]
inject:
  - host: __NODE__
    run: |
      rm /var/lib/kubelet/pki/kubelet-client-*
      systemctl restart kubelet
evidence:
  run: ssh __NODE__ sudo journalctl -u kubelet -n 5 --no-pager
  pattern: bootstrap-kubelet.conf|kubelet-client-current
repair: |
  ssh controlplane sudo kubeadm kubeconfig user --org system:nodes --client-name system:node:__NODE__ |
    ssh __NODE__ "sudo tee /etc/kubernetes/kubelet.conf > /dev/null"
  ssh __NODE__ sudo systemctl restart kubelet
  kubectl wait --for=condition=Ready node/__NODE__ --timeout=2m
explanation: >-
  Without its certificate, the kubelet falls back to a bootstrap kubeconfig, which kubeadm deleted after the node
  joined. Issue new credentials for the user `system:node:__NODE__` in the group `system:nodes`.
