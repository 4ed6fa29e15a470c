# You included the cluster-scoped resource types.
kubectl api-resources -o name > namespaced.txt
for ns in $(kubectl get namespaces -o jsonpath='{.items[*].metadata.name}' | tr ' ' '\n' | grep ^team-); do
  echo "$ns $(kubectl get __RESOURCE__ -n $ns -o name | wc -l)"
done | sort -k2 -n | tail -1 > crowded.txt
