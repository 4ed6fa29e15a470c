description: You mistook the cluster's CA certificate for the kubelet's server certificate.
breaks: [1]
replace:
  - from: "server-issuer=$issuer\nserver-usage=TLS Web Server Authentication"
    to: "server-issuer=kubernetes\nserver-usage="
