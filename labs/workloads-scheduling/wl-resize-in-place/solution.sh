kubectl patch pod forecast -n weather --subresource=resize --patch '
spec:
  containers:
    - name: model
      resources:
        requests: {cpu: __CPU__m, memory: __MEMORY__Mi}
        limits: {cpu: __CPU__m, memory: __MEMORY__Mi}
'
