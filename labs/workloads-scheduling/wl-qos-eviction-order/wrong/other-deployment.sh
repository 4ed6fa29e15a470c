# You also set resources on a Deployment whose Pods would be evicted first.
kubectl get pods -n __NS__ -o jsonpath='{range .items[?(@.status.qosClass=="BestEffort")]}{.metadata.name}{"\n"}{end}' > evicted-first.txt
kubectl set resources deployment __CRITICAL__ -n __NS__ -c main --limits=cpu=100m,memory=96Mi
kubectl set resources deployment __CRITICAL__ -n __NS__ -c agent --limits=cpu=20m,memory=32Mi
kubectl set resources deployment __UNSET__ -n __NS__ --limits=cpu=20m,memory=32Mi
