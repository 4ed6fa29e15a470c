description: You added her credentials to the admin kubeconfig and exported them from there.
breaks: [constraints]
replace:
  - from: |-
      kubectl config --kubeconfig=ines.conf set-cluster kubernetes --server=$server --certificate-authority=ca.crt --embed-certs
      kubectl config --kubeconfig=ines.conf set-credentials ines --client-certificate=ines.crt --embed-certs
    to: |-
      kubectl config set-credentials ines --client-certificate=ines.crt --embed-certs
      kubectl config set-context ines --cluster=kubernetes --user=ines
      kubectl config view --raw --minify --flatten --context=ines > ines.conf
