# You decoded the certificate of the first user instead of the context's user.
kubectl config get-contexts --kubeconfig vineyard.conf -o name > contexts.txt
kubectl config current-context --kubeconfig vineyard.conf > current.txt
kubectl config view --kubeconfig vineyard.conf --raw -o jsonpath='{.users[0].user.client-certificate-data}' | base64 -d > user.crt
openssl x509 -noout -subject -in user.crt | sed 's/.*CN *= *//' > username.txt
