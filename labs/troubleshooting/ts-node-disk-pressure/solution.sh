# Find out why the node evicts Pods
# The node is short of disk space, and its taint keeps the replacements `Pending`.
kubectl get pods -n batch
#> (STATUS)
kubectl describe node node01
#> ^Taints:
#> ^ +(DiskPressure +True).*(kubelet has disk pressure)

# Find what fills the disk
# Sort the files and directories under `/var` by size. One file accounts for most of the space.
ssh node01 df -h /
ssh node01 "sudo du -ah /var | sort -h | tail -5"

# Delete the file, and restart the kubelet
# The restart is optional. Without it, the condition clears after five minutes.
ssh node01 sudo rm /var/log/batch/__FILE__
ssh node01 sudo systemctl restart kubelet

# Delete the evicted Pods
# Their phase is `Failed`, but on a real cluster it can be `Succeeded` if the containers exit with code 0. This also deletes any Pending Pods, which the ReplicaSet replaces.
kubectl delete pods -n batch --field-selector status.phase!=Running

# Verify that the pressure is gone, and that only running Pods remain
# The disk itself must have free space again.
sleep 40
kubectl describe node node01
#> ^ +(DiskPressure +False)
kubectl get pods -n batch -o wide
#> (READY +STATUS).*(NODE) +NOMINATED
ssh node01 df -h /
