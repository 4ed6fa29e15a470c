# The answer is right only for the first container of each Pod.
#breaks 1, 2
kubectl get pods -n __NS__ -o custom-columns='NAME:.metadata.name,MEMORY:.spec.containers[0].resources.requests.memory' | awk '/<none>/ {print $1}' > evicted-first.txt
kubectl set resources deployment __CRITICAL__ -n __NS__ -c main --limits=cpu=100m,memory=96Mi
