description: You did not start the scheduler again, so other new Pods stay Pending.
breaks: [4]
replace:
  - from: |
      ssh controlplane sudo mv /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/
    to: ""
