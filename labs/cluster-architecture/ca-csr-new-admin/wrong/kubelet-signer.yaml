description: The kubelet signer does not issue user certificates.
replace:
  - from: kube-apiserver-client
    to: kubelet-serving
