description: The answer is about the cluster's CA certificate instead of the kubelet's server certificate.
breaks: [1]
replace:
  - from: "server-issuer=$issuer\nserver-usage=TLS Web Server Authentication"
    to: "server-issuer=kubernetes\nserver-usage="
