# Read the log of etcd
# The API server cannot run without etcd, so start there. The inner command prints the ID of the newest container.
ssh controlplane "sudo crictl ps -a --name 'etcd|kube-apiserver'"
#> (STATE|NAME|ATTEMPT)\b
ssh controlplane 'sudo crictl logs $(sudo crictl ps -aq --name etcd | head -1) 2>&1 | tail -1'
#> (open /etc/kubernetes/pki.*directory)

# Compare all paths in the manifest with the files
# The log reports only the first missing file. The key is named `server.key`, and `--trusted-ca-file` names the cluster CA, which is outside the mounted directory.
ssh controlplane "sudo grep -e -file= -e mountPath /etc/kubernetes/manifests/etcd.yaml"
ssh controlplane "sudo ls /etc/kubernetes/pki/etcd"

# Correct both paths
ssh controlplane "sudo sed -i -e 's,etcd/__KEY__,etcd/server.key,' -e 's,pki/ca.crt,pki/etcd/ca.crt,' /etc/kubernetes/manifests/etcd.yaml"

# Restart the API server
# After many crashes, the kubelet waits up to five minutes before the next attempt. Moving the manifest out and back skips that delay.
ssh controlplane sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
sleep 20
ssh controlplane sudo mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/

# Verify that the control plane runs with the existing data
# The namespaces are older than the repair.
# etcd must still require client certificates.
sleep 60
ssh controlplane kubectl get pods -n kube-system -l tier=control-plane
#> (READY|STATUS)
ssh controlplane kubectl get namespaces
ssh controlplane "sudo grep -E ' --(key-file|trusted|client-cert)' /etc/kubernetes/manifests/etcd.yaml"
