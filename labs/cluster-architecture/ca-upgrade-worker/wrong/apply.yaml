description: The kubelet configuration is not updated. kubeadm upgrade apply is for the control plane.
breaks: [3]
replace:
  - from: upgrade node
    to: upgrade apply v__K8S_VERSION__ --yes
