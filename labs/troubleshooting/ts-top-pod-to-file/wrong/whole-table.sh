# You wrote the whole table instead of one name.
#breaks 1
kubectl top pods -A -l line=__LINE__ --sort-by=cpu > hot-pod.txt
