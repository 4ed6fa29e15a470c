description: The manifest of kube-scheduler is no longer in the manifest directory.
breaks: [2]
after: ssh controlplane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
