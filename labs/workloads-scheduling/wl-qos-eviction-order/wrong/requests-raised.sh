# You gave all containers the same values, which changes their requests.
#breaks constraints
kubectl get pods -n __NS__ -o jsonpath='{.items[?(@.status.qosClass=="BestEffort")].metadata.name}' | tr ' ' '\n' > evicted-first.txt
kubectl set resources deployment __CRITICAL__ -n __NS__ --requests=cpu=100m,memory=192Mi --limits=cpu=100m,memory=192Mi
