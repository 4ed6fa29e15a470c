description: You used the cluster CA, which did not sign the certificate of etcd.
breaks: [1]
replace:
  - from: ',etcd/ca.crt,'
    to: ',ca.crt,'
