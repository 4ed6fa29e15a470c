description: You also downgraded the kubelet.
breaks: [constraints]
after: |
  ssh node01 "sudo sed -i 's/v__K8S_MINOR__/v__K8S_PREVIOUS_MINOR__/' /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update"
  ssh node01 "sudo apt-get install -y --allow-downgrades --allow-change-held-packages kubelet=__K8S_PREVIOUS_VERSION__-1.1 && sudo systemctl restart kubelet"
  sleep 20
