# You switched the context with use-context, which modifies the file.
kubectl config get-contexts --kubeconfig vineyard.conf -o name > contexts.txt
kubectl config current-context --kubeconfig vineyard.conf > current.txt
kubectl config use-context __CONTEXT__ --kubeconfig vineyard.conf
kubectl config view --kubeconfig vineyard.conf --raw --minify --context __CONTEXT__ -o jsonpath='{.users[0].user.client-certificate-data}' | base64 -d > user.crt
openssl x509 -noout -subject -in user.crt | sed 's/.*CN *= *//' > username.txt
