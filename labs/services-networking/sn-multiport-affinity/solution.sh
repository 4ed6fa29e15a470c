# Generate a Service with the first port
# `kubectl expose` copies the Deployment's selector.
kubectl expose deployment __APP__ -n __NS__ --port=80 --target-port=__PAGE__ --session-affinity=ClientIP --dry-run=client -o yaml > service.yaml

# Name the port, and add the second port and the timeout
# The timeout is in seconds: __MINUTES__ × 60 = ${seconds}. `kubectl explain service.spec.sessionAffinityConfig.clientIP` shows the field.
#docs Multi-port Services
seconds=$((__MINUTES__ * 60))
kubectl patch --local -f service.yaml --type=merge -o yaml -p "
spec:
  ports:
  - name: page
    port: 80
    protocol: TCP
    targetPort: __PAGE__
  - name: figures
    port: 9100
    protocol: TCP
    targetPort: __FIGURES__
  sessionAffinityConfig:
    clientIP:
      timeoutSeconds: $seconds
" | kubectl apply -f -

# Verify the affinity and both ports
# There must be one Service, of type `ClusterIP` and without an external IP. The timeout is in seconds.
kubectl get services -n __NS__
#> (TYPE|EXTERNAL-IP|PORT\(S\))
kubectl get service __APP__ -n __NS__ -o yaml | grep -A 3 'sessionAffinity: '
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 __APP__.__NS__:80 2>&1
#> page of
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 __APP__.__NS__:9100 2>&1
#> figures of
