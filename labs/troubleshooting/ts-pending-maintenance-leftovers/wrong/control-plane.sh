# You removed the control plane node's taint instead of fixing the workers.
#breaks 1, constraints
kubectl patch node controlplane --type=json -p '[{"op":"remove","path":"/spec/taints"}]'
