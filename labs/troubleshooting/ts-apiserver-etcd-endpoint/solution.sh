# Check the containers of etcd and the API server
# etcd is running, but the API server keeps exiting.
kubectl get nodes 2>&1
#> ^(The connection.*refused)
ssh controlplane "sudo crictl ps -a --name 'etcd|kube-apiserver'"
#> (STATE|NAME|ATTEMPT)\b

# Read the API server's log and its etcd flags
# The inner command prints the ID of the newest container. A certificate file is missing, and all four flags still refer to the external cluster.
ssh controlplane 'sudo crictl logs $(sudo crictl ps -aq --name kube-apiserver | head -1) 2>&1 | tail -1'
#> (open /etc/kubernetes/pki.*directory)
ssh controlplane sudo grep etcd /etc/kubernetes/manifests/kube-apiserver.yaml

# Find the address and the certificates of the local member
# etcd accepts clients whose certificates its own CA has signed. kubeadm created `apiserver-etcd-client.crt` for the API server.
ssh controlplane "sudo grep -e listen-client -e --trusted-ca /etc/kubernetes/manifests/etcd.yaml"
ssh controlplane "ls /etc/kubernetes/pki | grep etcd"

# Point the API server to the local member
ssh controlplane "sudo sed -i -e 's,etcd-servers=.*,etcd-servers=https://127.0.0.1:2379,' -e 's,__FOLDER__/ca.crt,etcd/ca.crt,' -e 's,__FOLDER__/client,apiserver-etcd-client,' /etc/kubernetes/manifests/kube-apiserver.yaml"

# Verify that the control plane runs with the existing data
# The namespaces are older than the repair.
sleep 60
ssh controlplane kubectl get pods -n kube-system -l tier=control-plane
#> (READY|STATUS)
ssh controlplane kubectl get namespaces
