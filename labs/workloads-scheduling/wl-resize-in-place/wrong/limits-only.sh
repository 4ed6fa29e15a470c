# You raised only the limits. That would change the QoS class, so the API server rejects the resize.
#breaks 1, 2
kubectl patch pod forecast -n weather --subresource=resize --patch '
spec:
  containers:
    - name: model
      resources:
        limits: {cpu: __CPU__m, memory: __MEMORY__Mi}
'
