description: You also changed a flag that had nothing to do with the fault.
breaks: [constraints]
after: |
  ssh controlplane "sudo sed -i s/allow-privileged=true/allow-privileged=false/ /etc/kubernetes/manifests/kube-apiserver.yaml"
  sleep 60
