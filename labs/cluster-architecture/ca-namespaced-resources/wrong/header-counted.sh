# You counted the header line as an object.
kubectl api-resources --namespaced -o name > namespaced.txt
for ns in $(kubectl get namespaces -o jsonpath='{.items[*].metadata.name}' | tr ' ' '\n' | grep ^team-); do
  echo "$ns $(kubectl get __RESOURCE__ -n $ns | wc -l)"
done | sort -k2 -n | tail -1 > crowded.txt
