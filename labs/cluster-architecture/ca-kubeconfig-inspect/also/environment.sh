# Selects the file with KUBECONFIG, and looks up the context's user first.
export KUBECONFIG=vineyard.conf
kubectl config view -o jsonpath='{.contexts[*].name}' | tr ' ' '\n' > contexts.txt
awk '/^current-context/ {print $2}' vineyard.conf > current.txt
user=$(kubectl config view -o jsonpath='{.contexts[?(@.name=="__CONTEXT__")].context.user}')
kubectl config view --raw -o jsonpath="{.users[?(@.name==\"$user\")].user.client-certificate-data}" | base64 -d > user.crt
openssl x509 -noout -text -in user.crt | grep Subject: | grep -o 'CN.*' > username.txt
