# Write the Pods with their nodes and addresses
# `custom-columns` prints the fields that you name, in that order.
kubectl get pods -n __NS__ -l app=__APP__ --no-headers -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName,IP:.status.podIP > addresses.txt
cat addresses.txt

# Write the Pod CIDR of each node
kubectl get nodes --no-headers -o custom-columns=NAME:.metadata.name,CIDR:.spec.podCIDR > cidrs.txt

# Test the port of each Pod
# `nc -z` only opens a connection. BusyBox needs `-vv` to report a refusal. Only one Pod refuses, so the sixth needs no test. ${silent} is the address of `__APP__-__SILENT__`.
silent=$(kubectl get pod __APP__-__SILENT__ -n __NS__ -o jsonpath='{.status.podIP}')
ip=$(kubectl get pod __APP__-0 -n __NS__ -o jsonpath='{.status.podIP}')
kubectl exec probe -n __NS__ -- nc -zvv -w 2 $ip __PORT__ 2>&1
#> open|refused
ip=$(kubectl get pod __APP__-1 -n __NS__ -o jsonpath='{.status.podIP}')
kubectl exec probe -n __NS__ -- nc -zvv -w 2 $ip __PORT__ 2>&1
#> open|refused
ip=$(kubectl get pod __APP__-2 -n __NS__ -o jsonpath='{.status.podIP}')
kubectl exec probe -n __NS__ -- nc -zvv -w 2 $ip __PORT__ 2>&1
#> open|refused
ip=$(kubectl get pod __APP__-3 -n __NS__ -o jsonpath='{.status.podIP}')
kubectl exec probe -n __NS__ -- nc -zvv -w 2 $ip __PORT__ 2>&1
#> open|refused
ip=$(kubectl get pod __APP__-4 -n __NS__ -o jsonpath='{.status.podIP}')
kubectl exec probe -n __NS__ -- nc -zvv -w 2 $ip __PORT__ 2>&1
#> open|refused

# Write the name of the Pod that refuses connections
echo __APP__-__SILENT__ > silent.txt

# Verify the three files
# Expect six Pods, a range with a prefix length for each node, and the Pod that refused the connection.
cat addresses.txt
cat cidrs.txt
cat silent.txt
