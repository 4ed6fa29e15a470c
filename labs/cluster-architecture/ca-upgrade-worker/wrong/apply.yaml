description: You ran kubeadm upgrade apply, which is for the control plane, so the kubelet configuration is not updated.
breaks: [3]
replace:
  - from: upgrade node
    to: upgrade apply v__K8S_VERSION__ --yes
