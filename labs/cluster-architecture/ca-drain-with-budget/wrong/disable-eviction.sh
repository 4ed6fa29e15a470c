# The Pods were deleted without a check of the budget, as with --disable-eviction.
#breaks 2
kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data --force --disable-eviction
kubectl rollout status deployment __APP__ -n __SPACE__
