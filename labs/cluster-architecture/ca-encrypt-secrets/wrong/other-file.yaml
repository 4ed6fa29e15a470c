description: You configured kube-apiserver with a copy of the file, so later changes to the named file have no effect.
breaks: [2]
replace:
  - from: "\nEOF\n"
    to: "\nEOF\nssh controlplane sudo cp /etc/kubernetes/encryption/config.yaml /etc/kubernetes/encryption/copy.yaml\n"
  - from: config.yaml,
    to: copy.yaml,
