description: You also changed the kubelet configuration.
breaks: [constraints]
after: |
  ssh __NODE__ "echo 'maxPods: 50' | sudo tee -a /var/lib/kubelet/config.yaml"
