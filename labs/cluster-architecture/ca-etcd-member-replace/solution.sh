# Find the ID of the failed member
# The certificate paths are in `/etc/kubernetes/manifests/etcd.yaml`.
#docs Replacing a failed etcd member
ssh controlplane sudo etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member list
#> ^(\w+, started, \w+)
id=$(ssh controlplane sudo etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member list | grep __NODE__ | cut -d, -f1)

# Remove the member and the old Node object
ssh controlplane sudo etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member remove $id
ssh controlplane kubectl delete node __NODE__

# Upload the shared certificates, and create a join command
# The first command stores the cluster's CAs in a Secret, and prints the key that decrypts them.
# The join command ends with `--discovery-token-ca-cert-hash ${hash}`, with which the node verifies the cluster's CA.
key=$(ssh controlplane "sudo kubeadm init phase upload-certs --upload-certs 2>&1")
key=$(echo "$key" | tail -1)
command=$(ssh controlplane sudo kubeadm token create --print-join-command)
#> (kubeadm join \S+ --token \S+)
hash=$(echo "$command" | cut -d' ' -f7)

# Join the node
# Add `--control-plane` and the key to the printed command, or it joins a worker node.
ssh __NODE__ "sudo $command --control-plane --certificate-key $key 2>&1"
#> This node has joined

# Verify the nodes and the etcd members
# All three nodes must have the role `control-plane`, and all three members must be healthy.
sleep 30
ssh controlplane kubectl get nodes
#> (STATUS|ROLES)
ssh controlplane "sudo etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key endpoint health --cluster 2>&1"
#> (\S+ is healthy)
