description: You named the kubelet signer, which does not issue user certificates.
breaks: [1]
replace:
  - from: kube-apiserver-client
    to: kubelet-serving
