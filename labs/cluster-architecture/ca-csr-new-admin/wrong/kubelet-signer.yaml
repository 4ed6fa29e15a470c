description: You named the kubelet signer, which does not issue user certificates.
replace:
  - from: kube-apiserver-client
    to: kubelet-serving
