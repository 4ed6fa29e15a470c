description: You did not change the flag of kube-controller-manager.
replace:
  - from: ' /etc/kubernetes/manifests/kube-controller-manager.yaml'
    to: ''
