# addresses.txt is right; cidrs.txt and silent.txt are not written yet, and pods.txt and nodes.txt are scratch files.
kubectl -n sorting get pods -o wide > pods.txt
kubectl -n sorting get pods -l app=runner -o json | jq -r '.items[] | "\(.metadata.name) \(.spec.nodeName) \(.status.podIP)"' > addresses.txt
kubectl describe nodes | grep -E '^Name:|PodCIDR:' > nodes.txt
