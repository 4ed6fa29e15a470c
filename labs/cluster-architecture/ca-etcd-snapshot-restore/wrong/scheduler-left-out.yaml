description: You did not move the manifest of kube-scheduler back, so new Pods stay Pending.
breaks: [3]
replace:
  - from: mv /etc/kubernetes/kube-*.yaml
    to: mv /etc/kubernetes/kube-[ac]*.yaml
