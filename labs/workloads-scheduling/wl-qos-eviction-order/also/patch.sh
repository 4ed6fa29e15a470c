# Writes the names with a kind prefix, and changes both containers in one patch.
kubectl get pods -n __NS__ -o custom-columns=NAME:.metadata.name,QOS:.status.qosClass | awk '/BestEffort/ {print "pod/" $1}' > evicted-first.txt
kubectl patch deployment __CRITICAL__ -n __NS__ -p '{"spec":{"template":{"spec":{"containers":[
  {"name":"main","resources":{"limits":{"cpu":"0.1","memory":"96Mi"}}},
  {"name":"agent","resources":{"limits":{"cpu":"20m","memory":"32Mi"}}}]}}}}'
