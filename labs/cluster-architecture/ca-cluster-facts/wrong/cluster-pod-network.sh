# You wrote the Pod network of the whole cluster instead of the node's subnet.
{
  echo "control-plane-nodes=$(kubectl get nodes -l node-role.kubernetes.io/control-plane -o name | wc -l)"
  echo "worker-nodes=$(kubectl get nodes -l '!node-role.kubernetes.io/control-plane' -o name | wc -l)"
  echo "service-cidr=$(kubectl get servicecidr kubernetes -o jsonpath='{.spec.cidrs[0]}')"
  echo "pod-cidr=10.244.0.0/16"
  echo "static-pod-suffix=-__NODE__"
} > cluster-facts.txt
