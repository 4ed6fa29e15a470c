description: You also installed Calico, but a cluster needs exactly one network plugin.
breaks: [constraints]
after: |
  kubectl apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.29.1/manifests/calico.yaml
