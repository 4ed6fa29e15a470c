# You counted the header line as a node.
{
  echo "control-plane-nodes=$(kubectl get nodes -l node-role.kubernetes.io/control-plane -o name | wc -l)"
  echo "worker-nodes=$(kubectl get nodes | grep -vc control-plane)"
  echo "service-cidr=$(kubectl get servicecidr kubernetes -o jsonpath='{.spec.cidrs[0]}')"
  echo "pod-cidr=$(kubectl get node __NODE__ -o jsonpath='{.spec.podCIDR}')"
  echo "static-pod-suffix=-__NODE__"
} > cluster-facts.txt
