description: You did not change the flag of kube-controller-manager.
breaks: [1]
replace:
  - from: ' /etc/kubernetes/manifests/kube-controller-manager.yaml'
    to: ''
