# You took the first Pod in the default order, which is by name.
#breaks 1
kubectl top pods -A -l line=__LINE__ --no-headers | head -n 1 | awk '{print $2}' > hot-pod.txt
