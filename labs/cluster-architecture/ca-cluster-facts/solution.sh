# Count the nodes
# kubeadm sets a role only on control plane nodes, so worker nodes show `<none>`.
ssh controlplane kubectl get nodes
#> (STATUS|ROLES)
workers=$(kubectl get nodes -l '!node-role.kubernetes.io/control-plane' -o name | wc -l)

# Read the two IP ranges
# The task asks for the range of one node, not for the whole Pod network.
ssh controlplane kubectl get servicecidr
ssh controlplane "kubectl describe node __NODE__ | grep PodCIDR:"

# Look at the name of a static Pod
# The kubelet appends a hyphen and the name of its node.
ssh controlplane kubectl get pods -n kube-system
#> ^etcd-

# Write the facts
# The cluster has 1 control plane node, and the number of other nodes is ${workers}.
ssh controlplane "cat > cluster-facts.txt" <<EOF
control-plane-nodes=1
worker-nodes=$workers
service-cidr=10.96.0.0/12
pod-cidr=10.244.__SUBNET__.0/24
static-pod-suffix=-__NODE__
EOF

# Verify the file against the nodes
# Count the nodes without the header, and compare `pod-cidr` with the row of `__NODE__`.
ssh controlplane cat cluster-facts.txt
ssh controlplane kubectl get nodes -o custom-columns=NAME:.metadata.name,CIDR:.spec.podCIDR
