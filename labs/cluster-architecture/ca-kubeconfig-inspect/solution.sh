# Save the contexts and the current context
# `--kubeconfig` makes kubectl read another file.
kubectl config get-contexts --kubeconfig vineyard.conf -o name > contexts.txt
kubectl config current-context --kubeconfig vineyard.conf > current.txt

# Extract the certificate of the context
# `--minify --context` keeps only that context's user, without switching to it. `--raw` shows the certificate data, which is encoded in base64.
kubectl config view --kubeconfig vineyard.conf --raw --minify --context __CONTEXT__ -o jsonpath='{.users[0].user.client-certificate-data}' | base64 -d > user.crt

# Read the subject, and write its common name
openssl x509 -in user.crt -noout -subject
echo __USERNAME__ > username.txt

# Verify the files
# Compare the names with the table, and the username with the CN of the certificate.
kubectl config get-contexts --kubeconfig vineyard.conf
cat contexts.txt
cat current.txt username.txt
openssl x509 -in user.crt -noout -subject
