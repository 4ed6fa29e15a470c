# Reads the Service IP range from the API server's manifest, and writes the suffix without its hyphen.
cat > cluster-facts.txt <<EOF
static-pod-suffix = __NODE__
pod-cidr = $(kubectl describe node __NODE__ | awk '/^PodCIDR:/ {print $2}')
service-cidr = $(ssh controlplane 'sudo grep service-cluster-ip-range /etc/kubernetes/manifests/kube-apiserver.yaml' | cut -d= -f2)
worker-nodes = $(kubectl get nodes | grep -c '<none>')
control-plane-nodes = $(kubectl get nodes | grep -c control-plane)
EOF
