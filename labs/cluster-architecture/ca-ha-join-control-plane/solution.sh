# Upload the shared certificates, and create a join command
# A control plane node needs the cluster's CAs. The first command stores them in a Secret for two hours, and prints the key that decrypts them.
# The join command ends with `--discovery-token-ca-cert-hash ${hash}`, with which the node verifies the cluster's CA.
key=$(ssh controlplane "sudo kubeadm init phase upload-certs --upload-certs 2>&1")
key=$(echo "$key" | tail -1)
command=$(ssh controlplane sudo kubeadm token create --print-join-command)
#> (kubeadm join \S+ --token \S+)
hash=$(echo "$command" | cut -d' ' -f7)

# Join the node
# Add `--control-plane` and the key to the printed command. kubeadm then also adds an etcd member.
#docs Steps for the rest of the control plane nodes
ssh __NODE__ "sudo $command --control-plane --certificate-key $key 2>&1"
#> This node has joined

# Verify that there are three control plane nodes and three etcd Pods
sleep 30
kubectl get nodes
#> (STATUS|ROLES)
kubectl get pods -n kube-system -l component=etcd
#> (READY|STATUS)
