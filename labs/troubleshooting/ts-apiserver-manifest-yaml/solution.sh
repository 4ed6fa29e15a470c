# Look for the API server's container
# There is none, not even an exited one, so there is no log to read.
ssh controlplane sudo crictl ps -a --name kube-apiserver
#> (CONTAINER|STATE|NAME)\b

# Find out why the kubelet did not create it
ssh controlplane "sudo journalctl -u kubelet | grep manifest | tail -1"
#> (couldn't parse as pod.*key\))

# Compare the manifest with the backup
# The parser reports only the first error. The comparison shows two.
ssh controlplane sudo ls /root
ssh controlplane "sudo diff /root/kube-apiserver.yaml.before /etc/kubernetes/manifests/kube-apiserver.yaml || true"
#> ^[<>]

# Correct the kind and the indentation
# Restoring the backup would lose the timeout that the task requires.
ssh controlplane "sudo sed -i -e 's/^kind: pod/kind: Pod/' -e 's/^ *- --request-timeout/    - --request-timeout/' /etc/kubernetes/manifests/kube-apiserver.yaml"

# Verify that the API server runs with the timeout
sleep 40
ssh controlplane "ps -ef | grep kube-apiserver"
#> (--request-timeout=\S+)
ssh controlplane kubectl get nodes
#> controlplane +Ready
