# You deleted only the Deployment, so the release and its Service still exist.
#breaks 1
kubectl delete deployment stall-3 -n harbour
helm list -A --pending --no-headers | awk '{print $1, $2}' > pending.txt
