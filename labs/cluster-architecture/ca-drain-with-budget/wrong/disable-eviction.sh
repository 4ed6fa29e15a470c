# You used --disable-eviction, which deletes Pods without checking the budget.
#breaks 2
kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data --force --disable-eviction
kubectl rollout status deployment __APP__ -n __SPACE__
