# The API server rejects the request because the StorageClass does not allow expansion.
#breaks 1
kubectl patch pvc __CLAIM__ -n __SPACE__ -p '{"spec":{"resources":{"requests":{"storage":"__SIZE__"}}}}'
