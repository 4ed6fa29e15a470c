# List the QoS class of each Pod
# `BestEffort` Pods, which have no requests or limits, are evicted first.
kubectl get pods -n __NS__ -o custom-columns=NAME:.metadata.name,QOS:.status.qosClass
names=$(kubectl get pods -n __NS__ -o custom-columns=NAME:.metadata.name,QOS:.status.qosClass | awk '$2 == "BestEffort" {print $1}')

# Copy the names of the BestEffort Pods to the file
cat > evicted-first.txt <<EOF
$names
EOF

# Read the requests of __CRITICAL__
kubectl describe deployment __CRITICAL__ -n __NS__
#> ^ +(?:main|agent|Limits|Requests|cpu|memory):

# Set the limits of both containers to their requests
# `Guaranteed` Pods are evicted last. Equal requests and limits for CPU and memory in every container result in that class.
kubectl set resources deployment __CRITICAL__ -n __NS__ -c main --limits=cpu=100m,memory=96Mi
kubectl set resources deployment __CRITICAL__ -n __NS__ -c agent --limits=cpu=20m,memory=32Mi

# Verify the class of the new Pod, and the file
sleep 45
kubectl describe pod -l app=__CRITICAL__ -n __NS__ | grep QoS
#> Guaranteed
cat evicted-first.txt
