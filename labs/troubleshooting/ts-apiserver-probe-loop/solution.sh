# Check the API server's container
# kubectl is unreliable, so use `crictl` on the node. ATTEMPT counts the restarts.
ssh controlplane sudo crictl ps -a --name kube-apiserver
#> (STATE|NAME|ATTEMPT)\b

# Find out whether the kubelet kills it
# It works for a minute or two, so suspect a probe. By default, the kubelet reports failed probes only as Events, so wait until kubectl responds.
until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
ssh controlplane "kubectl describe pod kube-apiserver-controlplane -n kube-system | grep 'Liveness probe'"
#> (Liveness probe failed).*(dial tcp.*refused)

# Compare the ports in the manifest
# The API server listens on 6443, which the other two probes refer to as `probe-port`.
ssh controlplane "sudo grep -iE 'probe:|port' /etc/kubernetes/manifests/kube-apiserver.yaml"
#> .

# Correct the port of the liveness probe
ssh controlplane "sudo sed -i 's/port: __PORT__/port: probe-port/' /etc/kubernetes/manifests/kube-apiserver.yaml"

# Verify that the container stays running
# Wait longer than it lasted before. The edit created a new Pod, so ATTEMPT must stay at 0.
# The kubelet would also load a backup in the manifest directory.
sleep 140
ssh controlplane sudo crictl ps --name kube-apiserver
#> (CREATED|STATE|NAME|ATTEMPT)\b
ssh controlplane kubectl get nodes
#> controlplane +Ready
ssh controlplane sudo ls /etc/kubernetes/manifests
