# List the taints of the nodes
kubectl describe nodes | grep -E '^(Name|Taints):'

# Create the DaemonSet, with a toleration for all taints
# kubectl cannot generate a DaemonSet, so adapt the example. A toleration with `operator: Exists` and no key matches every taint. See `kubectl explain pod.spec.containers.command`.
#docs Create a DaemonSet
kubectl apply -f - <<'EOF'
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: __APP__
  namespace: __NS__
spec:
  selector:
    matchLabels:
      duty: __DUTY__
  template:
    metadata:
      labels:
        duty: __DUTY__
    spec:
      tolerations:
      - operator: Exists
      containers:
      - name: lantern
        image: busybox:1.37
        command:
        - sleep
        - 1d
        resources:
          requests:
            cpu: __CPU__
            memory: 32Mi
EOF

# Verify that one Pod is ready on each node
# Compare the container's name, image, command and requests with the task.
kubectl rollout status daemonset __APP__ -n __NS__
#> successfully rolled out
kubectl get pods -n __NS__ -l duty=__DUTY__ -o wide
#> (READY|STATUS)| {2}(NODE) {2}
kubectl describe daemonset __APP__ -n __NS__
#> ^   \w+:$|Image:|Command:|Requests:|^ {6}\S
