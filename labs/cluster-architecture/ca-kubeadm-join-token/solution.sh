# Create a new join command on the control plane node
# The token of the old command has expired.
# The new one ends with `--discovery-token-ca-cert-hash ${hash}`, with which the node verifies the cluster's CA.
command=$(ssh controlplane sudo kubeadm token create --print-join-command)
#> (kubeadm join \S+ --token \S+)
hash=$(echo "$command" | cut -d' ' -f7)

# Reset the host, and join it
# `kubeadm reset` removes the certificates, keys and kubeconfig files of the abandoned cluster.
ssh __NODE__ sudo kubeadm reset --force
ssh __NODE__ "sudo $command"
#> This node has joined

# Label the node
kubectl label node __NODE__ role=__ROLE__

# Verify that the node is Ready and has the label
# `find` must print nothing, because a worker node has no CA key.
sleep 30
kubectl get node __NODE__ -L role
#> (Ready) .* (__ROLE__)
ssh __NODE__ sudo find /etc -name ca.key
