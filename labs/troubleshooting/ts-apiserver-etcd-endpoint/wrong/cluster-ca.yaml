description: You used the cluster CA, which did not sign the certificate of etcd.
replace:
  - from: ',etcd/ca.crt,'
    to: ',ca.crt,'
