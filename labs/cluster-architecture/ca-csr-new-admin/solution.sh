# Create the CertificateSigningRequest
# Paste the whole output of `base64` into `request`. The validity is __DAYS__ days × 86400 = ${seconds} seconds.
#docs Create a Kubernetes CertificateSigningRequest
seconds=$((__DAYS__ * 86400))
base64 -w0 ines.csr
#> ^(.{48})
kubectl apply -f - <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata:
  name: __REQUEST__
spec:
  request: $(base64 -w0 ines.csr)
  signerName: kubernetes.io/kube-apiserver-client
  expirationSeconds: $seconds
  usages:
  - client auth
EOF

# Approve the request, and save the certificate
kubectl certificate approve __REQUEST__
sleep 5
kubectl get csr __REQUEST__ -o jsonpath='{.status.certificate}' | base64 -d > ines.crt

# Take the server's address and the CA certificate from your own kubeconfig
kubectl config view --minify | grep server
server=$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')
kubectl config view --raw --minify -o jsonpath='{.clusters[0].cluster.certificate-authority-data}' | base64 -d > ca.crt

# Build her kubeconfig
# `--kubeconfig` keeps your own file unchanged. Set the key in a separate command, because `--embed-certs` would try to read it.
kubectl config --kubeconfig=ines.conf set-cluster kubernetes --server=$server --certificate-authority=ca.crt --embed-certs
kubectl config --kubeconfig=ines.conf set-credentials ines --client-certificate=ines.crt --embed-certs
kubectl config --kubeconfig=ines.conf set users.ines.client-key ines.key
kubectl config --kubeconfig=ines.conf set-context ines --cluster=kubernetes --user=ines
kubectl config --kubeconfig=ines.conf use-context ines

# Grant the permissions to the user
kubectl create role __KIND__-editor -n __SPACE__ --verb=get,list,watch,create,update,patch,delete --resource=__KIND__
kubectl create rolebinding ines -n __SPACE__ --role=__KIND__-editor --user=ines

# Verify the kubeconfig, the certificate and the permissions
# You do not have her key, so impersonate her with `--as`.
# The request must be `Issued` for __DAYS__ days. Compare the verbs with the task.
kubectl config view --kubeconfig=ines.conf
#> -data:|server:|current-context:|client-key:
kubectl get csr __REQUEST__
#> (REQUESTEDDURATION|CONDITION)
kubectl auth can-i --list -n __SPACE__ --as=ines
#> ^((?:[^ cs]|c[^l]|s[^e]|se[^l])\S*) .*(\[.*\])$
kubectl auth can-i delete __KIND__ -n default --as=ines || true
