# You kept the server's default order, which is by name.
kubectl get events -n __NS__ --field-selector type=Warning --no-headers \
  -o custom-columns=KIND:.involvedObject.kind,NAME:.involvedObject.name,REASON:.reason > warnings.txt
awk '{print $1 "/" $2}' warnings.txt | sort -u | wc -l > warn-count.txt
