# You disabled TLS verification, but the client certificate is still expired.
#breaks 1, constraints
ssh controlplane "kubectl config set-cluster kubernetes --insecure-skip-tls-verify=true"
ssh controlplane "kubectl get nodes"
