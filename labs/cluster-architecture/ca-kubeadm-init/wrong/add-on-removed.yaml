description: You removed Flannel again, and the node stays Ready only because the CNI configuration is left behind.
breaks: [3]
after: |
  sleep 60
  ssh n1 kubectl delete -f /opt/network/kube-flannel.yml
