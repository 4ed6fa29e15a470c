# You wrote all contexts on one line instead of one per line.
kubectl config view --kubeconfig vineyard.conf -o jsonpath='{.contexts[*].name}' > contexts.txt
kubectl config current-context --kubeconfig vineyard.conf > current.txt
kubectl config view --kubeconfig vineyard.conf --raw --minify --context __CONTEXT__ -o jsonpath='{.users[0].user.client-certificate-data}' | base64 -d > user.crt
openssl x509 -noout -subject -in user.crt | sed 's/.*CN *= *//' > username.txt
