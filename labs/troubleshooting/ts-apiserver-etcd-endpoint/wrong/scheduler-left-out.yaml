description: You moved the manifest of kube-scheduler away to restart it, and did not move it back.
breaks: [2]
after: ssh controlplane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
