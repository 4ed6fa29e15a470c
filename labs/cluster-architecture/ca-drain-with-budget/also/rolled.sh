# Alternative: Cordon the node and run `kubectl rollout restart` on the Deployment before you drain. Each new Pod is
# ready on another node before an old one stops. Use this if you must not change the replica count.
kubectl cordon __NODE__
kubectl rollout restart deployment __APP__ -n __SPACE__
kubectl rollout status deployment __APP__ -n __SPACE__
kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data --force 2> drain.log
