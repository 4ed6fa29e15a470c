# Find the Pod CIDR of the cluster
ssh controlplane "kubectl get configmap kubeadm-config -n kube-system -o yaml | grep podSubnet"

# Install the Calico operator
# Flannel does not enforce NetworkPolicies. Use `create`, because some CRDs are too large for the annotation that `apply` adds.
ssh controlplane kubectl create -f /opt/network/tigera-operator.yaml

# Set the IP pool to the Pod CIDR, and create the installation
ssh controlplane sed -i s,192.168.0.0/16,10.120.0.0/16, /opt/network/custom-resources.yaml
ssh controlplane kubectl create -f /opt/network/custom-resources.yaml

# Check the nodes, CoreDNS and the Pod addresses
sleep 90
ssh controlplane kubectl get nodes
ssh controlplane kubectl get deployment coredns -n kube-system
#> 2/2
ssh controlplane kubectl get pods -n __NS__ -o wide
#> (Running) .* (10\.120\S+) +(\S+)

# Verify the traffic between nodes, and the policy
# Use the addresses from your own output. `ledger` reaches the `lookout` Pod on `controlplane`, but the policy blocks requests from `lookout` to `ledger`.
# Only one plugin may have a DaemonSet.
peer=$(kubectl get pods -n __NS__ -l app=lookout --field-selector spec.nodeName=controlplane -o jsonpath='{.items[0].status.podIP}')
ledger=$(kubectl get pods -n __NS__ -l app=ledger -o jsonpath='{.items[0].status.podIP}')
ssh controlplane "kubectl exec deploy/ledger -n __NS__ -- curl -sS -m 3 $peer:8080/hostname"
#> lookout
ssh controlplane "kubectl exec ds/lookout -n __NS__ -- curl -sS -m 3 $ledger:8080/hostname 2>&1 || true"
#> timed out
ssh controlplane kubectl get daemonsets -A
#> \b(NAME|READY)\b
