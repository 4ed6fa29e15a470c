# Edit the Pod through its resize subresource
# A plain `kubectl edit` rejects this change. `model` is the second container. Change its values under `spec`, not those under `status`.
#docs Example 1: Resizing CPU without restart
kubectl patch pod forecast -n weather --subresource=resize -p '
spec:
  containers:
  - name: model
    resources:
      requests:
        cpu: __CPU__m
        memory: __MEMORY__Mi
      limits:
        cpu: __CPU__m
        memory: __MEMORY__Mi
'

# Verify that the new values are in effect, without a restart
# The status shows what the kubelet has applied.
sleep 10
kubectl get pod forecast -n weather -o jsonpath='{.status.containerStatuses[?(@.name=="model")].resources}'
#> __CPU__m
kubectl get pod forecast -n weather
#> Running +0
