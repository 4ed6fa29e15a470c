# You wrote the whole table instead of one name.
kubectl top pods -A -l line=__LINE__ --sort-by=cpu > hot-pod.txt
