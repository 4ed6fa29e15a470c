# You compared all Pods instead of only those with the label.
#breaks 1
kubectl top pods -A --sort-by=cpu --no-headers | head -n 1 | awk '{print $2}' > hot-pod.txt
